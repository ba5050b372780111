package dev.grapevine.devnet.report;

import com.google.protobuf.ByteString;
import dev.grapevine.base.BoundedMap;
import dev.grapevine.base.time.LogThrottle;
import dev.grapevine.comm.grpc.tls.CertificateFaults;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.devnet.layout.CaFiles;
import dev.grapevine.devnet.layout.Layout;
import dev.grapevine.devnet.layout.OrganisationPeer;
import dev.grapevine.ledger.reason.ClientText;
import dev.grapevine.node.ClientObserver;
import dev.grapevine.proto.Rejection;
import io.grpc.netty.shaded.io.netty.handler.ssl.NotSslRecordException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Prints why a client cannot connect or is not recognised, and which file it needs. It is thread-safe. */
public final class ClientReport implements ClientObserver {
    /** Clients retry by themselves, so a line is not repeated within this time. */
    private static final Duration QUIET = Duration.ofSeconds(30);

    private static final int REMEMBERED_LINES = 100;
    private static final int LONGEST_LINE = 2_000;

    private record Server(String name, String host, Path root) {}

    private final Layout layout;
    private final Consumer<String> output;
    private final Map<Integer, Server> servers = new HashMap<>();
    private final Map<String, LogThrottle> throttles = BoundedMap.ofLastPut(REMEMBERED_LINES);
    private volatile boolean muted;

    public ClientReport(Layout layout, Consumer<String> output) {
        this.layout = layout;
        this.output = output;
        Organisation orderer = layout.orderer();
        servers.put(
                orderer.endpoint().port(), new Server("orderer", orderer.node(0).name(), orderer.tlsCa()));
        for (OrganisationPeer peer : layout.peers()) {
            servers.put(
                    peer.endpoint().port(),
                    new Server(
                            peer.files().name(),
                            peer.files().name(),
                            peer.organisation().tlsCa()));
        }
        for (Organisation each : layout.organisations()) {
            servers.put(
                    layout.caPort(each),
                    new Server(new CaFiles(layout, each).name(), each.spec().authorityName(), each.ca()));
        }
    }

    /** Sets whether failed handshakes are ignored, because nodes that start or stop abandon connections too. */
    public void mute(boolean restarting) {
        muted = restarting;
    }

    @Override
    public void handshakeFailed(int port, Optional<Throwable> failure) {
        Server server = servers.get(port);
        if (server != null && !muted) {
            print(server.name() + " FAILED a handshake: " + cause(failure) + "; it must trust " + server.root()
                    + " and expect the host name localhost or " + server.host());
        }
    }

    /** Node.js checks a certificate after the handshake, and disconnects without an alert. */
    private static String cause(Optional<Throwable> failure) {
        if (failure.filter(NotSslRecordException.class::isInstance).isPresent()) {
            return "the client does not use TLS";
        }
        return failure.flatMap(CertificateFaults::of).isPresent()
                ? "the client has refused the TLS certificate"
                : "the client has disconnected, probably because it refuses the TLS certificate";
    }

    @Override
    public void identityRefused(ByteString identity, Rejection why) {
        print("client FAILED to authenticate: " + new IdentityFault(layout, why).of(identity));
    }

    private void print(String text) {
        String line = ClientText.shortened(text, LONGEST_LINE);
        if (isDue(line)) {
            output.accept(line);
        }
    }

    private synchronized boolean isDue(String line) {
        return throttles
                .computeIfAbsent(line, first -> new LogThrottle(1, QUIET))
                .admit(System.nanoTime())
                .isPresent();
    }
}
