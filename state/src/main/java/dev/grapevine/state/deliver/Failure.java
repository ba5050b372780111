package dev.grapevine.state.deliver;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Rejection;
import org.hyperledger.fabric.protos.common.Status;

/** Why a stream ended. */
record Failure(Kind kind, Rejection why) {
    enum Kind {
        /** It could not be reached, or went away. */
        TROUBLE,
        /** It runs, but has no leader or no room for another stream. Only the duration tells which. */
        UNAVAILABLE,
        /** The stream has ended within a block. */
        BROKEN_OFF,
        /** It runs, but lacks the channel or the block, or does not accept the request. */
        DECLINED,
        /** We may not read the channel. */
        REFUSAL,
        /** The node has withheld blocks that others have. */
        WITHHOLDING,
        /** The node sent something that no honest ordering node sends. */
        BAD_BLOCK
    }

    /** Whether the node is better avoided for a while. */
    boolean isBlamed() {
        return kind == Kind.BAD_BLOCK || kind == Kind.WITHHOLDING;
    }

    /** Whether the orderer runs and has decided against serving us. */
    boolean isResponse() {
        return kind != Kind.TROUBLE && kind != Kind.UNAVAILABLE && kind != Kind.BROKEN_OFF;
    }

    /** On a busy channel, a silent orderer is left for withholding blocks before its stream times out. */
    boolean mayBeOutage() {
        return !isResponse() || kind == Kind.WITHHOLDING;
    }

    static Failure trouble(String reason, String detail) {
        return new Failure(Kind.TROUBLE, new Rejection(reason, detail));
    }

    static Failure withholding(long number) {
        return new Failure(
                Kind.WITHHOLDING,
                new Rejection(
                        "blocks-withheld",
                        "block " + Long.toUnsignedString(number) + " exists, but this orderer does not deliver it"));
    }

    static Failure badBlock(Rejection why) {
        return new Failure(Kind.BAD_BLOCK, why);
    }

    /** The ordering node has answered with a status instead of a block. */
    static Failure status(Status status, ChannelId channel) {
        Kind kind = switch (status) {
            case FORBIDDEN -> Kind.REFUSAL;
            case NOT_FOUND, BAD_REQUEST -> Kind.DECLINED;
            case SERVICE_UNAVAILABLE -> Kind.UNAVAILABLE;
            default -> Kind.TROUBLE;
        };
        String cause = switch (status) {
            case FORBIDDEN ->
                "; this peer's certificate is not valid there, or the ordering service is in maintenance mode";
            case BAD_REQUEST -> "; the clock of either side may be wrong, or a proxy ends TLS";
            case SERVICE_UNAVAILABLE ->
                "; it has no leader, or has reached its limit of block streams"
                        + " (General.Limits.Concurrency.DeliverService, by default 100)";
            default -> "";
        };
        return new Failure(
                kind,
                new Rejection(
                        "status-" + status.getNumber(),
                        "the orderer responded with " + status + " for channel " + channel + cause));
    }
}
