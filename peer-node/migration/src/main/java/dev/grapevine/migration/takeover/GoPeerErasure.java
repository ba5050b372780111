package dev.grapevine.migration.takeover;

import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.privatedata.OldCopies;
import dev.grapevine.ledger.pvtstore.PlainValue;
import dev.grapevine.ledger.repair.SetAsideLedgers;
import dev.grapevine.ledger.rocks.ChannelMarks;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.ledger.rocks.LogFile.DamageHandler;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes a replaced Go peer's ledgers if they hold a key that one channel has purged. All channels share the Go peer's databases, so each of
 * them must be taken over completely before that. One object serves the erasures of one channel.
 */
public final class GoPeerErasure {
    private static final Logger LOG = LoggerFactory.getLogger(GoPeerErasure.class);

    /** No channel may search the files while another deletes them. */
    private static final Lock FILES = new ReentrantLock();

    private final GoPeerFolder goPeer;
    private final ChannelId channel;
    private final Function<ChannelId, Optional<RocksLedger>> open;

    /** The result of the last search, which holds until the next purge. */
    private Purged found = Purged.NOTHING;

    private long searchedHeight = -1;

    /** The files hold no purged key, or one that was purged before or after the takeover. */
    private enum Purged {
        NOTHING,
        /** LevelDB keeps deleted rows. A takeover alone must not end the way back, so these wait for an administrator. */
        BY_THE_GO_PEER,
        SINCE_THE_TAKEOVER
    }

    /** @param open finds a channel's open ledger */
    public GoPeerErasure(Path data, ChannelId channel, Function<ChannelId, Optional<RocksLedger>> open) {
        this.goPeer = new GoPeerFolder(data);
        this.channel = channel;
        this.open = open;
    }

    /** Returns why the files still hold purged data; empty if they do not. */
    public Optional<String> erase(OldCopies.Purges purges) throws IOException {
        FILES.lock();
        try {
            goPeer.finishDeletion();
            if (!goPeer.has(channel)
                    && LevelDbFiles.withEntries(goPeer.transientStore()).isEmpty()) {
                return Optional.empty();
            }
            search(purges);
            return found == Purged.NOTHING ? Optional.empty() : delete(purges.isRequested());
        } finally {
            FILES.unlock();
        }
    }

    private void search(OldCopies.Purges purges) throws IOException {
        long height = purges.height();
        if (height == searchedHeight || found == Purged.SINCE_THE_TAKEOVER) {
            return;
        }
        long goHeight = goPeer.has(channel) ? goPeer.height(channel) : 0;
        Consumer<PlainValue> check = value -> {
            if (found != Purged.SINCE_THE_TAKEOVER && purges.keys().has(value.collection(), value.key(), 0)) {
                found = purges.keys().has(value.collection(), value.key(), goHeight)
                        ? Purged.SINCE_THE_TAKEOVER
                        : Purged.BY_THE_GO_PEER;
            }
        };
        // An unreadable part may hold anything.
        DamageHandler damage = cause -> found = Purged.SINCE_THE_TAKEOVER;
        goPeer.readCommittedSets(
                channel, (id, set) -> PlainValue.in(id.collection(), set).forEach(check), damage);
        goPeer.readUncommittedSets(
                channel, set -> PlainValue.in(set.collection(), set.writes()).forEach(check), damage);
        goPeer.readPrivateState(channel, check, damage);
        searchedHeight = height;
    }

    private Optional<String> delete(boolean isRequested) throws IOException {
        if (found == Purged.BY_THE_GO_PEER && !isRequested) {
            return Optional.of(
                    "the replaced Go peer has left data in its files that it has purged itself; 'grapevine ledger erase' deletes"
                            + " its ledgers, and a return to it then needs a new join");
        }
        for (ChannelId other : goPeer.channels()) {
            Optional<String> doubt = doubt(other);
            if (doubt.isPresent()) {
                return Optional.of("the replaced Go peer's files may have the only copy of other data while channel "
                        + other + " " + doubt.get());
            }
        }
        goPeer.deleteLedgers();
        found = Purged.NOTHING;
        LOG.warn(
                "Deleted the replaced Go peer's ledgers, because they hold purged data: channel={}. A return to the Go peer now needs a new join"
                        + " of each channel",
                channel);
        return Optional.empty();
    }

    private Optional<String> doubt(ChannelId other) throws IOException {
        if (new ChannelMarks(LedgerFile.rootIn(goPeer.root())).has(other, ChannelMarks.Mark.UNJOINED)
                || goPeer.status(other) == GoPeerFolder.Status.INCOMPLETE) {
            return Optional.empty();
        }
        Optional<RocksLedger> ledger = open.apply(other);
        Optional<String> doubt = SetAsideLedgers.doubt(ledger);
        if (doubt.isPresent()) {
            return doubt;
        }
        if (ledger.orElseThrow().audit().state().chain().historyStart() > goPeer.firstBlock(other)) {
            return Optional.of("lacks the history of their first blocks");
        }
        boolean isComplete = ledger.orElseThrow().chain().height() >= goPeer.height(other)
                && ledger.get().privateData().orElseThrow().importRecord().isComplete();
        return isComplete ? Optional.empty() : Optional.of("has not imported all of them; the next start tries again");
    }
}
