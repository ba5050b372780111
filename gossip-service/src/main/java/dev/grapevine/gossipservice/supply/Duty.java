package dev.grapevine.gossipservice.supply;

/** A state says whether a peer pulls a channel's new blocks, and why. The first state whose condition holds applies. */
public enum Duty {
    HALTED(Task.NONE, "the channel has halted"),
    LEADING(Task.LEAD, "it is elected or configured as a leader"),
    STANDING_IN(Task.STAND_IN, "no peer announces a stream from the ordering service"),
    SEEKING_LATE_BLOCK(Task.STAND_IN, "an accepted transaction has brought no block"),
    OUTWAITING_SUPPLIER(Task.STAND_IN, "another peer's stream is too new to rely on"),
    UNSERVED(Task.CATCH_UP, "no peer serves the next block"),
    FOLLOWING(Task.NONE, "another peer announces a stream from the ordering service"),
    WITHOUT_FALLBACK(Task.NONE, "peer.gossip.state.ordererFallback or peer.gossip.extensions is false"),
    EXPECTING_NO_BLOCKS(Task.NONE, "it is a static follower that has seen no leader and no submission"),
    TRAILING(Task.NONE, "other peers of its organisation are ahead of it"),
    AWAITING_TURN(Task.NONE, "other peers get a moment to announce a stream");

    private enum Task {
        NONE("Not pulling from the ordering service"),
        LEAD("Pulling for the organisation"),
        STAND_IN("Standing in for the leader"),
        CATCH_UP("Pulling for itself");

        private final String phrase;

        Task(String phrase) {
            this.phrase = phrase;
        }
    }

    private final Task task;
    private final String reason;

    Duty(Task task, String reason) {
        this.task = task;
        this.reason = reason;
    }

    public boolean pulls() {
        return task != Task.NONE;
    }

    public boolean standsIn() {
        return task == Task.STAND_IN;
    }

    public String reason() {
        return reason;
    }

    /** Returns a sentence such as "Standing in for the leader, because …", without a full stop. */
    public String describe() {
        return task.phrase + ", because " + reason;
    }
}
