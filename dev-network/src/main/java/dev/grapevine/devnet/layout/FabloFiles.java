package dev.grapevine.devnet.layout;

import com.google.common.collect.Maps;
import dev.grapevine.chaincode.launch.JsonText;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.List;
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
        Path profiles = Files.createDirectories(layout.keys().resolveSibling("connection-profiles"));
        for (Organisation organisation : layout.organisations()) {
            for (String user : layout.users(organisation)) {
                Path key = organisation.user(user).key();
                Files.copy(key, key.resolveSibling("priv-key.pem"), StandardCopyOption.REPLACE_EXISTING);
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
        Path tls = layout.keys()
                .resolve(
                        Path.of("peerOrganizations", layout.orderer().spec().domain(), "peers", orderer.name(), "tls"));
        RootCopies.copy(orderer.tlsCa(), tls, "ca.crt");
    }

    private void replace(Path file, String content) throws IOException {
        if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)
                || (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                        && Files.readString(file, StandardCharsets.ISO_8859_1).contains(MARK))) {
            Files.writeString(file, content);
        } else {
            warnings.accept("warning: " + file
                    + " is not the network's file and stays as it is; delete it if its paths do not fit");
        }
    }

    private Map<String, Object> profile(Organisation organisation) {
        Map<String, Object> peers = new LinkedHashMap<>();
        layout.peers().forEach(peer -> peers.put(peer.files().name(), node(peer.files(), peer.endpoint())));
        MemberFiles orderer = layout.orderer().node(0);
        Map<String, Object> channels = new LinkedHashMap<>();
        for (ChannelId channel : layout.channels()) {
            List<String> members = layout.peers(channel).stream()
                    .map(peer -> peer.files().name())
                    .toList();
            if (layout.members(channel).contains(organisation)) {
                channels.put(
                        channel.name(),
                        Map.of(
                                "orderers",
                                List.of(orderer.name()),
                                "peers",
                                Maps.toMap(members, name -> new LinkedHashMap<>())));
            }
        }
        CaFiles ca = new CaFiles(layout, organisation);
        List<String> own = OrganisationPeer.allOf(organisation).stream()
                .map(peer -> peer.files().name())
                .toList();

        Map<String, Object> profile = new LinkedHashMap<>();
        profile.put("name", "fablo-test-network-" + organisation.name().toLowerCase(Locale.ROOT));
        profile.put("description", MARK);
        profile.put("version", "1.0.0");
        profile.put("client", Map.of("organization", organisation.name()));
        Map<String, Object> member = Map.of(
                "mspid", organisation.mspId().name(), "peers", own, "certificateAuthorities", List.of(ca.name()));
        profile.put("organizations", Map.of(organisation.name(), member));
        profile.put("peers", peers);
        profile.put(
                "orderers",
                Map.of(orderer.name(), node(orderer, layout.orderer().endpoint())));
        profile.put("channels", channels);
        Map<String, Object> server = server(ca.url(), organisation.ca());
        server.put("caName", ca.name());
        server.put("httpOptions", Map.of("verify", false));
        profile.put("certificateAuthorities", Map.of(ca.name(), server));
        return profile;
    }

    private Map<String, Object> node(MemberFiles node, Endpoint endpoint) {
        Map<String, Object> entry = server(layout.url("grpc", endpoint.host(), endpoint.port()), node.tlsCa());
        entry.put("grpcOptions", Map.of("ssl-target-name-override", node.name()));
        return entry;
    }

    private Map<String, Object> server(String url, Path root) {
        Map<String, Object> entry = new LinkedHashMap<>(Map.of("url", url));
        if (layout.hasTls()) {
            entry.put("tlsCACerts", Map.of("path", root.toString()));
        }
        return entry;
    }
}
