package dev.grapevine.channel.spread;

/** The ways to hand a part of the ring to the peer that takes it. They differ in how likely the part's peers are to have the block already. */
enum Handing {
    /** The peers lack the block, so the taker is sent it at once. */
    SEND,
    /** The taker may have the block from elsewhere, so it is offered the block first. */
    OFFER,
    /** Most peers have the block. The route says so, and each further taker also only offers it. */
    SPARSE;

    /** @param mayHaveIt whether the taker may have got the block in another way */
    static Handing of(boolean mostHaveIt, boolean mayHaveIt) {
        if (mostHaveIt) {
            return SPARSE;
        }
        return mayHaveIt ? OFFER : SEND;
    }

    boolean offersFirst() {
        return this != SEND;
    }

    boolean isSparse() {
        return this == SPARSE;
    }
}
