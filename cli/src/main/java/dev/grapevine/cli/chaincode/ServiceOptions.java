package dev.grapevine.cli.chaincode;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.Input;
import dev.grapevine.cli.Json;
import dev.grapevine.cli.WrongUsage;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How the peers of one organisation reach a chaincode. */
final class ServiceOptions {
    @Option(
            names = "--address",
            required = true,
            paramLabel = "HOST:PORT",
            description = "Where the peer reaches the chaincode.")
    private String address = "";

    @Option(
            names = "--chaincode-ca",
            paramLabel = "FILE",
            description = "The authority of the chaincode's TLS certificate; without it the stream is not encrypted.")
    private @Nullable Path roots;

    @Option(
            names = "--chaincode-client-cert",
            paramLabel = "FILE",
            description = "The TLS certificate that the peer shows the chaincode.")
    private @Nullable Path certificate;

    @Option(
            names = "--chaincode-client-key",
            paramLabel = "FILE",
            description = "The key of that certificate; it becomes part of the package.")
    private @Nullable Path key;

    /** The file {@code connection.json}. */
    String connection() {
        if ((certificate == null) != (key == null) || (certificate != null && roots == null)) {
            throw new WrongUsage(
                    "--chaincode-client-cert and --chaincode-client-key go together, and with --chaincode-ca");
        }
        ObjectNode json =
                Json.object().put("address", address).put("dial_timeout", "10s").put("tls_required", roots != null);
        if (roots != null) {
            json.put("root_cert", Input.read(roots).toStringUtf8());
        }
        if (certificate != null && key != null) {
            json.put("client_auth_required", true)
                    .put("client_cert", Input.read(certificate).toStringUtf8())
                    .put("client_key", Input.read(key).toStringUtf8());
        }
        return Json.line(json);
    }
}
