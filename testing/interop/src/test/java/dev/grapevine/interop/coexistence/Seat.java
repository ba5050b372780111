package dev.grapevine.interop.coexistence;

/** The places of the lab's four peers. */
enum Seat {
    /** A Go peer of Org1, which is its anchor peer. */
    PEER0,
    /** A Go peer of Org1, which wins elections against the other one. */
    PEER1,
    /** The member under test, in Org1. */
    MEMBER,
    /** Org2's Go peer. It has the sample configuration, and only an outage of the orderers affects it. */
    WITNESS
}
