package dev.grapevine.gossipservice.supply;

/** Whether new blocks can reach this peer from the ordering service, as far as it can tell. */
public enum SupplyState {
    /** This peer or another one pulls blocks, or a change is in progress. */
    SOUND,
    /** This peer pulls blocks, but an orderer that has served it does not respond. */
    DEGRADED,
    /** This peer reaches no orderer, but another peer of its organisation does. */
    BYPASSED,
    /** This follower reaches no orderer, and depends on peers that do not announce whether they do. */
    UNCERTAIN,
    /** This peer reaches no orderer, and no other peer announces a stream. */
    CUT_OFF,
    /** No other peer announces a stream, and this peer may not open one. */
    LEADERLESS
}
