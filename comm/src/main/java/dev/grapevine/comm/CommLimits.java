package dev.grapevine.comm;

/** How much memory other peers can make us spend. Fabric has no such bounds. */
public final class CommLimits {
    /** Bytes that a stream may bring before its peer is authenticated. */
    public static final int HANDSHAKE_BYTES = 64 << 10;

    /** Inbound streams in the handshake at once; with more, those of whoever has most give way. */
    static final int HALF_OPEN = 128;

    /** Bytes that wait in the control lane of one link. */
    static final int CONTROL_LANE_BYTES = 4 << 20;

    /** Bytes that wait in the bulk lane of one link; one message may exceed it. */
    static final int BULK_LANE_BYTES = 32 << 20;

    /** Pushes of private data, or acknowledgements, that wait in a lane. It is twice the endorsements that Fabric's sample limits allow at once. */
    static final int ENDORSEMENT_MESSAGES = 5_000;

    /** Bytes in work from one link before no more is read from it. */
    static final int LINK_RECEIVE_BYTES = 16 << 20;

    /** Peers being dialled, or remembered as unreachable, at once. */
    static final int DIALS = 10_000;

    /** Sends that wait for acknowledgements at once. */
    static final int PENDING_ACKNOWLEDGED = 10_000;

    private CommLimits() {}
}
