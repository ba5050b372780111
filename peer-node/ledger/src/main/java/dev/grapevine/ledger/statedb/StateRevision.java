package dev.grapevine.ledger.statedb;

/**
 * Tells apart the states of a channel whose chaincode definitions or approvals may differ, for the caches of those.
 *
 * @param build another object each time the state is opened or computed anew
 * @param height a height at which the definitions and approvals were the same
 */
record StateRevision(Object build, long height) {}
