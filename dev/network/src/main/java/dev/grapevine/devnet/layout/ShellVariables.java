package dev.grapevine.devnet.layout;

import dev.grapevine.base.files.DurableDirectories;
import dev.grapevine.base.files.DurableFile;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.devnet.support.Proxies;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Writes the script that makes a shell an organisation's administrator, for {@code grapevine}, Fabric's {@code peer} and the sample applications.
 *
 * <p>The variables also remove another network's TLS settings, and keep Node.js clients away from a proxy.
 */
public record ShellVariables(Layout layout, Organisation organisation) {
    public static final String CHANNEL = "GRAPEVINE_CHANNEL";
    public static final String CHAINCODE = "GRAPEVINE_CHAINCODE";
    public static final String WORKBENCH = "GRAPEVINE_WORKBENCH";

    /** An earlier start may have had other organisations. */
    private static final Pattern OPTIONAL = Pattern.compile("PEER0_\\w+_CA");

    /** The script removes these variables unless it sets them, because the shell may have them from another network. */
    private static final List<String> LEFTOVERS = List.of(
            CHANNEL,
            CHAINCODE,
            WORKBENCH,
            "CORE_PEER_TLS_SERVERHOSTOVERRIDE",
            "CORE_PEER_TLS_CLIENTAUTHREQUIRED",
            "CORE_PEER_TLS_CLIENTCERT_FILE",
            "CORE_PEER_TLS_CLIENTKEY_FILE",
            "CORE_PEER_BCCSP_DEFAULT");

    /** Fabric's {@code peer} command does not start without this file, although the variables have all its other settings. */
    private static final String CORE_YAML = """
            peer:
              BCCSP:
                Default: SW
                SW:
                  Hash: SHA2
                  Security: 256
              client:
                connTimeout: 30s
            """;

    /** Fails if {@link #write} would replace a file of the user's. */
    public void requireReplaceable() throws IOException {
        Predicate<String> names = OPTIONAL.asMatchPredicate().or(variables()::containsKey);
        for (Shell shell : Shell.local()) {
            Path file = shell.file(layout.variables(organisation));
            if (Files.exists(file, LinkOption.NOFOLLOW_LINKS) && !isGenerated(shell, file, names)) {
                throw new IOException(
                        file + " has content that the network has not written; move it away, or use another directory");
            }
        }
    }

    /** An interrupted write leaves an empty file. */
    private static boolean isGenerated(Shell shell, Path file, Predicate<String> names) throws IOException {
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        return text.isEmpty() || shell.isScript(text, names);
    }

    /** Writes the script, with the values of {@link #CHANNEL}, {@link #CHAINCODE} and {@link #WORKBENCH}, as far as the network has them. */
    public void write(Map<String, String> defaults) throws IOException {
        requireReplaceable();
        Map<String, Object> variables = variables();
        variables.putAll(defaults);
        for (Shell shell : Shell.local()) {
            WholeFiles.write(shell.file(layout.variables(organisation)), shell.script(variables));
        }
        DurableDirectories.create(configuration());
        Path core = configuration().resolve("core.yaml");
        if (!Files.exists(core, LinkOption.NOFOLLOW_LINKS)) {
            new DurableFile(core).replace(CORE_YAML.getBytes(StandardCharsets.UTF_8));
        }
    }

    private Path configuration() {
        return organisation.directory().resolve("config");
    }

    private Map<String, Object> variables() {
        MemberFiles user = organisation.user(Organisation.USER);
        Map<String, Object> variables = new LinkedHashMap<>();
        LEFTOVERS.forEach(name -> variables.put(name, ""));
        variables.put(Proxies.EXEMPT_HOSTS, Proxies.exemptHosts(System.getenv()));
        variables.put("FABRIC_CFG_PATH", configuration());
        variables.put("CORE_PEER_ADDRESS", organisation.endpoint());
        variables.put("CORE_PEER_LOCALMSPID", organisation.mspId());
        variables.put(
                "CORE_PEER_MSPCONFIGPATH", organisation.user(Organisation.ADMIN).msp());
        variables.put("CORE_PEER_TLS_ENABLED", layout.hasTls());
        variables.put("CORE_PEER_TLS_ROOTCERT_FILE", layout.hasTls() ? organisation.tlsCa() : "");
        variables.put("ORDERER_ADDRESS", layout.orderer().endpoint());
        variables.put("ORDERER_CA", layout.orderer().tlsCa());
        for (Organisation each : layout.organisations()) {
            variables.put("PEER0_" + each.name().toUpperCase(Locale.ROOT) + "_CA", each.tlsCa());
        }
        // Fabric's sample applications read these variables.
        variables.put("MSP_ID", organisation.mspId());
        variables.put("PEER_ENDPOINT", organisation.endpoint());
        variables.put("PEER_HOST_ALIAS", organisation.node(0).name());
        variables.put("CRYPTO_PATH", organisation.directory());
        variables.put("CERT_DIRECTORY_PATH", user.certificate().getParent());
        variables.put("KEY_DIRECTORY_PATH", user.key().getParent());
        variables.put("TLS_CERT_PATH", organisation.tlsCa());
        return variables;
    }
}
