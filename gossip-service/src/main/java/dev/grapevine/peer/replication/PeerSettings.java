package dev.grapevine.peer.replication;

import dev.grapevine.channel.GossipConfig;
import dev.grapevine.comm.CommConfig;
import dev.grapevine.data.WriteRules;
import dev.grapevine.discovery.DiscoveryConfig;
import dev.grapevine.election.ElectionConfig;
import dev.grapevine.node.MemberSettings;
import dev.grapevine.privdata.PrivateDataConfig;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import dev.grapevine.state.StateConfig;
import dev.grapevine.state.deliver.DeliverConfig;

/**
 * The settings of gossip and replication, which {@code PeerOptions.withSettings} changes. {@code PeerOptions.with} can
 * also set each of them by the name of its key.
 *
 * @param comm the connections between peers
 * @param discovery membership and failure detection
 * @param gossip gossip in channels
 * @param election leader election
 * @param state state transfer between peers
 * @param deliver the client of the ordering service
 * @param writers the write policies of shared data
 * @param privateData the storage and reconciliation of private data
 */
@PublicApi
public record PeerSettings(
        CommConfig comm,
        DiscoveryConfig discovery,
        GossipConfig gossip,
        ElectionConfig election,
        StateConfig state,
        DeliverConfig deliver,
        WriteRules writers,
        PrivateDataConfig privateData) {

    @Internal
    public PeerSettings {}

    /**
     * Returns the defaults, with leader election and periodic state transfer switched on.
     *
     * @param endpoint the {@code host:port} at which the peer's own organisation reaches it
     */
    public static PeerSettings replicating(String endpoint) {
        return new PeerSettings(
                CommConfig.defaults(),
                DiscoveryConfig.defaults(endpoint),
                GossipConfig.defaults(),
                ElectionConfig.defaults().electing(),
                StateConfig.defaults().withEnabled(true),
                DeliverConfig.defaults(),
                WriteRules.NONE,
                PrivateDataConfig.defaults());
    }

    /** Returns the settings that a member without channels also has. */
    public MemberSettings member() {
        return new MemberSettings(comm, discovery, gossip.push(), gossip.pull(), writers);
    }

    /** Returns a copy with Grapevine's extensions on or off. Without them the peer gossips like a Go peer. */
    public PeerSettings withExtensions(boolean spoken) {
        return withComm(comm.withExtensions(spoken)).withDiscovery(discovery.withExtensions(spoken));
    }

    /** Returns a copy with other settings for membership. */
    public PeerSettings withDiscovery(DiscoveryConfig changed) {
        return new PeerSettings(comm, changed, gossip, election, state, deliver, writers, privateData);
    }

    /** Returns a copy with other settings for gossip in channels. */
    public PeerSettings withGossip(GossipConfig changed) {
        return new PeerSettings(comm, discovery, changed, election, state, deliver, writers, privateData);
    }

    /** Returns a copy with other settings for leader election. */
    public PeerSettings withElection(ElectionConfig changed) {
        return new PeerSettings(comm, discovery, gossip, changed, state, deliver, writers, privateData);
    }

    /** Returns a copy with other settings for state transfer. */
    public PeerSettings withState(StateConfig changed) {
        return new PeerSettings(comm, discovery, gossip, election, changed, deliver, writers, privateData);
    }

    /** Returns a copy with other settings for the client of the ordering service. */
    public PeerSettings withDeliver(DeliverConfig changed) {
        return new PeerSettings(comm, discovery, gossip, election, state, changed, writers, privateData);
    }

    /** Returns a copy with other settings for connections. */
    public PeerSettings withComm(CommConfig changed) {
        return new PeerSettings(changed, discovery, gossip, election, state, deliver, writers, privateData);
    }

    /** Returns a copy with other settings for private data. */
    public PeerSettings withPrivateData(PrivateDataConfig changed) {
        return new PeerSettings(comm, discovery, gossip, election, state, deliver, writers, changed);
    }
}
