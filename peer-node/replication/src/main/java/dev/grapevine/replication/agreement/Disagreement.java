package dev.grapevine.replication.agreement;

import dev.grapevine.replication.agreement.BlockResult.Difference;

/**
 * A block for which another peer has another result than this peer.
 *
 * @param first whether all earlier blocks are known to be equal
 */
record Disagreement(Witness witness, BlockResult own, BlockResult theirs, boolean first) {
    long block() {
        return own.number();
    }

    /** Different commit hashes alone may have a harmless cause in an earlier block that could not be compared. */
    boolean hasKnownCause() {
        return first || own.contradicts(theirs);
    }

    /** Whether two peers differ from this peer in the same way, and so agree with each other. */
    boolean matches(Disagreement other) {
        if (block() != other.block() || own.difference(theirs) != other.own.difference(other.theirs)) {
            return false;
        }
        return own.difference(theirs) == Difference.COMMIT_HASH
                ? theirs.provesChain(other.theirs)
                : !theirs.contradicts(other.theirs);
    }

    /** Whether it still holds now that the block has been read again. Changed commit hashes need a new search for their cause. */
    boolean holdsFor(BlockResult ownNow, BlockResult theirsNow) {
        return ownNow.contradicts(theirsNow) || (own.equals(ownNow) && theirs.equals(theirsNow));
    }

    /** Says what differs, in a clause about the other peer. */
    String description() {
        String where = (first ? "from block " : "at block ") + block() + (first ? " on: " : ", and perhaps earlier: ");
        return where
                + switch (own.difference(theirs)) {
                    case BLOCK -> witness.endpoint() + " has a different block with this number";
                    case CODES -> own.verdict().firstDifferentCode(theirs.verdict(), "this peer", witness.endpoint());
                    case COMMIT_HASH, NONE ->
                        witness.endpoint() + " has the same validation codes there, but another commit hash";
                };
    }
}
