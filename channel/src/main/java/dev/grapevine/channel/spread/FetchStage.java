package dev.grapevine.channel.spread;

/** The stages of a block that this peer has heard of and lacks. Each stage has one timer, and a verified copy ends all of them. */
enum FetchStage {
    /** The tree is probably bringing the block. */
    ANNOUNCED,
    /** A source is chosen, but state transfer or this peer's own stream expects the block already. */
    DEFERRED,
    /** The source has said that a copy follows. */
    PROMISED,
    /** The source has been sent a request. */
    REQUESTED,
    /** The source's copy is being verified. */
    VERIFYING,
    /** That copy was invalid, and no other peer has announced the block yet. */
    REFUSED;

    /** The consequence of a stage's timer. */
    enum Step {
        WAIT,
        ASK_SOURCE,
        ASK_ANOTHER
    }

    /** Whether the source owes a copy. */
    boolean awaitsCopy() {
        return this == PROMISED || this == REQUESTED;
    }

    boolean reliesOnSource() {
        return awaitsCopy() || this == VERIFYING;
    }

    /** Whether an offer or a promise is taken up. A source repeats its offer when its queue has dropped the copy. */
    boolean takesOffer(boolean isOfSource) {
        return !reliesOnSource() || (isOfSource && awaitsCopy());
    }

    /**
     * @param mayBeArriving whether a busy link may be carrying the block, or messages that it waits behind
     * @param isBehindOurData whether our request may wait behind a block that we are sending to the source
     */
    Step whenDue(boolean mayBeArriving, boolean isBehindOurData) {
        return switch (this) {
            case ANNOUNCED -> mayBeArriving ? Step.WAIT : Step.ASK_ANOTHER;
            case DEFERRED -> Step.ASK_SOURCE;
            case PROMISED, REQUESTED -> mayBeArriving || isBehindOurData ? Step.WAIT : Step.ASK_ANOTHER;
            case VERIFYING, REFUSED -> Step.ASK_ANOTHER;
        };
    }
}
