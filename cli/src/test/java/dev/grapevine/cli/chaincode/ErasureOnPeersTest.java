package dev.grapevine.cli.chaincode;

import static dev.grapevine.cli.chaincode.ChaincodeNetwork.CHANNEL;
import static dev.grapevine.node.Await.eventually;
import static dev.grapevine.proto.health.Provoked.assertRaised;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Longs;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.backup.BackupDirectory;
import dev.grapevine.ledger.backup.InPlaceRestore;
import dev.grapevine.ledger.backup.Restore;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.health.Provokes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator erases a customer's data from a running peer, as the manual describes it. */
@Tag("system")
@Tag("full")
class ErasureOnPeersTest {
    private static final String MARK = "c0nf1dent1al";

    @AutoClose
    private final Disclosures disclosures = new Disclosures();

    @AutoClose
    private final ChaincodeNetwork network;

    private final ScriptedChaincode vault;

    private final ChaincodeNetwork.Peer peer;
    private final Path backups;

    ErasureOnPeersTest(@TempDir Path directory) throws IOException {
        network = new ChaincodeNetwork(directory, StateDatabase.COUCHDB);
        peer = network.org1;
        backups = peer.storage().resolve("backups");
        Path collections = Files.writeString(directory.resolve("collections.json"), """
            [{"name": "ours", "policy": "OR('Org1MSP.member')", "requiredPeerCount": 0, "maxPeerCount": 1}]
            """);
        int port = Ports.free();
        vault = new ScriptedChaincode(
                network.deploy("vault", port, "--policy=OR('Org1MSP.peer')", "--collections=" + collections), port);
    }

    @AfterEach
    void stop() throws InterruptedException {
        vault.close();
    }

    private CommandRun invoke(String function, String key) {
        return peer.run(
                "invoke", "-n", "vault", "--transient=key=" + key, "--transient=value=of " + key, function, "ours");
    }

    private static String output(CommandRun run) {
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        return run.out();
    }

    private String info() {
        return output(peer.command(List.of("channel", "info")));
    }

    private void restoreInPlace() throws IOException {
        peer.running.close();
        BackupDirectory directory = new BackupDirectory(backups);
        new InPlaceRestore(new Restore(directory, directory.read(1)), peer.storage()).run(Progress.NONE);
        peer.start();
        eventually(() -> output(invoke("hide", "after the restore")));
    }

    @Test
    void aReplacedLedgerWithOtherBlocksStaysUntilItsLossIsAccepted() throws IOException {
        output(invoke("purge", MARK));
        Path aside = Files.createDirectories(peer.storage().resolve("before-restore~1/ledgers/lab"));
        ChannelId lab = new ChannelId("lab");
        try (BlockStore other = BlockStore.open(lab, LedgerFile.DATABASE.in(aside))) {
            other.write(HandmadeChannel.genesisOf(lab));
            other.sync();
        }
        // The database still has the block in its WAL.
        Files.delete(LedgerFile.DATABASE.in(aside).resolve("CURRENT"));

        CommandRun blocked = peer.ledger("erase");
        assertThat(blocked.exitCode()).isOne();
        assertThat(blocked.out()).contains(aside + ", but deleting that would lose blocks up to 0 that differ");
        assertThat(aside).exists();

        output(peer.ledger("erase", "--accept-loss"));
        assertThat(aside).doesNotExist();
    }

    @Test
    void aReplacedLedgerOfWhichNoBlockCanBeReadIsDeleted() throws IOException {
        output(invoke("purge", MARK));
        Path aside = Files.createDirectories(peer.storage().resolve("before-restore~1/ledgers/lab"));
        Files.write(LedgerFile.HEIGHT.in(aside), Longs.toByteArray(peer.height() + 1));

        output(peer.ledger("erase"));

        assertThat(aside).doesNotExist();
    }

    @Test
    @Provokes("erasure_blocked")
    void afterTheErasureOnlyTheNamedBackupHasTheData() throws IOException {
        output(invoke("hide", MARK));
        output(invoke("hide", "kept"));
        output(peer.ledger("backup"));
        restoreInPlace();
        Path copy = Files.createDirectories(peer.storage().resolve("ledgers/lab.old"));
        Files.createFile(copy.resolve("+lab"));
        Files.createDirectory(copy.resolve("chain"));
        // CouchDB takes no such key, and the refusal quotes it.
        assertThat(invoke("hide", "_" + MARK).exitCode()).isNotZero();

        output(invoke("purge", MARK));
        String purge = "the last purge is in block " + (peer.height() - 1);
        assertThat(info()).contains(purge + ", and its data is not erased yet");
        output(peer.ledger("backup"));
        // A killed backup leaves such files.
        Files.writeString(
                Files.createDirectories(backups.resolve("check.grapevine-tmp")).resolve("1.log"), MARK);
        Files.writeString(backups.resolve("files/incoming"), MARK);
        assertThat(output(CommandRun.of("ledger", "backup", "list", backups.toString())))
                .containsSubsequence("lab is free of the data purged up to block", "lab still holds purged data");

        CommandRun blocked = peer.ledger("erase");
        assertThat(blocked.exitCode()).isOne();
        assertThat(blocked.out()).contains(copy + " has an earlier ledger");
        assertRaised("erasure_blocked", peer.running.findings().join());

        PrivateFiles.deleteTree(copy);
        assertThat(output(peer.ledger("erase"))).contains("all purged data is erased", "still hold purged data: 1;");
        assertThat(info()).contains(purge + ", and all purged data is erased");
        assertThat(Disclosures.filesWith(peer.storage(), MARK)).isNotEmpty().allMatch(file -> file.startsWith(backups));

        output(CommandRun.of("ledger", "backup", "delete", backups.toString(), "-n", "1"));
        assertThat(Disclosures.filesWith(peer.storage(), MARK)).isEmpty();
        assertThat(peer.running
                        .ledger(CHANNEL)
                        .getPrivate("vault", "ours", "kept")
                        .join())
                .isPresent();
        assertThat(disclosures.said).noneMatch(line -> line.contains(MARK));
    }
}
