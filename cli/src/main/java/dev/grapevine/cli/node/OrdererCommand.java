package dev.grapevine.cli.node;

import dev.grapevine.cli.client.CallerOptions;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.crypto.msp.X509SigningIdentity;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.node.NodeResources;
import dev.grapevine.orderer.DevelopmentOrderer;
import dev.grapevine.orderer.OrdererServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs the development ordering service. */
@Command(
        name = "orderer",
        description = "Run the single-node development ordering service. It is not for production.",
        mixinStandardHelpOptions = true)
public final class OrdererCommand {
    @Command(
            name = "start",
            description = "Run the development orderer until it is stopped.",
            mixinStandardHelpOptions = true)
    int start(
            @Option(
                            names = "--listen",
                            paramLabel = "HOST:PORT",
                            defaultValue = "127.0.0.1:7050",
                            description = "The address to bind (${DEFAULT-VALUE}).")
                    String listen,
            @Option(
                            names = "--dir",
                            paramLabel = "DIR",
                            defaultValue = "orderer",
                            description = "The data directory (${DEFAULT-VALUE}).")
                    Path directory,
            @Option(
                            names = "--msp-dir",
                            paramLabel = "DIR",
                            required = true,
                            description = "The orderer's MSP directory.")
                    Path mspDirectory,
            @Option(names = "--msp-id", paramLabel = "ID", required = true, description = "The orderer's MSP ID.")
                    String mspId,
            @Option(
                            names = "--tls-cert",
                            paramLabel = "FILE",
                            description = "The orderer's TLS certificate; without it, TLS is off.")
                    @Nullable
                    Path tlsCertificate,
            @Option(names = "--tls-key", paramLabel = "FILE", description = "The orderer's TLS private key.") @Nullable
                    Path tlsKey,
            @Option(
                            names = "--tls-client-ca",
                            paramLabel = "FILE",
                            description = "The CAs of client TLS certificates. Setting this requires mutual TLS.")
                    @Nullable
                    Path clientRoots,
            @Option(
                            names = "--genesis",
                            paramLabel = "BLOCK",
                            description = "Genesis blocks of channels to serve, in addition to the stored ones.")
                    @Nullable
                    List<Path> genesisBlocks) {
        NodeCommand.activate(new LogbackLevels());
        SignatureProvider provider = SignatureProvider.fastest();
        X509SigningIdentity self = CallerOptions.load(mspId, mspDirectory, provider);
        NodeResources resources = NodeResources.create();
        try {
            DevelopmentOrderer orderer = DevelopmentOrderer.open(directory, self, provider);
            for (Path genesis : genesisBlocks == null ? List.<Path>of() : genesisBlocks) {
                orderer.join(Input.block(genesis));
            }
            OrdererServer server = OrdererServer.start(
                    orderer, NodeCommand.address(listen), tls(tlsCertificate, tlsKey, clientRoots), resources);
            Termination.await(() -> {
                server.close();
                resources.close();
            });
            return 0;
        } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
            throw new CommandFailure("the ordering service cannot start", e);
        }
    }

    private static Optional<OrdererServer.Tls> tls(
            @Nullable Path certificate, @Nullable Path key, @Nullable Path clientRoots) {
        if (certificate == null || key == null) {
            return Optional.empty();
        }
        List<X509Certificate> roots =
                clientRoots == null ? List.of() : PemText.read(clientRoots).certificates();
        return Optional.of(new OrdererServer.Tls(TlsCredentials.ofFiles(certificate, key), roots));
    }
}
