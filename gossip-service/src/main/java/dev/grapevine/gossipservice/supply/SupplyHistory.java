package dev.grapevine.gossipservice.supply;

import dev.grapevine.channel.SupplyRole;
import dev.grapevine.gossipservice.supply.SupplyFacts.Fact;

/**
 * The little that a decision takes over from earlier ones. Times are those of the scheduler.
 *
 * @param supplyChangedAt when another peer last began or ceased to supply blocks
 * @param leaderHasFailed whether a leader has been unable to supply blocks, and no leader has supplied any since
 * @param expectsBlocks whether an election, a leader, a Go peer or a submission has shown that the organisation uses the ordering service
 */
record SupplyHistory(
        long startedAt, boolean isSupplied, long supplyChangedAt, boolean leaderHasFailed, boolean expectsBlocks) {
    static SupplyHistory beginningAt(long now) {
        return new SupplyHistory(now, false, now, false, false);
    }

    /** @param role the role that this peer has announced so far */
    SupplyHistory with(SupplyFacts facts, SupplyRole role) {
        boolean supplied = facts.is(Fact.SUPPLIED);
        boolean seesFailure =
                role == SupplyRole.UNABLE || facts.is(Fact.SIBLING_UNABLE) || facts.is(Fact.SIBLING_PULLS);
        boolean failed = supplied
                ? facts.is(Fact.SUPPLIED_BY_STAND_IN)
                : role != SupplyRole.LEADING && (leaderHasFailed || seesFailure);
        boolean seesUse = facts.is(Fact.ELECTS)
                || facts.is(Fact.HAS_SUBMITTED)
                || facts.is(Fact.SIBLING_SILENT)
                || facts.is(Fact.OTHER_ZONE_PULLS);
        return new SupplyHistory(
                startedAt,
                supplied,
                supplied == isSupplied ? supplyChangedAt : facts.now(),
                failed,
                expectsBlocks || supplied || failed || seesUse);
    }

    /** A block that comes by gossip before this peer has pulled it shows that a silent leader works. */
    SupplyHistory withGossipedBlock() {
        return new SupplyHistory(startedAt, isSupplied, supplyChangedAt, leaderHasFailed && isSupplied, expectsBlocks);
    }
}
