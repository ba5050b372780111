package dev.grapevine.laboratory.bench.network;

import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.demo.NodeProcess;
import dev.grapevine.cli.demo.PeerStatus;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.laboratory.bench.MeasuredPeer;
import dev.grapevine.laboratory.bench.MeasuredProgram;
import dev.grapevine.laboratory.bench.ThrowawaySigner;
import dev.grapevine.laboratory.bench.ValidChains;
import dev.grapevine.laboratory.bench.processes.Await;
import dev.grapevine.laboratory.bench.processes.GoConfiguration;
import dev.grapevine.laboratory.bench.processes.Linux;
import dev.grapevine.laboratory.bench.processes.Mode;
import dev.grapevine.laboratory.bench.processes.Supervisor;
import dev.grapevine.laboratory.bench.processes.Testbed;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.hyperledger.fabric.protos.common.BlockchainInfo;
import org.jspecify.annotations.Nullable;

/** A peer of an organisation, across its restarts. */
final class GatewayPeer {
    private static final Duration METRICS_INTERVAL = Duration.ofMillis(250);

    private final NetworkDescription network;
    private final int organisation;
    private final MeasuredPeer.Place place;
    private final NodeProcess process;
    private final URI readiness;

    /**
     * @param prefix the command that enters the peer's network namespace, if it has one
     * @param goPeer Fabric's peer binary, which only a Go mode uses
     * @param settings variables that replace those of the mode
     */
    GatewayPeer(
            ValidChains chain,
            int organisation,
            MeasuredPeer.Place place,
            List<String> prefix,
            Mode mode,
            @Nullable String goPeer,
            Map<String, String> settings)
            throws IOException {
        this.network = chain.network();
        this.organisation = organisation;
        this.place = place;
        this.readiness = URI.create(
                "http://" + place.address().getHostAddress() + ":" + place.operationsPort() + mode.readinessRoute());
        Path directory = Files.createDirectories(chain.folder()
                .resolveSibling("org" + organisation + (place.number() == 0 ? "" : "-" + place.number())));
        Map<String, String> variables = new HashMap<>(
                MeasuredPeer.variables(network.peer(organisation, place.number()), place, directory.resolve("data")));
        variables.putAll(mode.variables());
        variables.put("CORE_PEER_DISCOVERY_ENABLED", "true");
        variables.put("CORE_PEER_GATEWAY_ENABLED", "true");
        variables.put("FABRIC_CFG_PATH", directory.toString());
        variables.put("NO_PROXY", "*");
        // At the level "info", a Go peer would log several lines for each call.
        variables.put("FABRIC_LOGGING_SPEC", System.getenv().getOrDefault("FABRIC_LOGGING_SPEC", "warning"));
        variables.putAll(settings);
        if (!place.address().isLoopbackAddress()) {
            Testbed.certify(network.peer(organisation, place.number()), place.host());
        }
        if (mode.isGo()) {
            GoConfiguration.write(directory);
        }
        List<String> command =
                MeasuredProgram.command(mode.isGo() ? goPeer : null, directory, Supervisor.peerOptions(directory));
        this.process = new NodeProcess(
                "peer" + place.number() + " of Org" + organisation,
                Linux.prefixed(prefix, Linux.mortal(command)),
                variables,
                directory.resolve("log"));
    }

    NodeProcess process() {
        return process;
    }

    URI readiness() {
        return readiness;
    }

    String mspId() {
        return network.organisation(organisation).mspId().name();
    }

    Connection connectAsAdmin() {
        return connect("Admin");
    }

    Connection connect(String user) {
        return Connection.open(
                place.host() + ":" + place.port(),
                ThrowawaySigner.of(network.user(organisation, user)),
                new TlsFiles(network.peer(organisation, 0).tlsCa(), null, null));
    }

    void awaitPort() {
        Await.until(process.name() + " does not listen", () -> {
            requireAlive();
            try (Socket socket = new Socket(place.address(), place.port())) {
                return socket.isConnected();
            } catch (IOException notListening) {
                return false;
            }
        });
    }

    /** Waits until the peer knows another member of a channel. */
    void awaitMember(ChannelId channel) {
        Await.until(
                process.name() + " knows no other peer",
                METRICS_INTERVAL,
                () -> PeerStatus.of(place.address().getHostAddress(), place.operationsPort(), channel.name())
                        .filter(status -> status.members() > 0)
                        .isPresent());
    }

    /** Waits until a Grapevine peer has ended its own warm-up, which clients would hold up. */
    void awaitWarmUp() {
        Await.until(process.name() + " still warms up", METRICS_INTERVAL, () -> {
            requireAlive();
            return !Linux.hasThread(process.handle(), "grapevine-warm-up");
        });
    }

    void requireAlive() {
        if (!process.isAlive()) {
            throw new CommandFailure(process.name() + " has exited; its log says:\n" + process.lastWords());
        }
    }

    BlockchainInfo chain() {
        try (Connection admin = connectAsAdmin()) {
            return new PeerClient(admin).info(Testbed.CHANNEL);
        }
    }
}
