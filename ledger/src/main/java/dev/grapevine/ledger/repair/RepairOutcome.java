package dev.grapevine.ledger.repair;

import dev.grapevine.ledger.pvtstore.PrivateSalvage;
import java.util.List;

/**
 * What a repair has done to one ledger.
 *
 * @param rebuilt false if the ledger was intact and has stayed in place
 * @param first the first block that the ledger has now
 * @param formerHeight the height before the damage; the blocks from {@code height} up to it have yet to arrive
 * @param fetchedBlocks the number of blocks that came from other nodes
 * @param changesResults whether the last commit hash differs from the one that the damaged ledger had
 */
public record RepairOutcome(
        boolean rebuilt,
        long first,
        long height,
        long formerHeight,
        long fetchedBlocks,
        PrivateSalvage.Result privateData,
        boolean changesResults) {
    /** Describes a ledger in which nothing had to be replaced. */
    public static RepairOutcome intact(long first, long height) {
        return new RepairOutcome(false, first, height, height, 0, new PrivateSalvage.Result(0, 0, List.of()), false);
    }
}
