package dev.grapevine.devnet.layout;

import com.google.protobuf.ByteString;
import dev.grapevine.base.files.DurableDirectories;
import dev.grapevine.chaincode.launch.JsonText;
import dev.grapevine.crypto.generate.Enrollment;
import dev.grapevine.crypto.generate.OrganisationMaterial;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.Organisation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Creates the keys and certificates that a network lacks. Existing ones stay, so copies in applications remain valid. */
public record Credentials(Layout layout, DataDirectory data) {
    /** This file tells an organisation of a development network from one that must not be touched. */
    private static final String MARK = ".grapevine";

    private static final String PLACEHOLDER = ".gitkeep";

    public void complete() throws IOException {
        List<Organisation> all = Stream.concat(Stream.of(layout.orderer()), layout.organisations().stream())
                .toList();
        for (Organisation organisation : all) {
            Path directory = organisation.directory();
            if (!isVacant(directory) && !Files.exists(directory.resolve(MARK))) {
                throw new IOException(directory
                        + " holds the keys of another network; take that network down, or use another directory");
            }
        }
        for (Organisation organisation : all) {
            if (isVacant(organisation.directory())) {
                create(organisation);
            }
            GitIgnore.cover(organisation.directory());
            NodeCredentials.complete(organisation);
            copyCertificate(organisation.user(Organisation.ADMIN));
        }
        for (Organisation organisation : layout.organisations()) {
            for (Topology.User user : layout.topology().clientsOf(organisation.name())) {
                issueUnlessCurrent(organisation, user);
                copyCertificate(organisation.user(user.name()));
            }
        }
        new RootCopies(layout).complete();
    }

    /** A repository may reserve an organisation's directory for the keys. */
    private static boolean isVacant(Path directory) throws IOException {
        if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            return !Files.exists(directory, LinkOption.NOFOLLOW_LINKS);
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.allMatch(file -> file.endsWith(PLACEHOLDER));
        }
    }

    private void create(Organisation organisation) throws IOException {
        Path draft = data.newScratchPath();
        OrganisationMaterial.generateWithOneRoot(
                        organisation.spec(), Validity.startingNow(Instant.now()), new SecureRandom())
                .writeInto(draft);
        if (organisation.spec().nodeOus()) {
            // Scripts copy this file to enrolled users, whose root certificate is named after the URL of their
            // enrolment.
            Path roles = draft.resolve("msp/config.yaml");
            Files.writeString(roles, Files.readString(roles).replaceAll(" *Certificate: .*\n", ""));
        }
        Files.createFile(draft.resolve(MARK));
        DurableDirectories.create(organisation.directory().resolveSibling(""));
        Path placeholder = organisation.directory().resolve(PLACEHOLDER);
        if (Files.exists(placeholder, LinkOption.NOFOLLOW_LINKS)) {
            Files.move(placeholder, draft.resolve(PLACEHOLDER));
        }
        Files.deleteIfExists(organisation.directory());
        DurableDirectories.move(draft, organisation.directory());
    }

    /** The attributes are recorded last, so a user whose files are incomplete is issued again. */
    private static void issueUnlessCurrent(Organisation organisation, Topology.User user) throws IOException {
        // Fabric CA puts these three attributes into every certificate.
        Map<String, String> attributes =
                new HashMap<>(Map.of("hf.EnrollmentID", user.name(), "hf.Type", "client", "hf.Affiliation", ""));
        attributes.putAll(user.attributes());
        ByteString extension = ByteString.copyFrom(JsonText.of(Map.of("attrs", attributes)));
        byte[] wanted =
                user.enrolled() ? JsonText.of(Map.of("attrs", attributes, "enrolled", true)) : extension.toByteArray();
        MemberFiles client = organisation.user(user.name());
        Path issued = client.directory().resolve("attributes.json");
        if (!Files.exists(issued) || !Arrays.equals(Files.readAllBytes(issued), wanted)) {
            DurableDirectories.delete(issued);
            deleteCopy(client);
            OrganisationMaterial keys = organisation.readAuthorities();
            if (user.enrolled()) {
                keys.writeEnrolled(
                        organisation.directory(),
                        client.name(),
                        new Enrollment(user.name(), user.type(), user.affiliation(), extension));
            } else {
                keys.writeClient(organisation.directory(), client.name(), extension);
            }
            WholeFiles.write(issued, wanted);
        }
    }

    /** Applications know a certificate by cryptogen's file name or by Fabric CA's. An existing copy may be the user's own enrolment. */
    private static void copyCertificate(MemberFiles user) throws IOException {
        if (Files.exists(user.certificate()) && !Files.exists(copy(user), LinkOption.NOFOLLOW_LINKS)) {
            WholeFiles.copy(user.certificate(), copy(user));
        }
    }

    private static void deleteCopy(MemberFiles user) throws IOException {
        if (Files.isRegularFile(copy(user), LinkOption.NOFOLLOW_LINKS)
                && Files.exists(user.certificate())
                && Files.mismatch(copy(user), user.certificate()) < 0) {
            Files.delete(copy(user));
        }
    }

    private static Path copy(MemberFiles user) {
        return user.certificate().resolveSibling("cert.pem");
    }
}
