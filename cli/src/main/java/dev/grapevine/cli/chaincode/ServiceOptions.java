package dev.grapevine.cli.chaincode;

import dev.grapevine.cli.console.Input;
import dev.grapevine.cli.console.WrongUsage;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How the peers of one organisation reach a chaincode. An option that is left out keeps its value. */
final class ServiceOptions {
    @Option(
            names = "--address",
            paramLabel = "HOST:PORT",
            description = "Where the peer reaches the chaincode. The first deployment needs this or a COMMAND.")
    private @Nullable String address;

    @Option(
            names = "--chaincode-ca",
            paramLabel = "FILE",
            description = "The CA of the chaincode's TLS certificate. Without one, the stream is not encrypted.")
    private @Nullable Path roots;

    @Option(
            names = "--chaincode-client-cert",
            paramLabel = "FILE",
            description = "The TLS client certificate that the peer presents to the chaincode.")
    private @Nullable Path certificate;

    @Option(
            names = "--chaincode-client-key",
            paramLabel = "FILE",
            description = "The key of that certificate; it becomes part of the package.")
    private @Nullable Path key;

    @Option(names = "--no-chaincode-tls", description = "Drop the TLS settings of earlier deployments.")
    private boolean noTls;

    boolean isEmpty() {
        return address == null && roots == null && certificate == null && key == null && !noTls;
    }

    /** Returns a connection with the given options in place of its values. */
    ServiceConnection applyTo(ServiceConnection base) {
        ServiceConnection kept = noTls ? base.withoutTls() : base;
        if ((certificate == null) != (key == null)
                || (certificate != null && roots == null && kept.roots().isEmpty())) {
            throw new WrongUsage(
                    "--chaincode-client-cert and --chaincode-client-key go together, and with --chaincode-ca");
        }
        return new ServiceConnection(
                address == null ? kept.address() : address,
                kept.dialTimeout(),
                pem(roots).orElse(kept.roots()),
                pem(certificate).orElse(kept.certificate()),
                pem(key).orElse(kept.key()),
                kept.domain());
    }

    private static Optional<String> pem(@Nullable Path file) {
        Optional<String> text =
                Optional.ofNullable(file).map(given -> Input.read(given).toStringUtf8());
        if (text.filter(contents -> !contents.contains("-----BEGIN ")).isPresent()) {
            throw new WrongUsage(file + " holds no PEM");
        }
        return text;
    }
}
