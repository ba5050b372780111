package dev.grapevine.simulation.availability;

import dev.grapevine.discovery.store.MembershipSnapshotStore;
import java.util.List;

/** The members that a simulated peer finds on its disk after a restart. */
final class RememberedMembers implements MembershipSnapshotStore {
    private List<MembershipSnapshotStore.SavedMember> saved = List.of();

    @Override
    public List<MembershipSnapshotStore.SavedMember> load() {
        return saved;
    }

    @Override
    public void save(List<MembershipSnapshotStore.SavedMember> members) {
        saved = members;
    }
}
