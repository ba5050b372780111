package dev.grapevine.devnet.layout;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.launch.JsonText;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.Organisation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Creates the keys and certificates that a network lacks. Existing ones stay, so copies in applications remain valid. */
public record Credentials(Layout layout, DataDirectory data) {
    /** This file tells an organisation of a development network from one that must not be touched. */
    private static final String MARK = ".grapevine";

    public void complete() throws IOException {
        List<Organisation> all = Stream.concat(Stream.of(layout.orderer()), layout.organisations().stream())
                .toList();
        for (Organisation organisation : all) {
            Path directory = organisation.directory();
            if (Files.exists(directory) && !Files.exists(directory.resolve(MARK))) {
                throw new IOException(directory
                        + " holds the keys of another network; take that network down, or use another directory");
            }
        }
        for (Organisation organisation : all) {
            if (!Files.exists(organisation.directory())) {
                create(organisation);
            }
            GitIgnore.cover(organisation.directory());
            NodeCredentials.complete(organisation);
        }
        for (Organisation organisation : layout.organisations()) {
            for (Topology.User user : layout.topology().clientsOf(organisation.name())) {
                issueUnlessCurrent(organisation, user);
            }
        }
    }

    private void create(Organisation organisation) throws IOException {
        Path draft = data.newScratchPath();
        organisation.generateInto(draft);
        Files.createFile(draft.resolve(MARK));
        Files.createDirectories(organisation.directory().getParent());
        Files.move(draft, organisation.directory());
    }

    /** The attributes are recorded last, so a user whose files are incomplete is issued again. */
    private static void issueUnlessCurrent(Organisation organisation, Topology.User user) throws IOException {
        // Fabric CA puts these three attributes into every certificate.
        Map<String, String> attributes =
                new HashMap<>(Map.of("hf.EnrollmentID", user.name(), "hf.Type", "client", "hf.Affiliation", ""));
        attributes.putAll(user.attributes());
        byte[] wanted = JsonText.of(Map.of("attrs", attributes));
        MemberFiles client = organisation.user(user.name());
        Path issued = client.directory().resolve("attributes.json");
        if (!Files.exists(issued) || !Arrays.equals(Files.readAllBytes(issued), wanted)) {
            Files.deleteIfExists(issued);
            organisation
                    .readAuthorities()
                    .writeClient(organisation.directory(), client.name(), ByteString.copyFrom(wanted));
            Files.write(issued, wanted);
        }
    }
}
