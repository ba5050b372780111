package dev.grapevine.peer;

import dev.grapevine.node.NodeOptions;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.NodeRuntime;
import dev.grapevine.peer.replication.JoinedChannel;
import dev.grapevine.peer.replication.PeerNode;
import dev.grapevine.services.AccessControl;
import dev.grapevine.services.endorser.ApplicationChaincodes;
import dev.grapevine.services.endorser.EndorserService;
import dev.grapevine.services.gateway.Connections;
import dev.grapevine.services.gateway.GatewayPorts;
import dev.grapevine.services.gateway.GatewayService;
import dev.grapevine.services.gateway.GatewayTimeouts;
import dev.grapevine.services.plan.EndorsementPlans;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;

/** Builds the gateway of a peer out of its parts. */
final class PeerGateway {
    private PeerGateway() {}

    static GatewayService of(
            PeerOptions options,
            NodeResources resources,
            NodeRuntime<PeerParts> runtime,
            PeerNode node,
            NodeChannels channels,
            ApplicationChaincodes chaincodes,
            AccessControl access,
            EndorsementPlans plans) {
        Optional<NodeOptions.Tls> tls = options.node().tls();
        Optional<KeyManager> own = tls.map(secured -> secured.client().keyManager());
        Connections connections = new Connections(
                resources.network(),
                resources.services(),
                new Connections.Tls(tls.isPresent(), own),
                options.services().gateway().dialTimeout());
        runtime.atEnd(connections::close);
        GatewayPorts.Peers peers = channel -> runtime.calls()
                .call(() -> node.channel(channel).map(JoinedChannel::peers).orElse(List.of()));
        return new GatewayService(
                new GatewayPorts(
                        channels.open()::gatewayChannel,
                        peers,
                        plans::plan,
                        connections,
                        new EndorserService(channels, access, options.node().identity(), chaincodes),
                        options.node().identity().mspId(),
                        options.settings().discovery().endpoint(),
                        resources.services(),
                        Clock.systemUTC()),
                new GatewayTimeouts(
                        options.services().gateway().endorsementTimeout(),
                        options.services().gateway().broadcastTimeout()),
                options.settings().deliver().addressOverrides());
    }
}
