package dev.grapevine.devnet.layout;

import com.google.common.collect.ImmutableMap;
import dev.grapevine.chaincode.launch.JsonText;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.proto.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.yaml.snakeyaml.Yaml;

/** Writes the files with which an organisation's clients connect: shell variables, connection profiles and a wallet. */
public record ClientFiles(Layout layout, Organisation organisation) {
    /** In {@code test-network}, Org1's CA listens three ports above its peer. */
    private static final int CA_DISTANCE = 3;

    /** Fails if {@link #write} would replace a file of the user's. */
    public void requireReplaceable() throws IOException {
        Set<String> names = variables().keySet();
        for (Shell shell : Shell.local()) {
            Path file = shell.file(layout.variables(organisation));
            if (Files.exists(file, LinkOption.NOFOLLOW_LINKS) && !isGenerated(shell, file, names)) {
                throw new IOException(
                        file + " has content that the network has not written; move it away, or use another directory");
            }
        }
    }

    /** An interrupted write leaves an empty file, and an earlier start may have had other organisations. */
    private static boolean isGenerated(Shell shell, Path file, Set<String> names) throws IOException {
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        return text.isEmpty() || shell.isScript(text, name -> names.contains(name) || name.matches("PEER0_\\w+_CA"));
    }

    public void write() throws IOException {
        requireReplaceable();
        for (Shell shell : Shell.local()) {
            Files.writeString(shell.file(layout.variables(organisation)), shell.script(variables()));
        }
        Map<String, Object> profile = profile();
        String name = "connection-" + organisation.name().toLowerCase(Locale.ROOT);
        Files.write(organisation.directory().resolve(name + ".json"), JsonText.of(profile));
        Files.writeString(organisation.directory().resolve(name + ".yaml"), new Yaml().dumpAsMap(profile));
        writeWallet();
    }

    private Map<String, Object> variables() {
        Map<String, Object> variables = new LinkedHashMap<>();
        variables.put("CORE_PEER_ADDRESS", organisation.endpoint());
        variables.put("CORE_PEER_LOCALMSPID", organisation.mspId());
        variables.put(
                "CORE_PEER_MSPCONFIGPATH", organisation.user(Organisation.ADMIN).msp());
        variables.put("CORE_PEER_TLS_ENABLED", true);
        variables.put("CORE_PEER_TLS_ROOTCERT_FILE", organisation.tlsCa());
        variables.put("ORDERER_CA", layout.orderer().tlsCa());
        for (Organisation each : layout.organisations()) {
            variables.put("PEER0_" + each.name().toUpperCase(Locale.ROOT) + "_CA", each.tlsCa());
        }
        // Fabric's sample applications read these variables.
        variables.put("MSP_ID", organisation.mspId());
        variables.put("PEER_ENDPOINT", organisation.endpoint());
        variables.put("PEER_HOST_ALIAS", organisation.node(0).name());
        variables.put("CRYPTO_PATH", organisation.directory());
        variables.put(
                "CERT_DIRECTORY_PATH",
                organisation.user(Organisation.USER).certificate().getParent());
        variables.put(
                "KEY_DIRECTORY_PATH", organisation.user(Organisation.USER).key().getParent());
        variables.put("TLS_CERT_PATH", organisation.tlsCa());
        return variables;
    }

    /** No CA runs. The profile names one because applications on the older SDKs look it up even if their wallet is filled. */
    private Map<String, Object> profile() throws IOException {
        String host = organisation.node(0).name();
        String caHost = organisation.spec().authorityName();
        String lowerName = organisation.name().toLowerCase(Locale.ROOT);
        Map<String, Object> members = ImmutableMap.of(
                "mspid",
                organisation.mspId().name(),
                "peers",
                List.of(host),
                "certificateAuthorities",
                List.of(caHost));
        Map<String, Object> peer = ImmutableMap.of(
                "url", "grpcs://" + organisation.endpoint(),
                "tlsCACerts", Map.of("pem", Files.readString(organisation.tlsCa())),
                "grpcOptions", ImmutableMap.of("ssl-target-name-override", host, "hostnameOverride", host));
        Map<String, Object> ca = ImmutableMap.of(
                "url", "https://localhost:" + (organisation.endpoint().port() + CA_DISTANCE),
                "caName", "ca-" + lowerName,
                "tlsCACerts", Map.of("pem", List.of(Files.readString(organisation.ca()))));
        return ImmutableMap.of(
                "name", "test-network-" + lowerName,
                "version", "1.0.0",
                "client", Map.of("organization", organisation.name()),
                "organizations", Map.of(organisation.name(), members),
                "peers", Map.of(host, peer),
                "certificateAuthorities", Map.of(caHost, ca));
    }

    private void writeWallet() throws IOException {
        Path wallet = organisation.directory().resolve("wallet");
        PrivateFiles.createFolder(wallet);
        for (String user : layout.users(organisation)) {
            Map<String, String> credentials = Map.of(
                    "certificate", Files.readString(organisation.user(user).certificate()),
                    "privateKey", Files.readString(organisation.user(user).key()));
            Files.write(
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
