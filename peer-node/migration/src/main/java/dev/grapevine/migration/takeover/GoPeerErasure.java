package dev.grapevine.migration.takeover;

import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.privatedata.OldCopies;
import dev.grapevine.ledger.pvtstore.ChannelPrivateData;
import dev.grapevine.ledger.pvtstore.CopyProof;
import dev.grapevine.ledger.pvtstore.CopyProof.Removed;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes a replaced Go peer's ledgers if they hold data that one channel has purged, or that has expired. All channels share the Go peer's
 * databases, so each of them needs its {@link CopyProof}.
 */
public final class GoPeerErasure implements OldCopies {
    private static final Logger LOG = LoggerFactory.getLogger(GoPeerErasure.class);

    /** No channel may search the files while another deletes them. */
    private static final Lock FILES = new ReentrantLock();

    private final GoPeerFolder goPeer;
    private final ChannelId channel;
    private final GoPeerCopy copy;
    private final Function<ChannelId, Optional<RocksLedger>> open;

    /** @param open finds a channel's open ledger */
    public GoPeerErasure(Path data, ChannelId channel, Function<ChannelId, Optional<RocksLedger>> open) {
        this.goPeer = new GoPeerFolder(data);
        this.channel = channel;
        this.copy = new GoPeerCopy(goPeer, channel);
        this.open = open;
    }

    @Override
    public Remaining erase(Purges purges) throws IOException {
        FILES.lock();
        try {
            goPeer.finishDeletion();
            if (!goPeer.has(channel)
                    && LevelDbFiles.withEntries(goPeer.transientStore()).isEmpty()) {
                return Remaining.NOTHING;
            }
            ChannelPrivateData data = privateData(channel).orElse(null);
            Optional<String> doubt =
                    data == null ? Optional.of("is not open") : data.copyProof().doubt();
            if (data == null || doubt.isPresent()) {
                return Remaining.waiting(
                        waitsFor(channel, doubt.orElseThrow()), purges.height() > 0 && !purges.isRepeated(), purges);
            }
            Removed removed = needsSearch(data, purges) ? data.copyProof().search(copy, purges) : Removed.NOTHING;
            return removed == Removed.NOTHING ? Remaining.NOTHING : delete(removed, purges);
        } finally {
            FILES.unlock();
        }
    }

    private Optional<ChannelPrivateData> privateData(ChannelId name) {
        return open.apply(name).flatMap(RocksLedger::privateData);
    }

    private String waitsFor(ChannelId name, String doubt) {
        return copy + " cannot be checked while channel " + name + " " + doubt;
    }

    /** A channel that was unjoined and joined again has no {@link PrivateDataTakeover}, so the search imports its private data. */
    private static boolean needsSearch(ChannelPrivateData data, Purges purges) {
        return purges.height() > 0
                || purges.isRequested()
                || data.copyProof().hasExpiries()
                || (!data.importRecord().isComplete()
                        && data.missingCounts().stream().anyMatch(count -> count.sets() > 0));
    }

    private Remaining delete(Removed removed, Purges purges) throws IOException {
        // LevelDB keeps deleted rows. Neither a takeover alone nor an expiry must end the way back.
        if (removed != Removed.PURGED_SINCE && !purges.isRequested()) {
            return Remaining.because(
                    copy + " may hold " + removed.text() + "; 'grapevine ledger erase' deletes its ledgers, and a"
                            + " return to it then needs a new join",
                    removed.isPurged());
        }
        SortedSet<ChannelId> channels = new TreeSet<>(goPeer.channels());
        channels.add(channel);
        for (ChannelId other : channels) {
            Optional<String> doubt =
                    privateData(other).flatMap(data -> data.copyProof().doubt());
            if (doubt.isPresent()) {
                return Remaining.because(waitsFor(other, doubt.get()), removed.isPurged());
            }
        }
        List<String> losses = losses(channels, purges.order());
        if (!losses.isEmpty() && purges.order() != Order.LOSS_ACCEPTED) {
            return Remaining.because(
                    CopyProof.obstacle(copy, removed, String.join(", and ", losses)), removed.isPurged());
        }
        goPeer.deleteLedgers();
        LOG.warn(
                "Deleted the replaced Go peer's ledgers, because they hold {}: channel={} acceptedLosses={}. A return to the Go peer now"
                        + " needs a new join of each channel",
                removed.text(),
                channel,
                losses);
        return Remaining.NOTHING;
    }

    private List<String> losses(SortedSet<ChannelId> channels, Order order) throws IOException {
        List<String> losses = new ArrayList<>();
        Map<ChannelId, CopyProof> proofs = new TreeMap<>();
        for (ChannelId other : channels) {
            Optional<ChannelPrivateData> data = privateData(other);
            if (data.isPresent()) {
                proofs.put(other, data.get().copyProof());
            } else if (goPeer.status(other) != GoPeerFolder.Status.INCOMPLETE) {
                losses.add("channel " + other + ", which is not open");
            }
        }
        // A scheduled erasure is repeated, so it reads nothing once it is known to fail.
        proofs.forEach((other, proof) -> proof.knownLoss(new GoPeerCopy(goPeer, other), order)
                .ifPresent(loss -> losses.add("in channel " + other + " " + loss)));
        for (var proof : proofs.entrySet()) {
            if (losses.isEmpty() || order != Order.SCHEDULED) {
                proof.getValue()
                        .loss(new GoPeerCopy(goPeer, proof.getKey()), order)
                        .ifPresent(loss -> losses.add("in channel " + proof.getKey() + " " + loss));
            }
        }
        return losses;
    }
}
