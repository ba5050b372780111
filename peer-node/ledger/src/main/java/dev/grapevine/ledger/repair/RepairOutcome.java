package dev.grapevine.ledger.repair;

import dev.grapevine.ledger.pvtstore.PrivateSalvage;
import java.util.List;
import java.util.Optional;

/**
 * This record reports the result of repairing one ledger.
 *
 * @param rebuilt false if the ledger was intact and has stayed in place
 * @param first the first block that the ledger has now
 * @param formerHeight the height before the damage; the blocks from {@code height} up to it have yet to arrive
 * @param fetchedBlocks the number of blocks that came from other nodes
 * @param deviation says how the validation differs from the damaged ledger's: it stops earlier, or ends with another commit hash
 */
public record RepairOutcome(
        boolean rebuilt,
        long first,
        long height,
        long formerHeight,
        long fetchedBlocks,
        PrivateSalvage.Result privateData,
        Optional<String> deviation) {

    /** Describes a ledger in which nothing had to be replaced. */
    public static RepairOutcome intact(long first, long height) {
        return new RepairOutcome(
                false, first, height, height, 0, new PrivateSalvage.Result(0, 0, List.of()), Optional.empty());
    }

    /** Whether there is a {@link #deviation}. */
    public boolean changesResults() {
        return deviation.isPresent();
    }
}
