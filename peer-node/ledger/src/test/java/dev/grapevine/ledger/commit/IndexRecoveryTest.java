package dev.grapevine.ledger.commit;

import static dev.grapevine.ledger.HandmadeChannel.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.ledger.blockstore.ChainImport;
import dev.grapevine.ledger.chain.KilledProcess;
import dev.grapevine.ledger.query.MemoryDocuments;
import dev.grapevine.ledger.rocks.ChannelFolders;
import dev.grapevine.ledger.snapshot.Snapshot;
import dev.grapevine.proto.Meters;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Indexes agree with the state however a ledger has come by it: through a snapshot, from stored blocks, after a full disk or after SIGKILL. */
@Tag("system")
class IndexRecoveryTest {
    /** More, 200 for example, with {@code -Dgrapevine.kills=200}. */
    private static final int KILLS = Integer.getInteger("grapevine.kills", 1);

    @TempDir
    Path root;

    @TempDir
    Path other;

    @Test
    void aPeerThatJoinsFromASnapshotBuildsTheIndexAndReturnsTheSamePages() throws Exception {
        String query = "{'selector':{},'sort':[{'v':'desc'}]}";
        try (DocumentLedger first = new DocumentLedger(root)) {
            first.declare("['v']");
            first.change(1_500);
            try (LedgerDirectory directory = LedgerDirectory.open(other, Meters.NONE)) {
                directory.create(Snapshot.open(first.snapshot(root)), DocumentLedger.SETTINGS);
            }
            try (DocumentLedger joined = new DocumentLedger(other)) {
                joined.declare("['v']");
                first.change(200);
                joined.change(200);

                joined.assertIndexFollowsState();
                assertThat(joined.<List<String>>read(documents -> MemoryDocuments.pages(documents, query, 500)))
                        .isEqualTo(first.read(documents -> MemoryDocuments.pages(documents, query, 500)));
            }
        }
    }

    @Test
    @Tag("full")
    void anIndexFollowsTheBlocksThatATakeoverCopies() throws Exception {
        try (DocumentLedger goPeer = new DocumentLedger(other)) {
            try (LedgerDirectory directory = LedgerDirectory.open(root, Meters.NONE)) {
                directory.create(NAME, goPeer.ledger.chain().block(0).orElseThrow());
            }
            // In the second round the Go peer has had the directory again, and the index exists before the blocks come.
            for (int round = 0; round < 2; round++) {
                goPeer.change(1_200);
                goPeer.change(200);
                try (LedgerDirectory directory = LedgerDirectory.open(root, Meters.NONE);
                        ChainImport chain = directory.importInto(NAME)) {
                    while (chain.height() < goPeer.ledger.height()) {
                        chain.append(Block.parseFrom(
                                goPeer.ledger.chain().block(chain.height()).orElseThrow()));
                    }
                }
                try (DocumentLedger successor = new DocumentLedger(root)) {
                    successor.declare("['v']");
                    successor.assertIndexFollowsState();
                }
            }
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @Tag("full")
    void anIndexThatIsDeclaredWhileTheDiskIsFullIsBuiltAfterwards() throws Exception {
        try (DocumentLedger peer = new DocumentLedger(root)) {
            peer.declare("['v']");
            peer.change(1_500);
            Path heightMark =
                    ChannelFolders.heightMark(root.resolve(NAME.name()).resolve("chain"));
            Files.delete(heightMark);
            Files.createSymbolicLink(heightMark, Path.of("/dev/full"));
            assertThatThrownBy(() -> peer.change(200)).hasMessageContaining("No space left");
            peer.declare("['v','_id']");
            assertThatThrownBy(() -> peer.change(200)).hasMessageContaining("No space left");

            Files.delete(heightMark);
            peer.change(200);
            peer.change(200);

            peer.assertIndexFollowsState();
        }
    }

    @Test
    @Tag("full")
    void aProcessThatIsKilledWhileItReplacesAnIndexLeavesNoWrongEntry() throws Exception {
        try (DocumentLedger peer = new DocumentLedger(root)) {
            peer.declare("['v']");
            peer.change(5_000);
            peer.awaitIndex();
        }
        Random random = new Random(1);
        for (int kill = 0; kill < KILLS; kill++) {
            String columns = kill % 2 == 0 ? "['v','_id']" : "['v']";
            long acknowledged = new KilledProcess(IndexingPeer.class, other)
                    .live(1 + random.nextInt(4), root.toString(), columns)
                    .acknowledged();

            try (DocumentLedger peer = new DocumentLedger(root)) {
                assertThat(peer.ledger.height()).isGreaterThanOrEqualTo(acknowledged);
                peer.assertIndexFollowsState();
            }
        }
    }

    /** Replaces the index, and commits blocks during its build until it is killed. */
    static final class IndexingPeer {
        private IndexingPeer() {}

        public static void main(String[] arguments) throws IOException {
            PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
            DocumentLedger peer = new DocumentLedger(Path.of(arguments[0]));
            peer.change(50);
            out.println("open " + peer.ledger.height());
            peer.declare(arguments[1]);
            while (!out.checkError()) {
                peer.change(50);
                out.println("durable " + peer.ledger.height());
            }
        }
    }
}
