package dev.grapevine.ledger.privatedata;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** The files of the data directory that hold a channel's private data, apart from its open database and the completed backups. */
public interface OldCopies {
    /** For a ledger that is alone in its directory. */
    OldCopies NONE = purges -> Remaining.NOTHING;

    /** Who wants an erasure, and at what price. */
    enum Order {
        SCHEDULED,
        REQUESTED,
        /** The administrator gives up what only the copies have. */
        LOSS_ACCEPTED
    }

    /**
     * The purges that an erasure covers.
     *
     * @param height the last block that has purged a key, plus one; 0 if there is none
     * @param isRepeated whether an earlier erasure has covered them, so that this one only looks for copies that have come back
     */
    record Purges(long height, Order order, boolean isRepeated) {
        public boolean isRequested() {
            return order != Order.SCHEDULED;
        }
    }

    /**
     * The copies that an erasure has left.
     *
     * @param obstacles why they stay, as far as an administrator needs to know
     * @param hasPurged whether they may hold purged data, and not only expired data
     * @param awaitsLedger whether they have yet to be compared with the ledger, which is not ready for that
     */
    record Remaining(List<String> obstacles, boolean hasPurged, boolean awaitsLedger) {
        public static final Remaining NOTHING = new Remaining(List.of(), false, false);

        public static Remaining because(String obstacle, boolean hasPurged) {
            return new Remaining(List.of(obstacle), hasPurged, false);
        }

        /** The wait is an obstacle only if somebody expects a result. */
        public static Remaining waiting(String obstacle, boolean hasPurged, Purges purges) {
            return new Remaining(hasPurged || purges.isRequested() ? List.of(obstacle) : List.of(), hasPurged, true);
        }

        public Remaining and(Remaining other) {
            return new Remaining(
                    Stream.concat(obstacles.stream(), other.obstacles.stream()).toList(),
                    hasPurged || other.hasPurged,
                    awaitsLedger || other.awaitsLedger);
        }
    }

    /** Imports the private data that only the copies have, and deletes those with purged or expired data if nothing else is lost. It blocks. */
    Remaining erase(Purges purges) throws IOException;
}
