package dev.grapevine.comm.grpc.admission;

/** The stages of an {@link InboundCall}. The comment of this package draws them. */
enum CallStage {
    /** The client is sending its first request. */
    ARRIVING,

    /** Its large request is complete, and waits in the {@link RequestQueue}. */
    QUEUED,

    /** The queue has put it last. It counts as stalled, or else such requests would keep all new ones out. */
    LATE,

    /** A service has the call. */
    SERVED,

    /** The service or its {@link CallGate} has closed the call, which lasts until the client has taken the response. */
    ANSWERED,

    /** The admission has ended the call, and the connection's thread is about to tell the client. */
    ENDING,

    /** The {@link ProposalRefusal} waits behind other responses of the connection. */
    REFUSED,

    /** The client has reset the stream. */
    CANCELLED,

    /** The stream is closed. */
    CLOSED;

    boolean leadsTo(CallStage next) {
        return switch (next) {
            case ARRIVING -> false;
            case QUEUED -> this == ARRIVING || this == LATE;
            case LATE -> this == QUEUED;
            case SERVED -> awaitsService();
            case ANSWERED -> awaitsService() || this == SERVED;
            case ENDING -> !isOver() || this == REFUSED;
            case REFUSED -> this == ENDING;
            case CANCELLED, CLOSED -> this != CANCELLED && this != CLOSED;
        };
    }

    boolean awaitsService() {
        return this == ARRIVING || this == QUEUED || this == LATE;
    }

    /** Whether nothing that the client sends matters any more. */
    boolean isOver() {
        return compareTo(ENDING) >= 0;
    }
}
