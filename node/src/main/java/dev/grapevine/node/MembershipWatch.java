package dev.grapevine.node;

import dev.grapevine.data.watch.StateChange;
import dev.grapevine.discovery.KnownMembers;
import dev.grapevine.discovery.MembershipListener;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.proto.PkiId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reports the live members to one listener, and then their changes. It runs on the event loop.
 *
 * @param <M> the type in which the application sees a member
 */
public final class MembershipWatch<M> {
    /** A member, and whether it has gone without a leave message. */
    public record Seen<M>(M member, boolean hasFailed) {}

    private final Consumer<StateChange<Seen<M>>> listener;
    private final Map<PkiId, M> reported = new LinkedHashMap<>();
    private Runnable detach = () -> {};

    MembershipWatch(Consumer<StateChange<Seen<M>>> listener) {
        this.listener = listener;
    }

    /** After a renewal the node discovers its members anew, and some may never return. */
    void attach(KnownMembers membership, Function<NetworkMember, M> view) {
        detach();
        List.copyOf(reported.keySet()).forEach(id -> remove(id, false));
        MembershipListener changes = new MembershipListener() {
            @Override
            public void joined(NetworkMember member) {
                put(member.pkiId(), view.apply(member));
            }

            @Override
            public void updated(NetworkMember member) {
                joined(member);
            }

            @Override
            public void left(NetworkMember member) {
                remove(member.pkiId(), false);
            }

            @Override
            public void failed(NetworkMember member) {
                remove(member.pkiId(), true);
            }
        };
        membership.alive().forEach(changes::joined);
        membership.addListener(changes);
        detach = () -> membership.removeListener(changes);
    }

    void detach() {
        detach.run();
    }

    private void put(PkiId id, M member) {
        listener.accept(new StateChange<>(id, reported.put(id, member) != null, true, new Seen<>(member, false)));
    }

    private void remove(PkiId id, boolean hasFailed) {
        M member = reported.remove(id);
        if (member != null) {
            listener.accept(new StateChange<>(id, true, false, new Seen<>(member, hasFailed)));
        }
    }
}
