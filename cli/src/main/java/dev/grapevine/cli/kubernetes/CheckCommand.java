package dev.grapevine.cli.kubernetes;

import dev.grapevine.base.Printable;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.comm.grpc.host.Sockets;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The chart's test. With TLS 1.3 a client finishes its handshake first, so it also works with a peer that demands a client certificate. */
@Command(
        name = "check",
        description = {
            "Check that a Service and its peers respond with valid TLS certificates.",
            "It needs no identity, and 'helm test' runs it."
        },
        mixinStandardHelpOptions = true)
final class CheckCommand implements Runnable {
    private static final int TIMEOUT_MILLIS = 20_000;

    @Parameters(
            paramLabel = "HOST:PORT",
            arity = "1..*",
            description = "The Service, and then each peer. A peer's certificate must name the Service too.")
    private List<String> addresses = new ArrayList<>();

    @Option(names = "--tls-ca", paramLabel = "FILE", required = true, description = "TLS root certificates to trust.")
    private Path roots = Path.of("");

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        SSLContext tls = context();
        String service = endpoint(addresses.get(0)).host();
        List<String> failures = new ArrayList<>();
        for (String address : addresses) {
            Endpoint endpoint = endpoint(address);
            try {
                X509Certificate certificate = certificate(endpoint, tls);
                TlsTrust.requireHost(certificate, endpoint.host());
                TlsTrust.requireHost(certificate, service);
                spec.commandLine().getOut().println(address + " responds with a valid certificate");
            } catch (IOException e) {
                failures.add(address + " fails: " + Printable.reason(e));
            }
        }
        if (!failures.isEmpty()) {
            throw new CommandFailure(String.join("\n", failures));
        }
    }

    private static Endpoint endpoint(String address) {
        return Input.accepted(Endpoint.parse(address), "'" + address + "' is not a valid address");
    }

    private SSLContext context() {
        try {
            TrustManager trust = TlsTrust.manager(new PemText(roots.toString(), Input.read(roots)).certificates());
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(null, new TrustManager[] {trust}, null);
            return tls;
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new CommandFailure("the TLS root certificates cannot be used", e);
        }
    }

    private static X509Certificate certificate(Endpoint endpoint, SSLContext tls) throws IOException {
        try (SocketChannel channel = Sockets.tcp(endpoint, TIMEOUT_MILLIS);
                SSLSocket socket = (SSLSocket)
                        tls.getSocketFactory().createSocket(channel.socket(), endpoint.host(), endpoint.port(), true)) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"h2"});
            socket.setSSLParameters(parameters);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.startHandshake();
            return (X509Certificate) socket.getSession().getPeerCertificates()[0];
        }
    }
}
