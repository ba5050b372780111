package dev.grapevine.node.data;

import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.node.MemberFilter;
import dev.grapevine.proto.PkiId;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Caches which members an application's predicate selects for a group. It runs on the event loop. */
final class GroupMembers implements Predicate<NetworkMember> {
    /** A predicate may depend on more than its argument, so a result of this age is refreshed when it is used. */
    private static final Duration MAX_AGE = Duration.ofSeconds(1);

    private final NodePorts ports;
    private final MemberFilter<?> filter;
    private final Runnable changed;
    private final Set<PkiId> selected = new HashSet<>();
    private long refreshed;
    private boolean refreshing;

    GroupMembers(NodePorts ports, MemberFilter<?> filter, Runnable changed) {
        this.ports = ports;
        this.filter = filter;
        this.changed = changed;
    }

    @Override
    public boolean test(NetworkMember member) {
        if (!refreshing && ports.scheduler().nanoTime() - refreshed > MAX_AGE.toNanos()) {
            refresh(() -> {});
        }
        return selected.contains(member.pkiId());
    }

    /** Applies the predicate to all live members. */
    void refresh(Runnable done) {
        refreshing = true;
        selected.removeIf(member -> !ports.membership().isAlive(member));
        update(ports.membership().extended(), () -> {
            refreshing = false;
            refreshed = ports.scheduler().nanoTime();
            done.run();
        });
    }

    void update(List<NetworkMember> members, Runnable done) {
        List<NetworkMember> asked = List.copyOf(members);
        filter.select(asked, matching -> {
            asked.stream()
                    .filter(member -> !matching.contains(member))
                    .forEach(member -> selected.remove(member.pkiId()));
            if (selected.addAll(matching.stream().map(NetworkMember::pkiId).toList())) {
                changed.run();
            }
            done.run();
        });
    }
}
