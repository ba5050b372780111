package dev.grapevine.peer.shadow;

import dev.grapevine.ledger.explain.Contention;
import dev.grapevine.ledger.explain.Explanation;
import dev.grapevine.ledger.shadow.Differences;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.shadow.ShadowState;
import dev.grapevine.proto.shadow.Tally;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What a shadow has found in all its runs so far.
 *
 * @param state has the CPU time and the peak memory of these runs
 */
public record ShadowReport(Instant time, String source, ShadowState state, long diskBytes, List<Channel> channels) {
    /**
     * The findings in one channel.
     *
     * @param first the first block of the shadow's ledger; it is not 0 after a snapshot
     * @param goHeight the Go peer's height when it was last seen
     * @param differences those of the first blocks that differ
     * @param invalid the newest invalid transactions
     * @param problem why the shadow does not follow the channel at present
     */
    public record Channel(
            ChannelId name,
            long first,
            long height,
            long goHeight,
            Tally tally,
            List<Differences.InBlock> differences,
            Contention contention,
            List<Explanation> invalid,
            Optional<String> problem) {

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
            long blocks = height - Math.max(first, 1);
            return blocks <= 0 || transactionsPerSecond() == 0
                    ? 0
                    : (double) Math.max(0, goHeight - from) * transactions() / blocks / transactionsPerSecond();
        }
    }

    public long differentBlocks() {
        return channels.stream()
                .mapToLong(channel -> channel.tally().getDifferentBlocks())
                .sum();
    }

    /** Estimates how long a takeover validates blocks if it begins anew. */
    public double takeoverSeconds() {
        return channels.stream()
                .mapToDouble(channel -> channel.secondsFrom(Math.max(channel.first(), 1)))
                .sum();
    }

    /** Estimates how long a takeover validates blocks if it adopts the shadow's ledgers. */
    public double adoptionSeconds() {
        return channels.stream()
                .mapToDouble(channel -> channel.secondsFrom(channel.height()))
                .sum();
    }
}
