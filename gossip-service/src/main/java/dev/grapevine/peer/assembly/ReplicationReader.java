package dev.grapevine.peer.assembly;

import dev.grapevine.channel.GossipConfig;
import dev.grapevine.election.ElectionConfig;
import dev.grapevine.node.MemberSettings;
import dev.grapevine.node.config.MemberReader;
import dev.grapevine.node.config.Settings;
import dev.grapevine.peer.replication.PeerSettings;
import dev.grapevine.privdata.PrivateDataConfig;
import dev.grapevine.state.StateConfig;
import dev.grapevine.state.deliver.DeliverConfig;

/** Applies a reading to the settings of gossip and replication. */
public record ReplicationReader(Settings settings) {
    /** Completes a member's settings, which the same reading has produced. */
    public PeerSettings protocol(MemberSettings member) {
        PeerSettings defaults = new PeerSettings(
                member.comm(),
                member.discovery(),
                GossipConfig.defaults(),
                ElectionConfig.defaults(),
                StateConfig.defaults(),
                DeliverConfig.defaults(),
                member.writers(),
                PrivateDataConfig.defaults());
        return over(defaults, member);
    }

    public PeerSettings over(PeerSettings current) {
        return over(current, new MemberReader(settings).over(current.member()));
    }

    private PeerSettings over(PeerSettings current, MemberSettings member) {
        return new PeerSettings(
                member.comm(),
                member.discovery(),
                new GossipConfig(settings.over(current.gossip().values()), member.push(), member.pull()),
                settings.checked(
                        () -> new ElectionConfig(
                                settings.over(current.election().values())),
                        current::election),
                new StateConfig(settings.over(current.state().values())),
                settings.checked(() -> new DeliveryReader(settings).over(current.deliver()), current::deliver),
                member.writers(),
                new PrivateDataConfig(settings.over(current.privateData().values())));
    }
}
