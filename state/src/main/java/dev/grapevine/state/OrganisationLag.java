package dev.grapevine.state;

import java.util.List;

/**
 * Judges whether this peer trails its own organisation so far that another peer should pull the new blocks. The distance counts in blocks and in time,
 * because a few large blocks can take long on a slow link. Blocks that only wait for their commit count as received.
 */
final class OrganisationLag {
    private static final int FAR = 100;

    /** The looks within which this peer must receive the blocks that the others had at the first of them. */
    private static final int PATIENCE = 3;

    private final PayloadBuffer buffer;
    private long goal;
    private int looks;
    private boolean trailing;

    OrganisationLag(PayloadBuffer buffer) {
        this.buffer = buffer;
    }

    boolean isTrailing() {
        return trailing;
    }

    /** Takes the look of one second, and returns whether the result has changed. */
    boolean look(List<Sources.Offer> offers) {
        long received = buffer.next();
        while (buffer.holds(received)) {
            received++;
        }
        long theirs = credibleHeight(offers);
        boolean before = trailing;
        if (Long.compareUnsigned(received, theirs) >= 0) {
            trailing = false;
            goal = 0;
            looks = 0;
        } else if (Long.compareUnsigned(received, goal) >= 0) {
            trailing = looks >= PATIENCE || Long.compareUnsigned(theirs - received, FAR) > 0;
            goal = theirs;
            looks = 0;
        } else if (++looks >= PATIENCE) {
            trailing = true;
        }
        return trailing != before;
    }

    /** Returns the height that more than a third of the organisation's other peers announce. */
    private static long credibleHeight(List<Sources.Offer> offers) {
        return Heights.credible(offers.stream()
                .map(Sources.Offer::candidate)
                .filter(ChannelPeers.Candidate::ownOrganisation)
                .map(ChannelPeers.Candidate::height)
                .toList());
    }
}
