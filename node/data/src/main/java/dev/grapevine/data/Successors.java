package dev.grapevine.data;

import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The heirs to the entries of peers that are gone: the next one of their organisation on the ring of PKI-IDs, as it is now. */
final class Successors {
    private final Scope scope;
    private final DataPorts ports;
    private final PkiId self;
    private final Map<MspId, TreeSet<PkiId>> living = new HashMap<>();

    private final Set<String> members = new HashSet<>();
    private final Intake intake;

    Successors(Scope scope, DataPorts ports, Intake intake) {
        this.intake = intake;
        this.scope = scope;
        this.ports = ports;
        this.self = ports.self().pkiId();
    }

    private void add(PkiId peer) {
        ports.peers().identityOf(peer).ifPresent(identity -> {
            members.add(intake.memberOf(identity));
            living.computeIfAbsent(identity.mspId(), unknown -> new TreeSet<>()).add(peer);
        });
    }

    /** Whether an entry's writer is gone and we are its heir. */
    boolean areWe(Entry entry) {
        if (living.isEmpty()) {
            add(self);
            ports.peers().in(scope).forEach(this::add);
        }
        TreeSet<PkiId> peers = living.getOrDefault(entry.identity().mspId(), new TreeSet<>());
        if (peers.isEmpty() || members.contains(entry.member())) {
            return false;
        }
        return Optional.ofNullable(peers.higher(entry.writer()))
                .orElseGet(peers::first)
                .equals(self);
    }
}
