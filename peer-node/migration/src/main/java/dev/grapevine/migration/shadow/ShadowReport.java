package dev.grapevine.migration.shadow;

import dev.grapevine.ledger.explain.Contention;
import dev.grapevine.ledger.explain.Explanation;
import dev.grapevine.migration.replay.Differences;
import dev.grapevine.migration.replay.ShadowLedger;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.shadow.ShadowState;
import dev.grapevine.proto.shadow.Tally;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a shadow has found in all its runs so far.
 *
 * <p>The genesis block or snapshot, and the blocks that cannot be validated, are listed as taken on trust, by reason.
 * The failures of applications are the numbers of each validation code, the most contended keys and the newest invalid
 * transactions. The resources are the speed without the pauses of the rate limit, the CPU time, the peak memory and the
 * disk space. The time for validating the chains in a takeover is estimated with and without the shadow's ledgers.
 *
 * @param seesAllChannels whether the source shows all channels of the Go peer
 * @param state has the CPU time and the peak memory of these runs
 */
public record ShadowReport(
        Instant time,
        String source,
        boolean seesAllChannels,
        ShadowState state,
        long diskBytes,
        List<Channel> channels) {
    /**
     * The findings in one channel.
     *
     * @param first the first block of the shadow's ledger; it is not 0 after a snapshot
     * @param goHeight the Go peer's height when it was last seen
     * @param differences those of the first blocks that differ
     * @param invalid the newest invalid transactions
     * @param problem why the shadow does not follow the channel at present
     * @param unsupported the channel's present features that Grapevine lacks; empty until the shadow has caught up
     * @param snapshotFailure why the newest snapshot that this run has met could not be compared
     * @param refusals the reads that will fail unless the new peer accepts incomplete results, each with its remedy
     */
    public record Channel(
            ChannelId name,
            long first,
            long height,
            long goHeight,
            boolean isCaughtUp,
            Tally tally,
            List<Differences.InBlock> differences,
            Contention contention,
            List<Explanation> invalid,
            Optional<String> problem,
            List<String> unsupported,
            Optional<String> snapshotFailure,
            List<String> refusals) {

        /** The first block that the shadow has validated or taken on trust itself. It is 1, or follows a snapshot. */
        public long firstDecided() {
            return ShadowLedger.firstDecided(tally, height);
        }

        /** Returns a clause for each reason why the peer cannot switch because of this channel. */
        public List<String> obstacles() {
            List<String> found = new ArrayList<>();
            String where = "channel " + name;
            if (tally.getDifferentBlocks() > 0) {
                found.add("validation differs from the Go peer's in " + where);
            }
            if (tally.getState().getDifferentKeys() > 0) {
                found.add("the state of " + where + " differs from the Go peer's snapshot of block "
                        + tally.getState().getBlock());
            }
            problem.ifPresent(why -> found.add("the shadow cannot follow " + where + ": " + why));
            unsupported.forEach(feature -> found.add("Grapevine cannot run " + where + ": " + feature));
            if (problem.isEmpty() && !isCaughtUp) {
                found.add("the shadow has not caught up in " + where);
            }
            // A channel that has only its genesis block has nothing to compare.
            if (found.isEmpty() && tally.getComparedBlocks() == 0 && height > 1) {
                found.add("no block of " + where + " has been compared yet; submit a transaction");
            }
            return found;
        }

        public long transactions() {
            return tally.getCodesMap().values().stream()
                    .mapToLong(Long::longValue)
                    .sum();
        }

        /** The speed without the pauses of the rate limit; 0 if nothing was timed. */
        public double transactionsPerSecond() {
            return tally.getTimedNanos() == 0 ? 0 : tally.getTimedTransactions() * 1e9 / tally.getTimedNanos();
        }

        /** Estimates the time for the blocks from a height on to the Go peer's, if they are like those so far. */
        private double secondsFrom(long from) {
            long blocks = height - firstDecided();
            return blocks <= 0 || transactionsPerSecond() == 0
                    ? 0
                    : (double) Math.max(0, goHeight - from) * transactions() / blocks / transactionsPerSecond();
        }
    }

    /** Returns the reasons why the peer cannot switch to Grapevine. It can if there is none. */
    public List<String> obstacles() {
        return channels.stream()
                .flatMap(channel -> channel.obstacles().stream())
                .toList();
    }

    /** Returns the reads that will fail in all channels. They are no obstacles, because the shadow does not know what the new peer accepts. */
    public List<String> refusals() {
        return channels.stream().flatMap(channel -> channel.refusals().stream()).toList();
    }

    /** Whether blocks or states differ, in which case no peer adopts the shadow. */
    public boolean hasDifferences() {
        return differentBlocks() > 0
                || channels.stream()
                        .anyMatch(channel -> channel.tally().getState().getDifferentKeys() > 0);
    }

    public long differentBlocks() {
        return channels.stream()
                .mapToLong(channel -> channel.tally().getDifferentBlocks())
                .sum();
    }

    /** Estimates how long a takeover validates blocks if it begins anew. */
    public double takeoverSeconds() {
        return channels.stream()
                .mapToDouble(channel -> channel.secondsFrom(channel.firstDecided()))
                .sum();
    }

    /** Estimates how long a takeover validates blocks if it adopts the shadow's ledgers. */
    public double adoptionSeconds() {
        return channels.stream()
                .mapToDouble(channel -> channel.secondsFrom(channel.height()))
                .sum();
    }
}
