package dev.grapevine.cli.chaincode;

import static dev.grapevine.cli.chaincode.ChaincodeNetwork.CHANNEL;
import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import com.google.common.collect.ObjectArrays;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.ledger.FileDamage;
import dev.grapevine.ledger.rocks.ChannelDatabase;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.node.server.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A running peer finds damage in its files, and repairs it with the help of another member of its collection. */
@Tag("system")
class DamagedPeerTest {
    @TempDir
    private static Path folder;

    @AutoClose
    private static ChaincodeNetwork network;

    private static ScriptedChaincode vault;
    private static ChaincodeNetwork.Peer peer;

    private final Random random = new Random(Long.getLong("damage.seed", 0));

    @BeforeAll
    static void start() throws IOException {
        network = new ChaincodeNetwork(folder);
        peer = network.org1;
        // The peer can endorse before it has found the other member again, so each write requires that member's copy.
        Path collections = Files.writeString(folder.resolve("collections.json"), """
            [{"name": "ours", "policy": "OR('Org1MSP.member')", "requiredPeerCount": 1, "maxPeerCount": 1},
             {"name": "brief", "policy": "OR('Org1MSP.member')", "requiredPeerCount": 1, "maxPeerCount": 1, "blockToLive": 2}]
            """);
        int port = Ports.free();
        vault = new ScriptedChaincode(
                network.deploy("vault", port, "--policy=OR('Org1MSP.peer')", "--collections=" + collections), port);
        network.settle();
        hide("a");
    }

    @AfterAll
    static void stop() throws InterruptedException {
        vault.close();
    }

    private static void hide(String key) {
        invoke("--transient=key=" + key, "--transient=value=secret " + key, "hide", "ours");
    }

    private static void invoke(String... words) {
        eventually(() -> {
            CommandRun run = peer.run("invoke", ObjectArrays.concat("--name=vault", words));
            assertThat(run.exitCode()).as(run.err()).isZero();
        });
        network.settle();
    }

    private static CommandRun ledger(String... words) {
        List<String> all = new ArrayList<>(List.of("ledger"));
        all.addAll(List.of(words));
        all.addAll(List.of(
                "-c",
                CHANNEL.name(),
                "--peer=" + peer.address,
                "--identity=" + network.material.user(1, "Admin").directory(),
                "--msp-id=" + peer.member().mspId()));
        return CommandRun.of(all.toArray(String[]::new));
    }

    private static void assertWhole() {
        assertThat(ledger("get", "-n", "vault", "--collection", "ours", "a")
                        .out()
                        .strip())
                .isEqualTo("secret a");
        assertThat(ledger("verify").out()).startsWith("lab is intact").contains("was not checked against the chain");
        assertThat(peer.running.health().join()).isEmpty();
        assertThat(peer.meters.scrape()).contains("ledger_damaged{channel=\"lab\"} 0");
        network.settle();
        long last = peer.height() - 1;
        eventually(() -> assertThat(peer.running.block(CHANNEL, last).join())
                .isEqualTo(network.org2.running.block(CHANNEL, last).join()));
    }

    private static boolean isCompacted(ChannelDatabase database) {
        return Stream.of("num-immutable-mem-table", "compaction-pending", "num-running-compactions")
                .allMatch(property -> Stream.of(Table.values())
                        .allMatch(table ->
                                database.use(open -> open.db().getLongProperty(open.of(table), "rocksdb." + property))
                                        == 0));
    }

    /** A compaction that follows a flush would replace the deleted files, so it is awaited. */
    private static void deleteFiles(String... kinds) throws IOException {
        eventually(() -> assertThat(peer.running.ledger(CHANNEL))
                .extracting("ledger.store", type(ChannelDatabase.class))
                .matches(DamagedPeerTest::isCompacted));
        Map<String, List<Path>> files = FileDamage.kindsIn(peer.storage().resolve("ledgers/lab/chain"));
        for (String kind : kinds) {
            for (Path file : files.getOrDefault(kind, List.of())) {
                // RocksDB deletes the inputs of a compaction a moment after its end.
                Files.deleteIfExists(file);
            }
        }
    }

    @Test
    void fetchesItsBlocksAndItsPrivateDataAndThenEndorsesAgain() throws IOException {
        assertWhole();
        assertThat(ledger("backup").exitCode()).isZero();
        deleteFiles("blob", "private-sets", "private-keys", "transient");

        CommandRun verification = ledger("verify", "--rate=1");

        assertThat(verification.exitCode()).isEqualTo(1);
        assertThat(verification.out()).contains("lab is damaged:", ".blob is missing", ".sst is missing");
        assertThat(peer.running.health().join()).singleElement().asString().contains("has a damaged ledger");
        assertThat(peer.meters.scrape()).contains("ledger_damaged{channel=\"lab\"} 1");
        assertThat(ledger("backup").err()).contains("No backup was made");

        CommandRun repair = ledger("repair");

        assertThat(repair.err()).contains("lab will be rebuilt from its genesis block up to height " + peer.height());
        assertThat(repair.out()).contains("of which " + peer.height() + " were fetched", "nothing is lost");
        assertThat(repair.exitCode()).isZero();
        assertThat(peer.storage().resolve("ledgers/lab/replaced-1")).doesNotExist();
        hide("b");
        assertWhole();
        assertThat(ledger("backup").exitCode()).isZero();
    }

    @Test
    @Tag("full")
    void everyCommandNamesALostValueUntilItsKeyIsWrittenAgain() throws IOException {
        invoke("keep", "brief", "key", "outlives its write set");
        for (int block = 0; block < 3; block++) {
            invoke("renew", "brief", "key");
        }
        assertWhole();
        deleteFiles("private-sets", "private-keys");

        List<CommandRun> runs = new ArrayList<>(List.of(ledger("repair"), ledger("verify"), ledger("rebuild")));
        assertThat(ledger("backup").exitCode()).isZero();
        runs.add(CommandRun.of(
                "ledger",
                "backup",
                "restore",
                peer.storage().resolve("backups").toString(),
                "--channel=lab",
                "--output=" + folder.resolve("restored")));

        assertThat(runs).allSatisfy(run -> {
            assertThat(run.out())
                    .contains("1 private values are lost", "vault/brief has the key hash")
                    .doesNotContain("nothing is lost", "is intact");
            assertThat(run.exitCode()).isOne();
        });
        assertThat(peer.storage().resolve("ledgers/lab/replaced-1")).exists();

        invoke("keep", "brief", "key", "written again");

        assertThat(ledger("repair").exitCode()).isZero();
        assertThat(peer.storage().resolve("ledgers/lab/replaced-1")).doesNotExist();
    }

    @Test
    @Tag("full")
    void repairsALedgerThatItCannotOpen() throws IOException {
        peer.running.close();
        FileDamage.TRUNCATED.apply(
                FileDamage.kindsIn(peer.storage().resolve("ledgers/lab/chain"))
                        .get("MANIFEST")
                        .get(0),
                random);
        peer.start();
        assertThat(ledger("verify").out()).contains("it cannot be opened", "MANIFEST");

        assertThat(ledger("repair").out()).contains("of which 0 were fetched", "nothing is lost");

        assertWhole();
    }

    /** A damaged file is either ignored or named with its remedy. */
    @ParameterizedTest
    @EnumSource
    @Tag("full")
    void survivesDamageToAllOfItsOwnFiles(FileDamage damage) throws IOException {
        assertThat(ledger("verify").exitCode()).isZero();
        peer.running.close();
        try (Stream<Path> ofPeer = Files.list(peer.storage());
                Stream<Path> ofLedger = Files.list(peer.storage().resolve("ledgers/lab"))) {
            for (Path file : Stream.concat(ofPeer, ofLedger)
                    .filter(Files::isRegularFile)
                    .filter(file -> !file.endsWith("backup-id"))
                    .toList()) {
                damage.apply(file, random);
            }
        }

        startAsAdvised();

        assertWhole();
    }

    private static void startAsAdvised() throws IOException {
        try {
            peer.start();
        } catch (RuntimeException e) {
            Matcher advice = Pattern.compile("(\\S+) does not contain a valid .*; remove it")
                    .matcher(e.toString());
            assertThat(advice.find()).as(e.toString()).isTrue();
            Files.delete(Path.of(advice.group(1)));
            startAsAdvised();
        }
    }

    @Test
    void namesADamagedPackageAndDoesNotBackItUp() throws IOException {
        Path file;
        try (Stream<Path> packages = Files.list(peer.storage().resolve("lifecycle/chaincodes"))) {
            file = packages.findFirst().orElseThrow();
        }
        byte[] intact = Files.readAllBytes(file);
        FileDamage.ZEROED_PAGE.apply(file, random);
        try {
            assertThat(ledger("verify").out()).contains(file + " is damaged");
            assertThat(ledger("backup").err()).contains(file + " is damaged");
        } finally {
            Files.write(file, intact);
        }
    }
}
