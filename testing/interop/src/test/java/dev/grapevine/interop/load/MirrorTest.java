package dev.grapevine.interop.load;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Closer;
import dev.grapevine.base.Checkout;
import dev.grapevine.base.ChildJvm;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.OrdererClient;
import dev.grapevine.crypto.generate.ConfigEdits;
import dev.grapevine.interop.lab.ChannelAdministration;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.Figures;
import dev.grapevine.interop.lab.GoPeer;
import dev.grapevine.interop.lab.NodeLog;
import dev.grapevine.interop.lab.Organisation;
import dev.grapevine.ledger.snapshot.Snapshot;
import dev.grapevine.node.Await;
import dev.grapevine.proto.Hex;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The example sql-ledger mirrors random transactions into PostgreSQL. After each fault, its table equals a Go peer's snapshot. */
@FabricScenario
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MirrorTest {
    private static final Duration SOON = Duration.ofMinutes(3);

    private final Closer resources = Closer.create();
    private Postgres database;
    private FabricNetwork network;
    private FollowedChannel channel;
    private RandomTransactions load;
    private Path logFile;
    private NodeLog log;
    private Process mirror;
    private long submitted;

    @BeforeAll
    void start() throws IOException {
        database = new Postgres();
        resources.register(database::close);
        network = FabricNetwork.start("mirror", RandomTransactions.NETWORK);
        resources.register(network::close);
        logFile = network.folder().resolve("logs/mirror.log");
        log = new NodeLog(logFile);
        startMirror();
        channel = new FollowedChannel(
                network.peer0OfOrg2(), List.of(), network.folder().resolve("different"));
        channel.follow();
        submitted = transactions();
        load = new RandomTransactions(Members.of(network), channel.state(), Seed.of("mirror"));
        submit(load.definitions());
        awaitCommits();
        grow(20);
        assertThat(channel.codes())
                .containsKeys(TxValidationCode.MVCC_READ_CONFLICT, TxValidationCode.ENDORSEMENT_POLICY_FAILURE);
        awaitMirror();
    }

    @AfterAll
    void stop() throws IOException {
        resources.close();
    }

    private void startMirror() throws IOException {
        Path built = Path.of(System.getProperty(
                        "interop.example", Checkout.path("examples/sql-ledger").toString()))
                .toAbsolutePath()
                .resolve("target");
        assertThat(built.resolve("lib"))
                .as("the libraries of the packaged example")
                .isDirectory();
        Organisation organisation = network.peer0().organisation();
        log.mark();
        Process started = new ProcessBuilder(
                        ChildJvm.java(),
                        "-Xmx256m",
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.io.tmpdir=" + network.folder(),
                        "-cp",
                        built + "/classes:" + built + "/lib/*",
                        "com.example.SqlReplica",
                        organisation.peer("peer2").toString(),
                        organisation.mspId().name(),
                        network.grapevine().address(),
                        network.genesis().toString(),
                        "jdbc:" + database.url(),
                        "peer.gossip.bootstrap=" + network.peer0().address())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(logFile.toFile()))
                .start();
        resources.register(() -> started.destroyForcibly().onExit().join());
        mirror = started;
    }

    private void submit(List<Envelope> envelopes) {
        try (Connection connection =
                        network.ordering().connect(network.ordering().entrance());
                OrdererClient orderer = new OrdererClient(connection)) {
            envelopes.forEach(orderer::submit);
            orderer.finish();
        }
        submitted += envelopes.size();
    }

    private long transactions() {
        return channel.codes().values().stream().mapToLong(Integer::longValue).sum();
    }

    private void awaitCommits() {
        Await.until(SOON, "the Go peer has all transactions", () -> {
            channel.follow();
            return transactions() == submitted;
        });
    }

    private void grow(int rounds) {
        for (int round = 0; round < rounds; round++) {
            submit(Stream.generate(load::next).limit(30).toList());
            awaitCommits();
        }
    }

    private long number(String sql) {
        return Long.parseLong(database.query(sql).get(0));
    }

    private void awaitMirror() {
        Await.until(SOON, "the mirror applies a block", () -> log.says("applied block"));
        Await.until(SOON, "the mirror has all blocks", () -> number("SELECT height FROM progress") == channel.height());
    }

    private void assertSameState() throws IOException {
        awaitMirror();
        GoPeer peer = network.peer0OfOrg2();
        MixedLoadTest.snapshot(network, peer, channel.height());
        Path snapshot = network.folder()
                .resolve("data/" + peer.name() + "/snapshots/completed/" + FabricNetwork.CHANNEL + "/"
                        + (channel.height() - 1));
        List<String> expected = new ArrayList<>();
        Snapshot.open(snapshot).publicState(row -> {
            // The namespace without a name holds the channel's configuration.
            if (!row.space().isEmpty()) {
                expected.add(row.space().toStringUtf8() + "|" + Hex.of(row.key()) + "|"
                        + Hex.of(row.entry().value()));
            }
        });

        assertThat(database.query("SELECT chaincode, encode(key, 'hex'), encode(value, 'hex') FROM state"))
                .containsExactlyInAnyOrderElementsOf(expected);
        assertThat(number("SELECT valid_transactions FROM progress"))
                .isEqualTo(channel.codes().get(TxValidationCode.VALID).longValue());
        Figures.note("mirror: keys and codes", expected.size() + " " + channel.codes());
    }

    @Test
    void deletesKeys() throws IOException {
        database.query("CREATE TABLE earlier AS SELECT chaincode, key FROM state");
        Await.until(SOON, "a key is deleted", () -> {
            grow(2);
            return !database.query("TABLE earlier EXCEPT SELECT chaincode, key FROM state")
                    .isEmpty();
        });
        assertSameState();
    }

    /** The trigger holds a transaction open after its first write, so that the kill lands within a block. */
    @Test
    void appliesEachBlockOnceAcrossKills() throws IOException {
        database.query("""
                CREATE FUNCTION stall() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(2); RETURN NULL; END';
                CREATE TRIGGER stall AFTER INSERT ON state EXECUTE FUNCTION stall()""");
        grow(10);
        Await.until(
                SOON,
                "a block is half applied",
                () -> number("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'") > 0);
        mirror.destroyForcibly().onExit().join();
        database.query("DROP TRIGGER stall ON state");

        startMirror();
        Await.until(SOON, "the mirror catches up", () -> log.says("applied block"));
        mirror.destroyForcibly().onExit().join();
        startMirror();
        grow(2);
        assertSameState();
    }

    @Test
    void failsOverWhenEitherPeerHangs() throws IOException {
        for (GoPeer peer : List.of(network.peer0(), network.peer1())) {
            peer.pause();
            try {
                grow(2);
                assertSameState();
            } finally {
                peer.resume();
            }
        }
    }

    @Test
    void onlyReplicatesWhileAnAclRefusesIt() throws IOException {
        allowBlockEvents("Admins");
        long refusedFrom = channel.height();
        grow(2);
        Await.until(
                SOON, "the finding names the ACL", () -> log.says("refuses this identity under the ACL event/Block"));
        Await.until(SOON, "all blocks are stored", () -> number("SELECT count(*) FROM blocks") == channel.height());
        assertThat(number("SELECT height FROM progress")).isLessThanOrEqualTo(refusedFrom);

        allowBlockEvents("Readers");
        assertSameState();
    }

    private void allowBlockEvents(String policy) {
        new ChannelAdministration(network).change(ConfigEdits.acl("event/Block", "/Channel/Application/" + policy));
        submitted++;
        awaitCommits();
    }

    @Test
    void replacesDatabaseConnectionsThatHang() throws IOException {
        database.whileConnectionsHang(() -> {
            grow(2);
            awaitMirror();
        });
        assertSameState();
    }
}
