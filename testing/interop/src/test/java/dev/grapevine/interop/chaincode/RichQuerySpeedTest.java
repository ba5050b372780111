package dev.grapevine.interop.chaincode;

import static dev.grapevine.interop.chaincode.DocumentPrograms.operation;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.cli.client.OrdererClient;
import dev.grapevine.interop.lab.Await;
import dev.grapevine.interop.lab.ChannelAdministration;
import dev.grapevine.interop.lab.ConfigEdits;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.Figures;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.interop.lab.OrderingService;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Measures commits, queries and memory beside a Go peer with CouchDB, and notes the figures. {@code -Dinterop.documents} switches it on and gives
 * the number of documents, which have 300 bytes and two indexes. Each owner has ten documents. {@code -Dinterop.alone} leaves the Go
 * peer out, for sizes that would take it hours.
 */
@FabricScenario
@EnabledIfSystemProperty(named = "interop.documents", matches = "\\d+")
class RichQuerySpeedTest {
    private static final int DOCUMENTS = Integer.getInteger("interop.documents", 0);
    private static final int COMMITS = Integer.getInteger("interop.commits", 10_000);
    private static final boolean ALONE = Boolean.getBoolean("interop.alone");
    private static final int BLOCK = 500;
    private static final int LOADED_AT_ONCE = 200;
    private static final String CHAINCODE = "assets";
    private static final List<String> INDEXES =
            List.of("{'index':{'fields':['docType','owner']}}", "{'index':{'fields':['size']}}");

    private final Random random = new Random(1);
    private CouchDbLab lab;
    private List<LabPeer> peers;

    @Test
    void besideAGoPeerWithCouchDb() throws IOException {
        try (CouchDbLab started = new CouchDbLab("rich-query-speed")) {
            lab = started;
            peers = ALONE ? List.of(lab.ours) : List.of(lab.ours, lab.theirs);
            new ChannelAdministration(lab.network).change(ConfigEdits.batchCount(BLOCK));
            ChaincodeServer server =
                    new ChaincodeServer(lab.deploy(CHAINCODE, ChaincodeServer.PORT, lab.indexes(INDEXES)));
            try (server) {
                lab.network.peer0OfOrg2().stop();
                if (ALONE) {
                    lab.theirs.stop();
                }
                load();
                commits();
                queries("equality on an index, 10 results", 300, () -> ofOwner(random.nextInt(DOCUMENTS / 10)));
                queries("sorted page of 100", 150, () -> page(random.nextInt(DOCUMENTS - 100)));
                queries("scan without an index, 1 result", 2, () -> query("{'selector':{'serial':7}}", 0));
                for (LabPeer peer : peers) {
                    long kibibytes = processes(peer)
                            .mapToLong(RichQuerySpeedTest::residentKibibytes)
                            .sum();
                    note("resident memory", peer, kibibytes / 1024 + " MiB");
                }
            }
        }
    }

    private static String query(String text, int pageSize) {
        return operation("query", "", text.replace('\'', '"'), pageSize, 1);
    }

    private static String ofOwner(int owner) {
        return query("{'selector':{'docType':'asset','owner':'owner" + owner + "'}}", 0);
    }

    private static String page(int size) {
        return query("{'selector':{'size':{'$gte':" + size + "}},'sort':['size']}", 100);
    }

    private static String key(int serial) {
        return UUID.nameUUIDFromBytes(Integer.toString(serial).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    private String put(int serial) {
        String value =
                "{'docType':'asset','owner':'owner%d','size':%d,'serial':%d,'color':'blue','tags':['new','insured'],'note':'%s'}"
                        .formatted(
                                serial % (DOCUMENTS / 10),
                                random.nextInt(DOCUMENTS),
                                serial,
                                key(random.nextInt()).repeat(5));
        return operation("put", "", key(serial), value.replace('\'', '"'));
    }

    private Envelope endorsed(List<String> operations) throws IOException {
        GatewayClient.Proposed proposed = lab.propose(CHAINCODE, "documents", operations);
        return lab.transaction(proposed, lab.endorse(lab.ours, proposed));
    }

    /** Returns the height of the chain once the orderer has cut the last block. */
    private long order(List<Envelope> transactions) {
        OrderingService ordering = lab.network.ordering();
        try (Connection connection = ordering.connect(ordering.entrance());
                OrdererClient client = new OrdererClient(connection)) {
            transactions.forEach(client::submit);
            client.finish();
        }
        Await.pass(Duration.ofSeconds(3));
        return ordering.height(ordering.names().get(0));
    }

    private void load() throws IOException {
        List<Envelope> transactions = new ArrayList<>();
        for (int first = 0; first < DOCUMENTS; first += BLOCK) {
            transactions.add(endorsed(
                    IntStream.range(first, first + BLOCK).mapToObj(this::put).toList()));
            if (transactions.size() == LOADED_AT_ONCE || first + BLOCK >= DOCUMENTS) {
                long height = order(transactions);
                peers.forEach(peer -> catchUp(peer, height));
                transactions.clear();
            }
        }
    }

    /** Waits until a peer has a height and both its indexes answer. */
    private void catchUp(LabPeer peer, long height) {
        Await.until(
                CouchDbLab.LIMIT,
                peer + " has caught up",
                () -> peer.metric("ledger_blockchain_height").orElse(0) >= height);
        Await.until(CouchDbLab.LIMIT, "the indexes of " + peer + " answer", () -> {
            ProposalResponse response =
                    lab.endorse(peer, lab.propose(CHAINCODE, "documents", List.of(ofOwner(0), page(0))));
            return !response.getResponse().getPayload().toStringUtf8().contains(" failed: ");
        });
    }

    /** Each transaction reads and updates one document. The blocks wait at the orderer, and one peer commits them while the other is paused. */
    private void commits() throws IOException {
        List<Envelope> transactions = new ArrayList<>();
        for (int serial = 0; serial < COMMITS; serial++) {
            transactions.add(endorsed(List.of(operation("get", "", key(serial)), put(serial))));
        }
        peers.forEach(LabPeer::pause);
        long height = order(transactions);
        for (LabPeer peer : peers) {
            Duration before = cpuTime(peer);
            long start = System.nanoTime();
            peer.resume();
            catchUp(peer, height);
            double seconds = (System.nanoTime() - start) / 1e9;
            note(
                    "commits",
                    peer,
                    "%.0f a second, %.2f ms of CPU each"
                            .formatted(COMMITS / seconds, millis(cpuTime(peer).minus(before)) / COMMITS));
        }
    }

    /** The peers take turns. The first half of the proposals warms them up. */
    private void queries(String what, int measured, Supplier<String> operations) {
        List<List<Long>> times = List.of(new ArrayList<>(), new ArrayList<>());
        List<Duration> before = List.of();
        for (int round = -measured; round < measured; round++) {
            before = round == 0 ? peers.stream().map(this::cpuTime).toList() : before;
            GatewayClient.Proposed proposed = lab.propose(CHAINCODE, "documents", List.of(operations.get()));
            List<ByteString> payloads = new ArrayList<>();
            for (int peer = 0; peer < peers.size(); peer++) {
                long start = System.nanoTime();
                payloads.add(lab.endorse(peers.get(peer), proposed).getPayload());
                times.get(peer).add(System.nanoTime() - start);
            }
            assertThat(payloads.get(0).equals(payloads.get(1)))
                    .as("equal payloads")
                    .isTrue();
        }
        for (int peer = 0; peer < peers.size(); peer++) {
            long median =
                    times.get(peer).stream().skip(measured).sorted().toList().get(measured / 2);
            Duration used = cpuTime(peers.get(peer)).minus(before.get(peer));
            note(
                    what,
                    peers.get(peer),
                    "median %.1f ms, %.1f ms of CPU each".formatted(median / 1e6, millis(used) / measured));
        }
    }

    private static double millis(Duration time) {
        return time.toNanos() / 1e6;
    }

    private void note(String what, LabPeer peer, String figure) {
        Figures.note(
                "%d documents, %s, %s"
                        .formatted(DOCUMENTS, what, peer.equals(lab.ours) ? "Grapevine" : "Go peer and CouchDB"),
                figure);
    }

    private Stream<Long> processes(LabPeer peer) {
        return peer.equals(lab.ours) ? Stream.of(peer.pid()) : Stream.of(peer.pid(), lab.couchDb.pid());
    }

    private Duration cpuTime(LabPeer peer) {
        return processes(peer)
                .map(pid -> ProcessHandle.of(pid)
                        .flatMap(process -> process.info().totalCpuDuration())
                        .orElseThrow())
                .reduce(Duration.ZERO, Duration::plus);
    }

    private static long residentKibibytes(long pid) {
        try (Stream<String> lines = Files.lines(Path.of("/proc/" + pid + "/status"))) {
            return lines.filter(line -> line.startsWith("VmRSS:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
