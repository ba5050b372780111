package dev.grapevine.devnet.layout;

import dev.grapevine.chaincode.launch.JsonText;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.Organisation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.yaml.snakeyaml.Yaml;

/** Writes the keys and connection profiles under the names that Fablo gives them. */
public record FabloFiles(Layout layout, Consumer<String> warnings) {
    /** This description tells the network's profiles from those of Fablo or the user. */
    private static final String MARK = "Grapevine rewrites this file while it has this description.";

    public void write() throws IOException {
        copyOrdererRoot();
        Path profiles = layout.keys().resolveSibling("connection-profiles");
        for (Organisation organisation : layout.organisations()) {
            for (String user : layout.users(organisation)) {
                Path key = organisation.user(user).key();
                WholeFiles.copy(key, key.resolveSibling("priv-key.pem"));
            }
            Map<String, Object> profile = profile(organisation);
            String name = "connection-profile-" + organisation.name().toLowerCase(Locale.ROOT);
            replace(profiles.resolve(name + ".json"), new String(JsonText.of(profile), StandardCharsets.UTF_8));
            replace(profiles.resolve(name + ".yaml"), new Yaml().dumpAsMap(profile));
        }
    }

    /** Fablo keeps an orderer's files among those of the peers. */
    private void copyOrdererRoot() throws IOException {
        MemberFiles orderer = layout.orderer().node(0);
        Path domain = layout.keys()
                .resolve("peerOrganizations/" + layout.orderer().spec().domain());
        RootCopies.copy(orderer.tlsCa(), domain.resolve("peers/" + orderer.name() + "/tls"), "ca.crt");
    }

    private void replace(Path file, String content) throws IOException {
        if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)
                || (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                        && Files.readString(file, StandardCharsets.ISO_8859_1).contains(MARK))) {
            WholeFiles.write(file, content);
        } else {
            warnings.accept("warning: " + file
                    + " is not the network's file and stays as it is; delete it if its paths do not fit");
        }
    }

    /** Fablo lists the peers of all organisations, and the orderers. */
    private Map<String, Object> profile(Organisation organisation) throws IOException {
        ClientFiles usual = new ClientFiles(layout, organisation);
        MemberFiles orderer = layout.orderer().node(0);
        int port = layout.orderer().endpoint().port();
        Map<String, Object> profile = new LinkedHashMap<>(usual.profile(Exposure.LOCALHOST));
        profile.put("description", MARK);
        profile.put("peers", usual.peers(layout.peers(), Exposure.LOCALHOST));
        profile.put("orderers", Map.of(orderer.name(), usual.node(orderer, Exposure.LOCALHOST, port)));
        return profile;
    }
}
