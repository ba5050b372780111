package dev.grapevine.ledger.lifecycle;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Rejection;

/** Where a channel is between its join and its removal. A channel has exactly one phase. */
public enum Phase {
    /** The peer has no ledger of the channel. */
    ABSENT,
    /** The channel is being joined. */
    CREATING,
    /** The channel is joined, and its ledger is closed: the peer is stopped, or cannot open it. */
    UNOPENED,
    OPEN,
    /** The ledger is closed for a repair. */
    REPAIRING,
    /** The peer neither opens the channel nor takes it over from a Go peer. */
    PAUSED,
    /** The peer has left the channel, and has kept its ledger. */
    LEFT,
    /** The ledger is being deleted. */
    REMOVING;

    /** Whether this phase lasts only while the process does something. The others follow from the files. */
    boolean isActivity() {
        return this == CREATING || this == OPEN || this == REPAIRING || this == REMOVING;
    }

    boolean mayBecome(Phase next) {
        return switch (next) {
            case CREATING -> this == ABSENT || this == LEFT || this == UNOPENED;
            case OPEN -> this == UNOPENED || this == CREATING;
            case REPAIRING -> this == OPEN || this == UNOPENED || this == PAUSED;
            // Leaving an absent channel dismisses a join that has failed.
            case LEFT -> this == OPEN || !isActivity();
            case PAUSED, UNOPENED, REMOVING, ABSENT -> !isActivity();
        };
    }

    /** Says that a channel is in this phase, as the reason for a refusal. The text for a paused channel is Fabric's. */
    Rejection describe(ChannelId channel) {
        return switch (this) {
            case ABSENT ->
                new Rejection("not-joined", "there is no ledger of channel " + channel + "; join the channel first");
            case CREATING -> new Rejection("busy", "channel " + channel + " is being joined");
            case UNOPENED, OPEN -> new Rejection("joined-already", "channel " + channel + " is joined already");
            case REPAIRING ->
                new Rejection("being-repaired", "the ledger of channel " + channel + " is being repaired");
            case PAUSED -> new Rejection("paused", "ledger [" + channel + "] already exists with state [INACTIVE]");
            case LEFT -> new Rejection("not-joined", "this peer has left channel " + channel);
            case REMOVING -> new Rejection("busy", "the ledger of channel " + channel + " is being deleted");
        };
    }
}
