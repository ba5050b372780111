package dev.grapevine.discovery.store;

import com.google.protobuf.ByteString;
import java.time.Instant;
import java.util.List;

/** Keeps the table of peers over a restart, so that a peer finds its network again even if no bootstrap peer is up. */
public interface MembershipSnapshotStore {
    /**
     * One peer of the table.
     *
     * @param alive its last alive message, a serialised envelope
     * @param internalEndpoint empty if unknown; the message may have come without its secret
     */
    record SavedMember(ByteString alive, String internalEndpoint) {}

    /** The address of a peer that the table has forgotten without a leave message, and the time at which it did. */
    record LostAddress(String address, Instant since) {}

    /** Returns the members that were saved last; empty if there are none or they cannot be read. Called once, when discovery starts. */
    List<SavedMember> load();

    /** Replaces what was saved. Runs on a worker, never twice at the same time. */
    void save(List<SavedMember> members);

    /**
     * Does the same, with the lost addresses. A store that does not keep those forgets them at a restart.
     *
     * @param isNewcomer whether this peer has never caught up with the shared data
     */
    default void save(List<SavedMember> members, List<LostAddress> lost, boolean isNewcomer) {
        save(members);
    }

    /** Returns the lost addresses that were saved last. */
    default List<LostAddress> loadLost() {
        return List.of();
    }

    /** Returns whether a newcomer has made the last save. */
    default boolean loadNewcomer() {
        return false;
    }

    /** Remembers nothing. */
    MembershipSnapshotStore NONE = new MembershipSnapshotStore() {
        @Override
        public List<SavedMember> load() {
            return List.of();
        }

        @Override
        public void save(List<SavedMember> members) {}
    };
}
