package dev.grapevine.ledger.repair;

import dev.grapevine.ledger.pvtstore.PrivateSalvage;
import dev.grapevine.proto.admin.PrivateStateAudit;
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
 * @param dropped says which blocks and key history the damaged ledger had, and this one lacks
 * @param transientStoreInDoubt whether the damage may have taken write sets of uncommitted transactions
 */
public record RepairOutcome(
        boolean rebuilt,
        long first,
        long height,
        long formerHeight,
        long fetchedBlocks,
        PrivateSalvage.Result privateData,
        Optional<String> deviation,
        Optional<String> dropped,
        boolean transientStoreInDoubt) {

    /** Describes a ledger in which nothing had to be replaced. */
    public static RepairOutcome intact(long first, long height, PrivateStateAudit audit) {
        var privateData = new PrivateSalvage.Result(0, 0, List.of(), audit);
        return new RepairOutcome(
                false, first, height, height, 0, privateData, Optional.empty(), Optional.empty(), false);
    }

    /** Returns this outcome for a ledger whose transient store is known to have been readable. */
    RepairOutcome withWholeTransientStore() {
        return new RepairOutcome(
                rebuilt, first, height, formerHeight, fetchedBlocks, privateData, deviation, dropped, false);
    }

    /** Whether there is a {@link #deviation}. */
    public boolean changesResults() {
        return deviation.isPresent();
    }
}
