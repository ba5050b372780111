package dev.grapevine.peer;

import com.google.protobuf.ByteString;
import dev.grapevine.cluster.admin.AdminGate;
import dev.grapevine.cluster.admin.MemberAdmin;
import dev.grapevine.comm.grpc.Admission;
import dev.grapevine.node.NodeOptions;
import dev.grapevine.node.server.ClientCertificates;
import dev.grapevine.node.server.GossipServer;
import dev.grapevine.services.AccessControl;
import dev.grapevine.services.AccessControl.LocalRole;
import dev.grapevine.services.admin.AdminService;
import dev.grapevine.services.admin.SnapshotService;
import dev.grapevine.services.deliver.BlockEventService;
import dev.grapevine.services.deliver.DeliverService;
import dev.grapevine.services.discovery.DiscoveryService;
import dev.grapevine.services.endorser.ApplicationChaincodes;
import dev.grapevine.services.endorser.EndorserService;
import dev.grapevine.services.gateway.GatewayService;
import dev.grapevine.services.plan.EndorsementPlans;
import io.grpc.ServerServiceDefinition;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/** The services of a peer for its clients. */
final class PeerServices {
    private PeerServices() {}

    /** @param tlsCertificateHash of the certificate that the peer's server presents */
    static List<ServerServiceDefinition> of(
            PeerOptions options,
            Executor executor,
            NodeChannels channels,
            ApplicationChaincodes chaincodes,
            AccessControl access,
            VisiblePeers peers,
            EndorsementPlans plans,
            GatewayService gateway,
            MemberAdmin.Uses uses,
            ByteString tlsCertificateHash) {
        List<ServerServiceDefinition> services = new ArrayList<>();
        DeliverService.Limits limits = new DeliverService.Limits(
                Clock.systemUTC(),
                options.services().authenticationTimeWindow(),
                options.node().tls().filter(NodeOptions.Tls::clientAuthRequired).isPresent());
        services.add(GossipServer.forClients(
                new EndorserService(channels, access, options.node().identity(), chaincodes),
                Admission.limit(options.services().endorserConcurrency())));
        services.add(GossipServer.forClients(
                new BlockEventService(
                        channels.open()::chain,
                        channels.open()::filteredChain,
                        limits,
                        executor,
                        ClientCertificates::current),
                Admission.limit(options.services().deliverConcurrency())));
        services.add(GossipServer.forClients(new SnapshotService(channels, access)));
        services.add(GossipServer.forClients(new AdminService(
                channels,
                access,
                peers,
                uses,
                new AdminGate.Binding(limits.boundToTls(), tlsCertificateHash),
                limits.clock(),
                ClientCertificates::current)));
        if (options.services().discoveryEnabled()
                && options.services().gateway().enabled()) {
            services.add(GossipServer.forClients(
                    gateway, Admission.limit(options.services().gateway().concurrency())));
        }
        if (options.services().discoveryEnabled()) {
            services.add(GossipServer.forClients(new DiscoveryService(
                    channels,
                    access,
                    peers,
                    plans,
                    options.services().orgMembersAllowedAccess() ? LocalRole.MEMBER : LocalRole.ADMIN,
                    limits.boundToTls(),
                    ClientCertificates::current)));
        }
        return services;
    }
}
