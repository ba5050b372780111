package dev.grapevine.node.data;

import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.proto.PkiId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Caches which members an application's predicate selects for a group. It runs on the event loop. */
final class GroupMembers implements Predicate<NetworkMember> {
    /** A predicate may depend on more than its argument, so a result of this age is refreshed when it is used. */
    private static final Duration MAX_AGE = Duration.ofSeconds(1);

    private final NodePorts ports;
    private final BiConsumer<List<NetworkMember>, Consumer<Set<NetworkMember>>> filter;
    private final Runnable changed;
    private final Runnable selfChanged;
    private final Set<PkiId> selected = new HashSet<>();
    private long refreshed;
    private boolean refreshing;
    private int openUpdates;

    GroupMembers(
            NodePorts ports,
            BiConsumer<List<NetworkMember>, Consumer<Set<NetworkMember>>> filter,
            Runnable changed,
            Runnable selfChanged) {
        this.ports = ports;
        this.filter = filter;
        this.changed = changed;
        this.selfChanged = selfChanged;
        // A write that meets a renewal must not fail before the predicate has been applied again.
        selected.add(ports.self().pkiId());
    }

    @Override
    public boolean test(NetworkMember member) {
        if (!refreshing && ports.scheduler().nanoTime() - refreshed > MAX_AGE.toNanos()) {
            refresh(() -> {});
        }
        return selected.contains(member.pkiId());
    }

    /** Whether the predicate has yet to be applied to some member. */
    boolean isDeciding() {
        return openUpdates > 0;
    }

    /** Applies the predicate to all live members, including this one. */
    void refresh(Runnable done) {
        refreshing = true;
        selected.removeIf(member -> !ports.membership().isAlive(member));
        List<NetworkMember> members = new ArrayList<>(ports.membership().extended());
        members.add(ports.membership().self());
        update(members, () -> {
            refreshing = false;
            refreshed = ports.scheduler().nanoTime();
            done.run();
        });
    }

    void update(List<NetworkMember> members, Runnable done) {
        List<NetworkMember> asked = List.copyOf(members);
        openUpdates++;
        filter.accept(asked, matching -> {
            openUpdates--;
            PkiId self = ports.self().pkiId();
            boolean hadSelf = selected.contains(self);
            for (NetworkMember member : asked) {
                if (!matching.contains(member)) {
                    selected.remove(member.pkiId());
                }
            }
            if (selected.addAll(matching.stream().map(NetworkMember::pkiId).toList())) {
                changed.run();
            }
            if (hadSelf != selected.contains(self)) {
                selfChanged.run();
            }
            done.run();
        });
    }
}
