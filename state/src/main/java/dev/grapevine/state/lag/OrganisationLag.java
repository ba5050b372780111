package dev.grapevine.state.lag;

/**
 * Judges whether this peer trails other peers, by default so far that another peer of its zone should pull the new blocks. The distance counts in blocks and in time,
 * because a few large blocks can take long on a slow link. Blocks that only wait for their commit count as received.
 */
public final class OrganisationLag {

    /** The looks within which this peer must receive the blocks that the others had at the first of them. */
    private static final int PATIENCE = 3;

    private final int patience;
    private long goal;
    private int looks;
    private boolean trailing;

    public OrganisationLag() {
        this(PATIENCE);
    }

    public OrganisationLag(int patience) {
        this.patience = patience;
    }

    public boolean isTrailing() {
        return trailing;
    }

    /** Takes the look of one second, and returns whether the result has changed. */
    public boolean look(long received, long theirs) {
        boolean before = trailing;
        if (Long.compareUnsigned(received, theirs) >= 0) {
            trailing = false;
            goal = 0;
            looks = 0;
        } else if (Long.compareUnsigned(received, goal) >= 0) {
            trailing = looks >= patience || Heights.isFar(received, theirs, false);
            goal = theirs;
            looks = 0;
        } else if (++looks >= patience) {
            trailing = true;
        }
        return trailing != before;
    }
}
