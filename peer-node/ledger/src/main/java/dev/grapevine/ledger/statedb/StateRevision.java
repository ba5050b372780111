package dev.grapevine.ledger.statedb;

/**
 * Tells the states of a channel apart, for those who remember what they have read.
 *
 * @param build another object each time the state is opened or computed anew
 * @param height number of blocks that are worked in
 */
record StateRevision(Object build, long height) {}
