package dev.grapevine.cli.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.cli.CommandRun;
import dev.grapevine.ledger.RecordedChain;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.node.storage.FolderFormat;
import dev.grapevine.node.storage.FolderLock;
import dev.grapevine.proto.Meters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands on a stopped peer's directory. The bank test backs up running peers. */
class BackupCommandTest {
    @TempDir
    private Path root;

    private Path data;
    private String backups;

    @BeforeEach
    void createPeer() throws IOException {
        data = root.resolve("data");
        backups = root.resolve("vault").toString();
        Files.createDirectories(root.resolve("msp"));
        Files.writeString(root.resolve("core.yaml"), """
                peer: {localMspId: Org1MSP, fileSystemPath: data, address: "127.0.0.1:7051", tls: {enabled: false}}
                ledger: {backups: {rootDir: vault, keep: 2}}
                """);
        try (LedgerDirectory ledgers = LedgerDirectory.open(data.resolve("ledgers"), Meters.NONE)) {
            ledgers.create(RecordedChain.CHANNEL, RecordedChain.blocks().get(0).toByteString());
        }
        Files.writeString(data.resolve("format"), "5\n");
    }

    private static CommandRun run(String... arguments) {
        return CommandRun.of(Stream.concat(Stream.of("ledger", "backup"), Stream.of(arguments))
                .toArray(String[]::new));
    }

    private CommandRun backUp() {
        return run("--stopped", "--config=" + root, "--json");
    }

    private static void assertFails(CommandRun run, String reason) {
        assertThat(run.err()).contains(reason);
        assertThat(run.exitCode()).isOne();
    }

    @Test
    void backsUpListsVerifiesRestoresAndDeletes() {
        Path target = root.resolve("restored");
        assertThat(backUp().json().path("heights").path("ledgerlab").asLong()).isOne();
        backUp();
        assertThat(backUp().json().path("copied_bytes").asLong(-1)).isZero();

        // No peer of this release has opened the ledger, so its purges are unknown.
        String unknown = "\tledgerlab has a ledger of an earlier release, which may hold the data of any purge";
        assertThat(run("list", backups).out().lines().map(line -> line.replaceFirst("^(\\d+)\t.*", "$1")))
                .containsExactly("3", unknown, "2", unknown);
        assertThat(run("verify", backups, "-n", "2").out())
                .startsWith("backup 2 ")
                .contains("ledgerlab: height 1,");
        assertThat(run("restore", backups, "--to=" + target).out()).startsWith("restored backup 3 ");
        assertThat(target.resolve("format")).hasContent("5");
        assertThat(run("delete", backups, "-n", "3").exitCode()).isZero();

        assertFails(run("verify", backups, "-n", "3"), "there is no backup 3 in " + backups);
        assertFails(run("verify", backups, "-c", "other"), "there is no backup of channel other");
        assertFails(run("restore", backups, "--to=" + root), "is not empty");
    }

    @Test
    void theDirectoryOfARunningPeerIsNeitherCopiedNorRestoredInto() throws IOException {
        backUp();
        Path empty = Files.createDirectories(root.resolve("empty"));

        try (FolderLock running = FolderLock.tryTake(data, FolderFormat.CURRENT).orElseThrow();
                FolderLock starting =
                        FolderLock.tryTake(empty, FolderFormat.CURRENT).orElseThrow()) {
            assertFails(backUp(), "another process is using " + data);
            assertFails(run("restore", backups, "--to=" + empty), "a peer or another restore is using");
        }
    }

    @Test
    void noPeerStartsOnAnUnfinishedRestore() throws IOException {
        backUp();
        try (Stream<Path> files = Files.list(Path.of(backups, "files"))) {
            Files.delete(files.findFirst().orElseThrow());
        }
        Path target = root.resolve("restored");

        assertFails(run("restore", backups, "--to=" + target), "is missing");

        assertThatThrownBy(() -> FolderLock.tryTake(target, FolderFormat.CURRENT))
                .hasMessageContaining("holds an unfinished restore");
    }
}
