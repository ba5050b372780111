package dev.grapevine.interop.chaincode;

import static dev.grapevine.interop.chaincode.DocumentPrograms.operation;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.cli.client.OrdererClient;
import dev.grapevine.crypto.generate.ConfigEdits;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.interop.lab.ChannelAdministration;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.Figures;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.interop.lab.OrderingService;
import dev.grapevine.interop.lab.Organisation;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.TransactionDraft;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.node.Await;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Measures commits, queries and memory beside a Go peer with CouchDB, and notes the figures. {@code -Dinterop.documents} switches it on and gives
 * the number of documents, which have 300 bytes and two indexes. Each owner has ten documents. They are loaded by as many transactions
 * as are measured afterwards, {@code -Dinterop.commits}. {@code -Dinterop.alone} leaves the Go
 * peer out, for sizes that would take it hours.
 */
@FabricScenario
@EnabledIfSystemProperty(named = "interop.documents", matches = "\\d+")
class RichQuerySpeedTest {
    private static final int DOCUMENTS = Integer.getInteger("interop.documents", 0);
    private static final int COMMITS = Integer.getInteger("interop.commits", 10_000);
    private static final Duration WARM_UP = Duration.parse(System.getProperty("interop.warm", "PT30S"));
    private static final Duration BRIEF = Duration.ofSeconds(2);
    private static final int TURN = 50;
    private static final boolean ALONE = Boolean.getBoolean("interop.alone");
    private static final int BLOCK = 500;
    private static final String CHAINCODE = "assets";
    private static final List<String> INDEXES =
            List.of("{'index':{'fields':['docType','owner']}}", "{'index':{'fields':['size']}}");

    private final Random random = new Random(1);
    private CouchDbLab lab;
    private List<LabPeer> peers;
    private SigningIdentity endorser;

    @Test
    void besideAGoPeerWithCouchDb() throws IOException {
        try (CouchDbLab started = new CouchDbLab("rich-query-speed")) {
            lab = started;
            peers = ALONE ? List.of(lab.ours) : List.of(lab.ours, lab.theirs);
            Organisation organisation = lab.ours.organisation();
            endorser = organisation.identity(organisation.peer("peer1").resolve("msp"));
            new ChannelAdministration(lab.network).change(ConfigEdits.batchCount(BLOCK));
            ChaincodeServer server =
                    new ChaincodeServer(lab.deploy(CHAINCODE, ChaincodeServer.PORT, lab.indexes(INDEXES)));
            try (server) {
                lab.network.peer0OfOrg2().stop();
                if (ALONE) {
                    lab.theirs.stop();
                }
                commits(load());
                queries(
                        "equality on an index, 10 results",
                        WARM_UP,
                        300,
                        () -> ofOwner(random.nextInt(DOCUMENTS / 10)));
                queries("GetState, for scale", BRIEF, 300, () -> operation("get", "", key(random.nextInt(DOCUMENTS))));
                queries("sorted page of 100", BRIEF, 100, () -> page(random.nextInt(DOCUMENTS - 1_000)));
                queries(
                        "scan without an index, 1 result",
                        Duration.ZERO,
                        1,
                        () -> query("{'selector':{'serial':7}}", 0));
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

    private String document(int serial) {
        return "{'docType':'asset','owner':'owner%d','size':%d,'serial':%d,'color':'blue','tags':['new','insured'],'note':'%s'}"
                .formatted(
                        serial % (DOCUMENTS / 10),
                        random.nextInt(DOCUMENTS),
                        serial,
                        key(random.nextInt()).repeat(5))
                .replace('\'', '"');
    }

    /** The test signs in the name of a third peer, because a peer that had endorsed the transaction would know its signatures already. */
    private Envelope endorsed(ChaincodeChanges changes) {
        ByteString nonce = Sha256.of(ByteString.copyFromUtf8("nonce " + random.nextLong()));
        return new TransactionDraft(
                        new ChannelId(FabricNetwork.CHANNEL),
                        CHAINCODE,
                        lab.user,
                        nonce,
                        ChaincodeChanges.together(changes))
                .endorsedBy(List.of(endorser));
    }

    /** Returns the height of the chain once the orderer has cut the last block. */
    private long order(List<Envelope> transactions) {
        OrderingService ordering = lab.network.ordering();
        try (Connection connection = ordering.connect(ordering.entrance());
                OrdererClient client = new OrdererClient(connection)) {
            transactions.forEach(client::submit);
            client.finish();
        }
        Await.pause(Duration.ofSeconds(3));
        return ordering.height(ordering.names().get(0));
    }

    /** Returns the versions that the transactions have given their documents. */
    private List<Height> load() {
        long first = lab.ours.height();
        List<Envelope> transactions = new ArrayList<>();
        for (int number = 0; number < COMMITS; number++) {
            ChaincodeChanges changes = ChaincodeChanges.of(CHAINCODE);
            for (int serial = number; serial < DOCUMENTS; serial += COMMITS) {
                changes.write(key(serial), document(serial));
            }
            transactions.add(endorsed(changes));
        }
        long height = order(transactions);
        peers.forEach(peer -> catchUp(peer, height));
        return validTransactions(first);
    }

    /** The places of the transactions from a block on, all of which must be valid on both peers. */
    private List<Height> validTransactions(long first) {
        List<Height> places = new ArrayList<>();
        for (long number = first; places.size() < COMMITS; number++) {
            byte[] codes = ClaimedVerdict.of(lab.ours.block(number)).codes().toByteArray();
            assertThat(codes).containsOnly(TxValidationCode.VALID_VALUE);
            for (int index = 0; index < codes.length; index++) {
                places.add(new Height(number, index));
            }
        }
        if (!ALONE) {
            lab.assertEqualCommitHashes();
        }
        return places;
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
    private void commits(List<Height> versions) {
        long first = lab.ours.height();
        List<Envelope> transactions = new ArrayList<>();
        for (int serial = 0; serial < COMMITS; serial++) {
            transactions.add(endorsed(ChaincodeChanges.of(CHAINCODE)
                    .read(key(serial), versions.get(serial))
                    .write(key(serial), document(serial))));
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
        validTransactions(first);
    }

    /** Each peer answers queries for the same time before it is measured. Then they take turns, and must sign equal payloads. */
    private void queries(String what, Duration warmUp, int measured, Supplier<String> operations) {
        Supplier<GatewayClient.Proposed> proposals =
                () -> lab.propose(CHAINCODE, "documents", List.of(operations.get()));
        peers.forEach(peer -> warmUp(peer, warmUp, proposals));
        List<List<Long>> times = List.of(new ArrayList<>(), new ArrayList<>());
        List<Duration> before = peers.stream().map(this::cpuTime).toList();
        for (List<GatewayClient.Proposed> turn :
                Lists.partition(Stream.generate(proposals).limit(measured).toList(), TURN)) {
            Set<List<ByteString>> payloads = new HashSet<>();
            for (int peer = 0; peer < peers.size(); peer++) {
                payloads.add(endorse(peers.get(peer), turn, times.get(peer)));
            }
            assertThat(payloads.size()).as("different payloads").isOne();
        }
        for (int peer = 0; peer < peers.size(); peer++) {
            long median = times.get(peer).stream().sorted().toList().get(measured / 2);
            Duration used = cpuTime(peers.get(peer)).minus(before.get(peer));
            note(
                    what,
                    peers.get(peer),
                    "median %.1f ms, %.1f ms of CPU each".formatted(median / 1e6, millis(used) / measured));
        }
    }

    private void warmUp(LabPeer peer, Duration time, Supplier<GatewayClient.Proposed> proposals) {
        for (long end = System.nanoTime() + time.toNanos(); System.nanoTime() - end < 0; ) {
            endorse(peer, List.of(proposals.get()), new ArrayList<>());
        }
    }

    /** Returns the payloads, and adds the latencies to a list. */
    private List<ByteString> endorse(LabPeer peer, List<GatewayClient.Proposed> proposals, List<Long> nanos) {
        List<ByteString> payloads = new ArrayList<>();
        for (GatewayClient.Proposed proposed : proposals) {
            long start = System.nanoTime();
            ProposalResponse response = lab.endorse(peer, proposed);
            nanos.add(System.nanoTime() - start);
            payloads.add(response.getPayload());
            assertThat(response.getResponse().getPayload().toStringUtf8().contains("\"docType\""))
                    .as("the query has results")
                    .isTrue();
        }
        return payloads;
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
