package dev.grapevine.discovery;

import dev.grapevine.proto.PkiId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The living members, in the order of their PKI-IDs. Each change makes a new list, so that a caller sees by comparing references whether
 * anything has changed.
 *
 * <p>The members are divided by protocol: peers that share our extensions, and plain Fabric peers.
 */
final class LivingMembers {
    private final Predicate<NetworkMember> shares;
    private final Map<PkiId, NetworkMember> members = new TreeMap<>();
    private @Nullable Lists lists;

    private record Lists(List<NetworkMember> all, List<NetworkMember> extended, List<NetworkMember> plain) {}

    /** @param shares whether we and a peer deal with each other by the extensions */
    LivingMembers(Predicate<NetworkMember> shares) {
        this.shares = shares;
    }

    private Lists lists() {
        if (lists == null) {
            List<NetworkMember> all = List.copyOf(members.values());
            Map<Boolean, List<NetworkMember>> divided = all.stream().collect(Collectors.partitioningBy(shares));
            lists = new Lists(all, divided.getOrDefault(true, List.of()), divided.getOrDefault(false, List.of()));
        }
        return lists;
    }

    List<NetworkMember> all() {
        return lists().all();
    }

    int size() {
        return members.size();
    }

    List<NetworkMember> extended() {
        return lists().extended();
    }

    List<NetworkMember> plain() {
        return lists().plain();
    }

    /** Takes a member in, or another description of one. */
    void put(NetworkMember member) {
        members.put(member.pkiId(), member);
        lists = null;
    }

    void remove(PkiId peer) {
        if (members.remove(peer) != null) {
            lists = null;
        }
    }
}
