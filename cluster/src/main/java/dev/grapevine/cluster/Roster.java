package dev.grapevine.cluster;

import dev.grapevine.discovery.MembershipListener;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.node.Member;
import java.util.List;
import java.util.function.Consumer;

/** The members as programs and people know them. On the loop only. */
public final class Roster {
    private final Member member;

    public Roster(Member member) {
        this.member = member;
    }

    public ClusterMember self() {
        return describe(member.discovery().self());
    }

    /** The others that are alive. */
    public List<ClusterMember> others() {
        return member.discovery().alive().stream().map(this::describe).toList();
    }

    ClusterMember describe(NetworkMember known) {
        return new ClusterMember(
                known.pkiId(),
                member.names().of(known.pkiId()),
                known.preferredEndpoint(),
                ClusterMember.properties(known.metadata()));
    }

    /** Tells a program of changes. */
    record Changes(Roster roster, Consumer<MemberChange> told) implements MembershipListener {
        @Override
        public void joined(NetworkMember member) {
            tell(MemberChange.Kind.JOINED, member);
        }

        @Override
        public void left(NetworkMember member) {
            tell(MemberChange.Kind.LEFT, member);
        }

        @Override
        public void updated(NetworkMember member) {
            tell(MemberChange.Kind.UPDATED, member);
        }

        private void tell(MemberChange.Kind kind, NetworkMember member) {
            told.accept(new MemberChange(kind, roster.describe(member)));
        }
    }
}
