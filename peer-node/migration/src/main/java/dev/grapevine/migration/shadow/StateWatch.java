package dev.grapevine.migration.shadow;

import dev.grapevine.base.Printable;
import dev.grapevine.migration.replay.ShadowLedger;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.shadow.Tally;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares a channel's state with each of the Go peer's snapshots whose block the shadow reaches.
 *
 * <p>The report shows the first comparison that found a difference. If none did, it shows the newest comparison.
 */
final class StateWatch {
    private static final Logger LOG = LoggerFactory.getLogger(StateWatch.class);

    private final ChannelId channel;
    private final ShadowSnapshots snapshots;
    private final ShadowSnapshots.Limits limits;
    private final Path scratch;
    private long failedBlock = -1;
    private @Nullable String failure;

    StateWatch(ChannelId channel, ShadowSnapshots snapshots, ShadowSnapshots.Limits limits, Path scratch) {
        this.channel = channel;
        this.snapshots = snapshots;
        this.limits = limits;
        this.scratch = scratch;
    }

    /** Whether a snapshot must be compared before the ledger takes its next block. */
    boolean isDue(ShadowLedger ledger) {
        return due(ledger).isPresent();
    }

    private Optional<Path> due(ShadowLedger ledger) {
        long block = ledger.next() - 1;
        return snapshots.completed(channel, block).filter(any -> block != failedBlock && ledger.wantsSnapshot());
    }

    /** Compares a ledger whose blocks are all finished. A snapshot that cannot be read does not hold up the later blocks. */
    void compareIfDue(ShadowLedger ledger) {
        Optional<Path> directory = due(ledger);
        if (directory.isEmpty()) {
            return;
        }
        try {
            ledger.compareState(ShadowSnapshots.openToCompare(channel, directory.get(), limits), scratch);
            failure = null;
            Tally.State state = ledger.tally().getState();
            if (state.getDifferentKeys() > 0) {
                LOG.warn(
                        "The state differs from the Go peer's snapshot: channel={} block={} differentKeys={}",
                        channel,
                        state.getBlock(),
                        state.getDifferentKeys());
            }
        } catch (IOException e) {
            failedBlock = ledger.next() - 1;
            failure = "The Go peer's snapshot of block " + failedBlock + " cannot be compared: " + Printable.reason(e)
                    + ".";
            LOG.warn(
                    "Cannot compare the Go peer's snapshot: channel={} block={} reason={}",
                    channel,
                    failedBlock,
                    Printable.reason(e));
        }
    }

    /** Returns a sentence that says why the newest snapshot could not be compared. */
    Optional<String> failure() {
        return Optional.ofNullable(failure);
    }
}
