package dev.grapevine.devnet.layout;

import com.google.common.collect.ImmutableMap;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.chaincode.launch.JsonText;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.Organisation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.yaml.snakeyaml.Yaml;

/** Writes the files with which an organisation's clients connect: connection profiles and a wallet. */
public record ClientFiles(Layout layout, Organisation organisation) {

    public void write() throws IOException {
        String name = "connection-" + organisation.name().toLowerCase(Locale.ROOT);
        writeProfile(name, Exposure.LOCALHOST);
        if (layout.exposure().containerHost().isPresent()) {
            writeProfile(name + "-container", layout.exposure().containerHost().get());
        }
        writeWallet();
    }

    private void writeProfile(String name, String host) throws IOException {
        Map<String, Object> profile = profile(host);
        WholeFiles.write(organisation.directory().resolve(name + ".json"), JsonText.of(profile));
        WholeFiles.write(organisation.directory().resolve(name + ".yaml"), new Yaml().dumpAsMap(profile));
    }

    /** Returns the entries of some peers for a profile. */
    Map<String, Object> peers(List<OrganisationPeer> listed, String host) throws IOException {
        Map<String, Object> peers = new LinkedHashMap<>();
        for (OrganisationPeer peer : listed) {
            peers.put(
                    peer.files().name(),
                    node(peer.files(), host, peer.endpoint().port()));
        }
        return peers;
    }

    Map<String, Object> node(MemberFiles node, String host, int port) throws IOException {
        return ImmutableMap.of(
                "url", layout.url("grpc", host, port),
                "tlsCACerts", root(node.tlsCa(), Files.readString(node.tlsCa())),
                "grpcOptions",
                        ImmutableMap.of("ssl-target-name-override", node.name(), "hostnameOverride", node.name()));
    }

    /** Applications read this entry themselves, and Fablo's profiles have a path in it. */
    private Map<String, Object> root(Path file, Object pem) {
        return layout.fablo().isPresent() ? Map.of("path", file.toString()) : Map.of("pem", pem);
    }

    Map<String, Object> profile(String host) throws IOException {
        Map<String, Object> peers = peers(OrganisationPeer.allOf(organisation), host);
        String caHost = organisation.spec().authorityName();
        String lowerName = organisation.name().toLowerCase(Locale.ROOT);
        Map<String, Object> members = ImmutableMap.of(
                "mspid",
                organisation.mspId().name(),
                "peers",
                List.copyOf(peers.keySet()),
                "certificateAuthorities",
                List.of(caHost));
        Map<String, Object> ca = ImmutableMap.of(
                "url", layout.url("http", host, layout.caPort(organisation)),
                "caName", new CaFiles(layout, organisation).name(),
                "httpOptions", Map.of("verify", false),
                "tlsCACerts", root(organisation.ca(), List.of(Files.readString(organisation.ca()))));
        return ImmutableMap.of(
                "name",
                "test-network-" + lowerName,
                "version",
                "1.0.0",
                "client",
                ImmutableMap.of(
                        "organization",
                        organisation.name(),
                        "connection",
                        Map.of("timeout", Map.of("peer", Map.of("endorser", "300")))),
                "organizations",
                Map.of(organisation.name(), members),
                "peers",
                peers,
                "certificateAuthorities",
                Map.of(caHost, ca));
    }

    private void writeWallet() throws IOException {
        Path wallet = organisation.directory().resolve("wallet");
        PrivateFiles.createFolder(wallet);
        for (String user : layout.users(organisation)) {
            Map<String, String> credentials = Map.of(
                    "certificate", Files.readString(organisation.user(user).certificate()),
                    "privateKey", Files.readString(organisation.user(user).key()));
            WholeFiles.write(
                    wallet.resolve((user.equals(Organisation.ADMIN) ? "admin" : user) + ".id"),
                    JsonText.of(Map.of(
                            "type",
                            "X.509",
                            "version",
                            1,
                            "mspId",
                            organisation.mspId().name(),
                            "credentials",
                            credentials)));
        }
    }
}
