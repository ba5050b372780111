package dev.grapevine.services.gateway;

import dev.grapevine.discovery.MembershipListener;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.services.gateway.failover.Connections;
import dev.grapevine.services.gateway.failover.NodeConnection;
import java.util.function.Consumer;

/** Applies what gossip learns about peers to the gateway. It is called on the event loop, and touches connections only on their executor. */
record PeerEvents(Connections connections, EndorserDirectory directory, OutageWait outages)
        implements MembershipListener {
    @Override
    public void joined(NetworkMember member) {
        outages.peerJoined(member.preferredEndpoint());
        connections.failures().forget(member.preferredEndpoint());
        changed(member, NodeConnection::releaseIfIdle);
    }

    @Override
    public void restarted(NetworkMember member) {
        joined(member);
    }

    @Override
    public void updated(NetworkMember member) {
        directory.invalidate();
    }

    @Override
    public void linkBroke(NetworkMember member) {
        outages.peerLost(member.pkiId());
        changed(member, NodeConnection::releaseIfIdle);
    }

    @Override
    public void left(NetworkMember member) {
        outages.peerDrained(member.pkiId(), member.preferredEndpoint());
        failed(member);
    }

    /** Waiting calls continue, because a peer that leaves gracefully still finishes them. */
    @Override
    public void failed(NetworkMember member) {
        linkBroke(member);
        changed(member, NodeConnection::stallAll);
    }

    private void changed(NetworkMember member, Consumer<NodeConnection> action) {
        directory.invalidate();
        connections
                .at(member.preferredEndpoint())
                .forEach(connection -> connections.executor().execute(() -> action.accept(connection)));
    }
}
