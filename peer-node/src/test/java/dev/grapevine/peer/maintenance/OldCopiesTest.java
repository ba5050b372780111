package dev.grapevine.peer.maintenance;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static dev.grapevine.peer.maintenance.PrivateChain.BRIEF;
import static dev.grapevine.peer.maintenance.PrivateChain.LASTING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.privatedata.OldCopies.Order;
import dev.grapevine.ledger.privatedata.OldCopy;
import dev.grapevine.ledger.pvtstore.CopyProof;
import dev.grapevine.peer.maintenance.PrivateChain.Entry;
import dev.grapevine.proto.admin.ErasureStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An erasure deletes an old copy only if the open ledger has everything else of it, or if the administrator accepts the loss. */
@Tag("slow")
class OldCopiesTest {
    @AutoClose
    private final LonePeer peer;

    private final PrivateChain chain;

    OldCopiesTest(@TempDir Path root) throws IOException {
        peer = new LonePeer(root);
        chain = peer.chain;
    }

    private Optional<String> read(Entry entry, String key) {
        return peer.privateData()
                .value(entry.space(), copyFromUtf8(key))
                .map(found -> found.value().toStringUtf8());
    }

    private void assertErases(Order order) throws IOException {
        ErasureStatus status = peer.erase(order);
        assertThat(status.getObstacle()).isEmpty();
        assertThat(status.getErasedHeight()).isEqualTo(status.getPurgedHeight());
        assertThat(peer.contentsOfOthers()).isEmpty();
    }

    @Test
    void aRejoinedChannelImportsTheGoPeersDataAndKeepsItsBlocks() throws IOException {
        chain.write(LASTING, "alice");
        Entry bob = chain.write(LASTING, "bob");
        peer.takeOver();
        peer.rejoin(true);
        assertThat(peer.erase(Order.SCHEDULED).getObstacle()).isEmpty();
        assertThat(read(bob, "bob")).contains(bob.values().getFirst());

        peer.commit(chain.purge("alice"));

        assertThat(peer.erase(Order.REQUESTED).getObstacle())
                .contains("would lose in channel handmade blocks 0 to 3", "--accept-loss");
        assertThat(peer.privateData().erasure().remainingCopy()).isPresent();
        assertErases(Order.LOSS_ACCEPTED);
    }

    @Test
    void aLedgerWithOtherBlocksStaysAlthoughTheChannelIsAsHigh() throws IOException {
        peer.join();
        peer.commit(chain.write(LASTING, "customer"));
        peer.commit(chain.purge("customer"));
        assertErases(Order.REQUESTED);
        long backup = peer.backUp();
        Entry lost = chain.write(LASTING, "price");
        peer.commit(lost);
        peer.restore(backup, true);
        peer.commit(chain.write(LASTING, "other"));

        // The old ledger has erased that purge itself.
        assertThat(peer.erase(Order.REQUESTED).getObstacle()).isEmpty();
        peer.commit(chain.purge("other"));

        assertThat(peer.erase(Order.REQUESTED).getObstacle()).contains("blocks up to 4 that differ");
        assertThat(peer.contentsOfOthers()).contains(lost.values().getFirst(), LonePeer.blockOf(lost));
        assertErases(Order.LOSS_ACCEPTED);
    }

    @Test
    void aRestoredPeerTakesItsPrivateDataFromTheOldLedger() throws IOException {
        peer.join();
        long backup = peer.backUp();
        Entry later = chain.write(LASTING, "later");
        peer.commit(later);
        peer.restore(backup, false);

        assertThat(peer.erase(Order.SCHEDULED).getObstacle()).isEmpty();

        assertThat(read(later, "later")).contains(later.values().getFirst());
        assertThat(peer.contentsOfOthers()).isNotEmpty();
    }

    @Test
    void theImportDoesNotWaitForTheErasureOfTheLedgersOwnFiles() throws IOException {
        peer.join();
        peer.endorse(chain.write(LASTING, "customer"));
        chain.entries.removeLast();
        peer.commit(chain.purge("customer"));
        long backup = peer.backUp();
        Entry later = chain.write(LASTING, "later");
        peer.commit(later);
        peer.restore(backup, false);
        peer.endorse(chain.write(LASTING, "another"));
        chain.entries.removeLast();
        peer.commit(chain.purge("another"));

        ErasureStatus status = peer.erase(Order.SCHEDULED);

        assertThat(status.getObstacle()).contains("uncommitted write sets name purged keys");
        assertThat(status.getErasedHeight()).isLessThan(status.getPurgedHeight());
        assertThat(read(later, "later")).contains(later.values().getFirst());
    }

    @Test
    void anUncommittedWriteSetOutlastsItsLedger() throws IOException {
        peer.join();
        long backup = peer.backUp();
        peer.commit(chain.write(LASTING, "customer"));
        Entry pending = chain.write(LASTING, "pending");
        peer.endorse(pending);
        chain.entries.removeLast();
        peer.restore(backup, false);
        peer.commit(chain.purge("customer"));

        assertErases(Order.SCHEDULED);

        assertThat(peer.contents()).containsAll(pending.values());
    }

    @Test
    void anExpiryEndsTheWayBackOnlyOnRequest() throws IOException {
        Entry offer = chain.write(BRIEF, "offer");
        peer.takeOver();
        assertThat(peer.erase(Order.SCHEDULED).getObstacle()).isEmpty();
        for (int block = 0; block <= PrivateChain.BLOCKS_TO_LIVE; block++) {
            peer.commit(chain.write(LASTING, "other"));
        }

        assertThat(peer.erase(Order.SCHEDULED).getObstacle()).contains("expired data", "'grapevine ledger erase'");
        assertThat(peer.contentsOfOthers()).containsAll(offer.values());

        assertErases(Order.REQUESTED);
        assertThat(peer.contents()).doesNotContainAnyElementsOf(offer.values());
    }

    @Test
    void theWayBackKeepsAKeyThatWasWrittenWithAPurgedOneUntilItIsWrittenAgain() throws IOException {
        chain.write(LASTING, "alice", "bob");
        peer.takeOver();
        peer.commit(chain.purge("alice"));

        assertThat(peer.erase(Order.REQUESTED).getObstacle())
                .contains("share a write set with a purged key", "first in block 2");

        peer.commit(chain.write(LASTING, "bob"));
        assertErases(Order.REQUESTED);
    }

    @Test
    void theRepairOfAStoppedPeerDeletesTheDamagedFilesOnlyWithTheProof() throws IOException {
        peer.join();
        Entry invalid = chain.writeInvalid("draft");
        peer.commit(invalid);

        peer.repair(false);

        assertThat(peer.data.resolve("ledgers/handmade/replaced-1")).doesNotExist();
        assertThat(peer.contents()).containsAll(invalid.values());
    }

    @Test
    void theBlocksAfterADamagedBlockFileNeedTheProof() throws IOException {
        chain.write(LASTING, "alice");
        peer.takeOver();
        peer.rejoin(true);
        Path blocks = peer.data.resolve("ledgersData/chains/chains/handmade");
        Files.move(blocks.resolve("blockfile_000000"), blocks.resolve("blockfile_000002"));
        Files.createFile(blocks.resolve("blockfile_000000"));
        Files.write(blocks.resolve("blockfile_000001"), new byte[] {-1});

        peer.commit(chain.purge("alice"));

        assertThat(peer.erase(Order.REQUESTED).getObstacle()).contains("blocks 0 to 2");
    }

    @Test
    void aScheduledErasureDoesNotReadACopyAgainThatIsKnownToStay() throws IOException {
        peer.join();
        AtomicInteger readings = new AtomicInteger();
        OldCopy longer = new OldCopy() {
            @Override
            public Optional<Blocks> blocks() {
                readings.incrementAndGet();
                return Optional.of(new Blocks(0, 9, Set.of(copyFromUtf8("hash"))));
            }

            @Override
            public void read(Reader reader) {
                readings.incrementAndGet();
            }

            @Override
            public boolean mayHidePurges(long height) {
                return true;
            }

            @Override
            public boolean isWayBack() {
                return false;
            }
        };
        CopyProof proof = peer.privateData().copyProof();
        assertThat(proof.loss(longer, Order.SCHEDULED)).contains("blocks 2 to 9");
        readings.set(0);

        peer.commit(chain.write(LASTING, "alice"));

        assertThat(proof.loss(longer, Order.SCHEDULED)).contains("blocks 3 to 9");
        assertThat(readings).hasValue(0);
    }
}
