package dev.grapevine.node.deployment;

import dev.grapevine.data.DataStorage;
import dev.grapevine.data.Scope;
import dev.grapevine.discovery.store.IncarnationStore;
import dev.grapevine.discovery.store.MembershipSnapshotStore;
import dev.grapevine.proto.extension.DataEntries;
import dev.grapevine.proto.extension.LeaseVotes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A simulated host's storage directory. */
final class MemoryDisk implements DataStorage, MembershipSnapshotStore {
    final IncarnationStore incarnations = IncarnationStore.inMemory();

    private final Map<Scope, List<DataEntries>> entries = new HashMap<>();
    private LeaseVotes votes = LeaseVotes.getDefaultInstance();
    private List<SavedMember> members = List.of();
    private List<LostAddress> lost = List.of();
    private boolean newcomer;

    @Override
    public List<DataEntries> load(Scope scope) {
        return entries.getOrDefault(scope, List.of());
    }

    @Override
    public void save(Scope scope, List<DataEntries> saved) {
        entries.put(
                scope,
                saved.stream()
                        .map(batch -> batch.toBuilder().setChecksum(0).build())
                        .toList());
    }

    @Override
    public LeaseVotes loadVotes() {
        return votes;
    }

    @Override
    public void saveVotes(LeaseVotes saved) {
        votes = saved;
    }

    @Override
    public List<SavedMember> load() {
        return members;
    }

    @Override
    public void save(List<SavedMember> saved) {
        members = saved;
    }

    @Override
    public void save(List<SavedMember> saved, List<LostAddress> addresses, boolean isNewcomer) {
        members = saved;
        lost = addresses;
        newcomer = isNewcomer;
    }

    @Override
    public boolean loadNewcomer() {
        return newcomer;
    }

    @Override
    public List<LostAddress> loadLost() {
        return lost;
    }
}
