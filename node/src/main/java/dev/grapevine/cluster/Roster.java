package dev.grapevine.cluster;

import dev.grapevine.discovery.MembershipListener;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.node.Member;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import java.util.List;
import java.util.function.Consumer;

/** Describes the members of a cluster. It may be used only on the event loop; applications call {@link Cluster}. */
@PublicApi
public final class Roster {
    private final Member member;

    @Internal
    public Roster(Member member) {
        this.member = member;
    }

    public ClusterMember self() {
        return describe(member.membership().self());
    }

    /** The others that are alive. */
    public List<ClusterMember> others() {
        return member.membership().alive().stream().map(this::describe).toList();
    }

    ClusterMember describe(NetworkMember known) {
        String name = member.names().of(known.pkiId());
        return new ClusterMember(
                known.pkiId(),
                name.equals(known.pkiId().toString()) ? known.preferredEndpoint() : name,
                known.preferredEndpoint(),
                ClusterMember.properties(known.metadata()));
    }

    /** Notifies an application of departures. */
    record Departures(Roster roster, Consumer<Departure> listener) implements MembershipListener {
        @Override
        public void left(NetworkMember member) {
            listener.accept(new Departure(roster.describe(member), false));
        }

        @Override
        public void failed(NetworkMember member) {
            listener.accept(new Departure(roster.describe(member), true));
        }
    }
}
