package dev.grapevine.interop.tls;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.demo.NodeProcess;
import dev.grapevine.crypto.generate.ChainShape;
import dev.grapevine.crypto.generate.ChainShape.Sample;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.interop.lab.LoneGoPeer;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.node.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * A Go peer and a Grapevine peer start with the same settings, and meet the same certificate chains: every {@link ChainShape} alone, and
 * seeded combinations. {@code -Dtls.seeds} sets their number, and {@code -Dtls.seed} the first.
 */
@FabricScenario
class TlsChainsTest {
    private static final int PORT = 17151;
    private static final int OPERATIONS_PORT = PORT + 2;
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final List<Counterpart> counterparts = new ArrayList<>();

    private enum Meeting {
        PEER_DIALS_IT,
        IT_CALLS_THE_PEER,
        IT_CALLS_THE_OPERATIONS_ENDPOINT
    }

    @Test
    void bothPeersAcceptTheSameChains() throws Exception {
        List<ChainShape> shapes = ChainShape.all();
        shapes.forEach(shape -> add(shape.sample()));
        long first = Long.getLong("tls.seed", 0);
        LongStream.range(first, first + Long.getLong("tls.seeds", 100)).forEach(seed -> add(ChainShape.seeded(seed)));

        Map<Meeting, List<Boolean>> go = verdicts("go", GrapevineNode.goProgram());
        Map<Meeting, List<Boolean>> ours = verdicts("grapevine", GrapevineNode.program("node", "start"));

        List<String> differences = new ArrayList<>();
        for (Meeting meeting : Meeting.values()) {
            for (int index = 0; index < counterparts.size(); index++) {
                Counterpart other = counterparts.get(index);
                boolean byGo = go.get(meeting).get(index);
                boolean byUs = ours.get(meeting).get(index);
                if (byUs != (byGo && other.sample().isReadableByJava())) {
                    differences.add("Grapevine wrongly " + (byUs ? "accepts " : "refuses ") + other + ", " + meeting);
                }
                if (index < shapes.size() && byGo != isExpected(shapes.get(index), meeting)) {
                    differences.add("Go unexpectedly " + (byGo ? "accepts " : "refuses ") + other + ", " + meeting);
                }
            }
        }
        assertThat(String.join("\n", differences)).isEmpty();
    }

    private void add(Sample sample) {
        counterparts.add(new Counterpart(sample, counterparts.size()));
    }

    private static boolean isExpected(ChainShape shape, Meeting meeting) {
        return meeting == Meeting.PEER_DIALS_IT ? shape.isAcceptedAsServer() : shape.isAcceptedAsClient();
    }

    /** The peer dials the counterparts because they are its bootstrap peers. */
    private Map<Meeting, List<Boolean>> verdicts(String name, List<String> program) throws Exception {
        Path folder = LoneGoPeer.workFolder("tls-chains-" + name);
        List<ServerSocket> listeners = new ArrayList<>();
        List<String> addresses = new ArrayList<>();
        List<CompletableFuture<Boolean>> dialled = new ArrayList<>();
        try {
            for (Counterpart other : counterparts) {
                ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
                listeners.add(listener);
                addresses.add(other.sample().host() + ":" + listener.getLocalPort());
                dialled.add(other.serve(listener));
            }
            NodeProcess peer = new NodeProcess(name, program, configure(folder, addresses), folder.resolve("peer.log"));
            peer.start();
            try {
                return meet(peer, dialled);
            } finally {
                peer.kill();
            }
        } finally {
            for (ServerSocket listener : listeners) {
                listener.close();
            }
        }
    }

    private Map<Meeting, List<Boolean>> meet(NodeProcess peer, List<CompletableFuture<Boolean>> dialled)
            throws Exception {
        Await.until(PATIENCE, peer.name() + " has dialled all its bootstrap peers, and listens", () -> {
            assertThat(peer.isAlive()).withFailMessage(peer::lastWords).isTrue();
            return dialled.stream().allMatch(CompletableFuture::isDone) && listens(PORT) && listens(OPERATIONS_PORT);
        });
        List<Boolean> byGrpc = new ArrayList<>();
        List<Boolean> byHttp = new ArrayList<>();
        for (Counterpart other : counterparts) {
            byGrpc.add(other.isAcceptedByGrpc(PORT));
            byHttp.add(other.isAcceptedByHttp(OPERATIONS_PORT));
        }
        return Map.of(
                Meeting.PEER_DIALS_IT,
                        dialled.stream().map(CompletableFuture::join).toList(),
                Meeting.IT_CALLS_THE_PEER, byGrpc,
                Meeting.IT_CALLS_THE_OPERATIONS_ENDPOINT, byHttp);
    }

    private static boolean listens(int port) {
        try (Socket unused = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    private Map<String, String> configure(Path folder, List<String> bootstrap) throws Exception {
        LoneGoPeer.writeCoreYaml(folder);
        Path own = HandmadeChannel.ORG1.writeTo(folder).resolve("peers/peer0.org1.example");
        List<ByteString> trusted = new ArrayList<>();
        for (Counterpart other : counterparts) {
            for (X509Certificate anchor : other.sample().trusted()) {
                trusted.add(Pem.encode("CERTIFICATE", ByteString.copyFrom(anchor.getEncoded())));
            }
        }
        String roots = Files.write(
                        folder.resolve("roots.pem"),
                        ByteString.copyFrom(trusted).toByteArray())
                .toString();
        Map<String, String> variables = new HashMap<>();
        for (String side : List.of("CORE_PEER_TLS_", "CORE_OPERATIONS_TLS_")) {
            variables.put(side + "ENABLED", "true");
            variables.put(side + "CERT_FILE", own.resolve("tls/server.crt").toString());
            variables.put(side + "KEY_FILE", own.resolve("tls/server.key").toString());
            variables.put(side + "CLIENTAUTHREQUIRED", "true");
            variables.put(side + "CLIENTROOTCAS_FILES", roots);
        }
        variables.put("CORE_PEER_TLS_ROOTCERT_FILE", roots);
        variables.put("FABRIC_CFG_PATH", folder.toString());
        variables.put("CORE_PEER_LOCALMSPID", "Org1MSP");
        variables.put("CORE_PEER_MSPCONFIGPATH", own.resolve("msp").toString());
        variables.put("CORE_PEER_FILESYSTEMPATH", folder.resolve("data").toString());
        variables.put(
                "CORE_LEDGER_SNAPSHOTS_ROOTDIR", folder.resolve("snapshots").toString());
        variables.put("CORE_PEER_LISTENADDRESS", "127.0.0.1:" + PORT);
        variables.put("CORE_PEER_ADDRESS", "127.0.0.1:" + PORT);
        variables.put("CORE_PEER_CHAINCODELISTENADDRESS", "127.0.0.1:" + (PORT + 1));
        variables.put("CORE_OPERATIONS_LISTENADDRESS", "127.0.0.1:" + OPERATIONS_PORT);
        variables.put("CORE_PEER_WARMUP_ENABLED", "false");
        variables.put("CORE_PEER_GOSSIP_BOOTSTRAP", String.join(" ", bootstrap));
        variables.put("CORE_PEER_GOSSIP_RECONNECTINTERVAL", "2s");
        // A peer that gave up a slow handshake would seem to have refused it.
        for (String timeout : List.of("GOSSIP_DIALTIMEOUT", "GOSSIP_CONNTIMEOUT", "CONNECTIONTIMEOUT")) {
            variables.put("CORE_PEER_" + timeout, "60s");
        }
        return variables;
    }
}
