package dev.grapevine.migration.shadow;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.base.files.DurableFile;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.settings.LedgerKeys;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.GoResults;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.rocks.ChannelFolders;
import dev.grapevine.ledger.rocks.ChannelMarks;
import dev.grapevine.ledger.rocks.ChannelMarks.Mark;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.migration.replay.GoPeerBlocks;
import dev.grapevine.migration.replay.ShadowLedger;
import dev.grapevine.migration.takeover.GoPeerChains;
import dev.grapevine.node.storage.FolderLock;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.shadow.ShadowState;
import dev.grapevine.proto.shadow.Tally;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.Block;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a shadow's ledgers those of a peer that takes over from the Go peer, in one step whatever their size. The takeover then copies only
 * the blocks that the shadow lacks. If the ledgers cannot be adopted, the start fails, because the operator expects a short outage and can still
 * start the Go peer again. Ledgers that only lack some of the Go peer's earlier blocks are left alone, and the takeover begins anew.
 *
 * <p>After a kill during the adoption, the shadow can be started again too, unless the peer had finished its checks.
 * The adoption respects a channel that {@code peer node} has paused, resumed or unjoined before the first start.
 *
 * @param storage the peer's {@code peer.fileSystemPath}, which was the Go peer's
 */
public record Adoption(ShadowDirectory shadow, Path storage, StateDatabase database, MspId organisation) {
    private static final Logger LOG = LoggerFactory.getLogger(Adoption.class);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(60);
    private static final String KEY = LedgerKeys.SHADOW_DIR.name();

    private Path target() {
        return LedgerFile.rootIn(storage);
    }

    /** Adopts the ledgers, unless the peer has some already. The caller holds the locks of both peers. */
    public void run() throws IOException {
        if (!isDue()) {
            if (!shadow.isAdopted() && shadow.state().isPresent()) {
                LOG.warn("Ignoring the shadow, because this peer has ledgers already: directory={}", shadow.path());
            } else if (shadow.isAdopted() && marks().areAlone()) {
                LOG.warn("Ignoring the shadow, whose ledgers were adopted earlier: directory={}", shadow.path());
            }
            // A crash may have come between the link and the mark.
            if (isLinked()) {
                markComplete();
            }
            return;
        }
        try {
            checkSettings();
            adopt();
        } catch (IOException | LedgerException e) {
            throw new IOException(
                    "the shadow's ledgers cannot be adopted: " + Printable.reason(e)
                            + ". To take over without them, unset " + KEY,
                    e);
        }
    }

    private ChannelMarks marks() {
        return new ChannelMarks(target());
    }

    /**
     * Whether the peer has no ledger yet. The marks of offline commands are no ledgers. A peer whose channels were all unjoined after an
     * adoption does not adopt again.
     */
    public boolean isDue() throws IOException {
        return !FileLookup.exists(target())
                || (!FileLookup.exists(shadow.completionMark()) && !isLinked() && marks().areAlone());
    }

    private boolean isLinked() throws IOException {
        return FileLookup.isDirectory(shadow.ledgers()) && Files.isSameFile(shadow.ledgers(), target());
    }

    /** Checks what can be known while the shadow and the Go peer run. */
    public void checkSettings() throws IOException {
        ShadowState state = shadow.requireState();
        if (!state.getStateDatabase().equals(database.name())) {
            throw new IOException("the shadow has validated for " + state.getStateDatabase() + ", but this peer's "
                    + LedgerKeys.STATE_DATABASE.name() + " is " + database);
        }
        if (!state.getMspId().isEmpty() && !state.getMspId().equals(organisation.name())) {
            throw new IOException(
                    "the shadow has run for " + state.getMspId() + ", but this peer belongs to " + organisation);
        }
        requireUnclaimed();
        if (shadow.ledgerBytes() == 0) {
            throw new IOException(shadow.path() + " has no ledger that this user can read");
        }
    }

    private void requireUnclaimed() throws IOException {
        if (FileLookup.exists(shadow.completionMark())
                || (shadow.isAdopted()
                        && !Files.readString(shadow.adoptionMark()).strip().equals(storage.toString()))) {
            throw new IOException("another peer has adopted them");
        }
    }

    private void markComplete() throws IOException {
        if (!FileLookup.exists(shadow.completionMark())) {
            new DurableFile(shadow.completionMark()).replace(new byte[0]);
        }
    }

    private void adopt() throws IOException {
        try (FolderLock lock = shadow.lockForAdoption(STOP_TIMEOUT)) {
            // Another peer may have had the lock first.
            requireUnclaimed();
            lock.claim();
            adoptOrUnmark();
        }
    }

    private void adoptOrUnmark() throws IOException {
        Map<Mark, List<ChannelId>> decided = marks().all();
        try {
            List<String> adopted = new ArrayList<>();
            try (LedgerDirectory ledgers = shadow.openLedgers()) {
                List<String> losses = checkLedgers(ledgers, decided.getOrDefault(Mark.UNJOINED, List.of()), adopted);
                if (!losses.isEmpty()) {
                    LOG.warn(
                            "Taking over without the shadow's ledgers, which lack some of the Go peer's data: directory={} missing={}",
                            shadow.path(),
                            losses);
                    return;
                }
                passOn(decided, ledgers);
            }
            // No shadow starts after this mark, because it could not tell whether a link to its ledgers exists.
            new DurableFile(shadow.adoptionMark()).replace((storage + "\n").getBytes(StandardCharsets.UTF_8));
            boolean isMoved = moveOrLink();
            markComplete();
            LOG.info(
                    "Adopted the shadow's ledgers: directory={} {} heights={}",
                    shadow.path(),
                    isMoved ? "moved=true" : "linked=true",
                    adopted);
        } catch (IOException | RuntimeException e) {
            if (isDue()) {
                marks().setAll(decided);
                Files.deleteIfExists(shadow.adoptionMark());
            }
            throw e;
        }
    }

    /**
     * Returns what the peer would lose with the shadow's ledgers, and changes nothing.
     *
     * @param heights receives the height of each ledger
     */
    private List<String> checkLedgers(LedgerDirectory ledgers, List<ChannelId> unjoined, List<String> heights)
            throws IOException {
        GoPeerChains goPeer = new GoPeerChains(storage);
        List<String> losses = new ArrayList<>();
        for (ChannelId channel : ledgers.joined()) {
            if (unjoined.contains(channel)) {
                continue;
            }
            if (!goPeer.hasJoined(channel)) {
                throw new IOException("the Go peer in " + storage + " has no channel " + channel
                        + "; if it has left that channel, delete "
                        + shadow.ledgers().resolve(channel.name()));
            }
            try (BlockStore store = ledgers.openStore(channel);
                    GoPeerBlocks blocks = goPeer.blocks(channel)) {
                check(channel, store, blocks);
                goPeer.earlierBlocks(channel).lostIn(store).ifPresent(loss -> losses.add(channel + ": " + loss));
                heights.add(channel + ":" + store.height());
            }
        }
        return losses;
    }

    /** Passes on what offline commands have decided about the channels before the first start. */
    private void passOn(Map<Mark, List<ChannelId>> decided, LedgerDirectory ledgers) throws IOException {
        for (ChannelId unjoined : decided.getOrDefault(Mark.UNJOINED, List.of())) {
            ledgers.remove(unjoined);
        }
        // An interrupted adoption has passed the marks on already, and may have deleted the peer's own.
        if (!shadow.isAdopted()) {
            ledgers.marks().deleteAll();
        }
        ledgers.marks().setAll(decided);
        for (ChannelId channel : ledgers.joined()) {
            if (new GoPeerChains(storage).isPaused(channel) && !ledgers.marks().has(channel, Mark.RESUMED)) {
                ledgers.pause(channel);
            }
        }
    }

    /** The shadow may have followed any peer, so the Go peer's own files must vouch for its chain and its results. */
    private void check(ChannelId channel, BlockStore store, GoPeerBlocks blocks) throws IOException {
        Tally tally = ShadowLedger.tallyOf(store);
        if (tally.getDifferentBlocks() > 0 || tally.getState().getDifferentKeys() > 0) {
            throw new IOException(
                    "the shadow has found differences in channel " + channel + ", which its report lists");
        }
        long last = store.height() - 1;
        if (last < store.base().height()) {
            // A ledger that is only a snapshot is checked by the next block, if the Go peer has one.
            Optional<Block> next = blocks.read(last + 1);
            if (next.isPresent()
                    && !next.get()
                            .getHeader()
                            .getPreviousHash()
                            .equals(store.base().currentHash())) {
                throw otherChain(channel);
            }
            return;
        }
        Block theirs = blocks.read(last)
                .orElseThrow(() -> new IOException("the shadow has block " + last + " of channel " + channel
                        + ", which the Go peer lacks; let the Go peer catch up"));
        ByteString hash = BlockHash.ofHeader(theirs.getHeader());
        if (!store.numberOf(hash).equals(Optional.of(last))) {
            throw otherChain(channel);
        }
        if (last > 0 && !new GoResults(store).get(last, hash).equals(GoResults.in(theirs))) {
            throw new IOException("the shadow has followed a peer whose results for block " + last + " of channel "
                    + channel + " are not this Go peer's");
        }
    }

    private static IOException otherChain(ChannelId channel) {
        return new IOException("the shadow's chain of channel " + channel + " is not the Go peer's");
    }

    /** Both ways are atomic. A directory cannot be renamed across mounts, even within one file system. */
    private boolean moveOrLink() throws IOException {
        marks().deleteAll();
        Files.deleteIfExists(target());
        boolean isMoved = true;
        try {
            Files.move(shadow.ledgers(), target(), StandardCopyOption.ATOMIC_MOVE);
        } catch (AtomicMoveNotSupportedException otherMount) {
            Files.createSymbolicLink(target(), shadow.ledgers().toAbsolutePath());
            isMoved = false;
        }
        ChannelFolders.sync(storage);
        return isMoved;
    }
}
