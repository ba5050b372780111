package dev.grapevine.ledger.commit;

import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares our own verdicts with those that came with blocks from other peers. Nobody signs these: a difference is said and counted,
 * and has no other effect.
 */
final class ClaimComparison {
    private static final Logger LOG = LoggerFactory.getLogger(ClaimComparison.class);

    /** After the first difference every commit hash differs: of so many blocks one is named. */
    private static final int NAMED = 1000;

    private final ChannelId channel;
    private final Meters.Counter differing;
    private int found;
    private volatile @Nullable String first;

    /** @param differing counts blocks */
    ClaimComparison(ChannelId channel, Meters.Counter differing) {
        this.channel = channel;
        this.differing = differing;
    }

    /** @param hashesToo whether healthy peers of the channel have equal commit hashes */
    void compare(ValidatedBlock own, boolean hashesToo) {
        ClaimedVerdict claim = ClaimedVerdict.of(own.block());
        List<String> differences = (hashesToo ? claim : claim.withoutCommitHash()).differences(own);
        if (differences.isEmpty()) {
            return;
        }
        differing.increment();
        if (first == null) {
            first = "block " + Long.toUnsignedString(own.number()) + ": " + differences.get(0);
        }
        if (found++ % NAMED == 0) {
            LOG.warn(
                    "Validation results differ from the sender's: channel={} block={} differences={}."
                            + " Compare commit hashes with other organisations to see which peer is right",
                    channel,
                    Long.toUnsignedString(own.number()),
                    differences);
        }
    }

    /** Describes the first difference. Safe from any thread. */
    Optional<String> first() {
        return Optional.ofNullable(first);
    }
}
