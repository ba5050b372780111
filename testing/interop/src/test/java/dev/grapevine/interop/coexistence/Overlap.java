package dev.grapevine.interop.coexistence;

/** A second, brief fault in the course of a {@link Fault}. */
enum Overlap {
    NONE,
    MEMBER_RESTARTS,
    ORDERERS_RESTART,
    PEER0_RESTARTS;

    /** A process that the fault has stopped or impaired is left alone. */
    boolean fits(Fault fault) {
        return switch (fault) {
            case SHORT_OUTAGE, LONG_OUTAGE -> this != ORDERERS_RESTART;
            case FULL_DISK, MEMBER_KILLED, MEMBER_FROZEN -> this != MEMBER_RESTARTS;
            case PEER0_KILLED -> this != PEER0_RESTARTS;
            case PEER1_KILLED, MEMBER_UNROUTED, GO_PEERS_UNROUTED -> true;
            case GO_PEERS_START_LATE -> this == NONE;
        };
    }
}
