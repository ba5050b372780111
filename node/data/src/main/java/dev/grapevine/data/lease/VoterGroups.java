package dev.grapevine.data.lease;

import dev.grapevine.data.DataPorts;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.DataLease;
import dev.grapevine.proto.extension.VoterRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The lists of voters to which this node belongs. It runs on the event loop. */
final class VoterGroups {
    /** The limit applies to each scope, so that nobody can evict the groups of a scope to which it does not belong. */
    private static final int MOST = 256;

    private static final int MOST_BYTES = 4_096;

    private final DataPorts ports;
    private final Voter voter;
    private final VoteSaver saver;

    /** The keys have only a scope and voters. The group whose last lease request is the oldest comes first. */
    private final Map<VoterRecord, VoterGroup> groups = new LinkedHashMap<>();

    VoterGroups(DataPorts ports, Voter voter, VoteSaver saver) {
        this.ports = ports;
        this.voter = voter;
        this.saver = saver;
    }

    void load(List<VoterRecord> saved) {
        saved.stream()
                .filter(this::isUsable)
                .forEach(each -> groups.put(
                        key(each.getScope(), each.getVotersList()), new VoterGroup(ports, voter, saver, each)));
        all().forEach(VoterGroup::start);
    }

    /** Whether stored records say that this disk has replaced another. */
    boolean showReplacement(List<VoterRecord> saved) {
        String name = ports.peers().name(ports.self().pkiId());
        return saved.stream().anyMatch(record -> {
            int self = record.getVotersList().indexOf(name);
            return self >= 0 && self < record.getDisksCount() && record.getDisks(self) == VoterGroup.REPLACED;
        });
    }

    List<VoterGroup> all() {
        return List.copyOf(groups.values());
    }

    private static VoterRecord key(String scope, List<String> voters) {
        return VoterRecord.newBuilder().setScope(scope).addAllVoters(voters).build();
    }

    private boolean isUsable(VoterRecord record) {
        return record.getVotersCount() > 1
                && record.getVotersList()
                        .contains(ports.peers().name(ports.self().pkiId()));
    }

    /** Returns the group that a lease request names. A list with a single voter has none. */
    Optional<VoterGroup> of(DataLease request) {
        VoterRecord key = key(request.getScope(), request.getVotersList());
        VoterGroup known = groups.remove(key);
        if (known != null) {
            groups.put(key, known);
        }
        Optional<VoterGroup> group = find(key);
        if (known == null && keysOf(key.getScope()).size() > MOST) {
            Objects.requireNonNull(groups.remove(keysOf(key.getScope()).get(0))).stop();
        }
        return group;
    }

    /** Responds to another voter's poll, which never evicts a group. */
    void respond(DataLease poll, PkiId from) {
        VoterRecord key = key(poll.getScope(), poll.getRecord().getVotersList());
        if (key.getVotersList().contains(ports.peers().name(from))
                && (groups.containsKey(key) || keysOf(key.getScope()).size() < MOST)) {
            find(key).ifPresent(group -> group.respond(poll, from));
        }
    }

    private List<VoterRecord> keysOf(String scope) {
        return groups.keySet().stream()
                .filter(key -> key.getScope().equals(scope))
                .toList();
    }

    private Optional<VoterGroup> find(VoterRecord key) {
        if (!groups.containsKey(key) && isUsable(key) && key.getSerializedSize() <= MOST_BYTES) {
            VoterGroup group = new VoterGroup(ports, voter, saver, key);
            groups.put(key, group);
            saver.changed();
            group.start();
        }
        return Optional.ofNullable(groups.get(key));
    }
}
