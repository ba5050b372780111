package dev.grapevine.peer;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.ChaincodeKeys;
import dev.grapevine.base.settings.ConnectionKeys;
import dev.grapevine.base.settings.DeliveryKeys;
import dev.grapevine.base.settings.LedgerKeys;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.settings.PrivateDataKeys;
import dev.grapevine.base.settings.ServiceKeys;
import dev.grapevine.chaincode.conversation.Invocation;
import dev.grapevine.chaincode.definition.ChaincodeCollections.OwnCollection;
import dev.grapevine.chaincode.endorse.EndorserMetrics;
import dev.grapevine.chaincode.hosting.ApplicationChaincodes;
import dev.grapevine.chaincode.hosting.ChaincodeHost;
import dev.grapevine.chaincode.hosting.HostedChaincodes;
import dev.grapevine.cluster.MemberAdmin;
import dev.grapevine.cluster.Roster;
import dev.grapevine.cluster.admin.AdminGate;
import dev.grapevine.comm.grpc.ConnectionPolicy;
import dev.grapevine.comm.grpc.admission.Admission;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.gossipservice.replication.PeerNode;
import dev.grapevine.node.NodeOptions;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.NodeRuntime;
import dev.grapevine.node.server.ClientCertificates;
import dev.grapevine.node.server.GossipServer;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.admin.PeerList;
import dev.grapevine.proto.admin.PeerQuery;
import dev.grapevine.replication.page.PeerLists;
import dev.grapevine.services.AccessControl.LocalRole;
import dev.grapevine.services.ChannelAccess;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import dev.grapevine.services.VisiblePeers;
import dev.grapevine.services.admin.AdminService;
import dev.grapevine.services.admin.PeerAdmin;
import dev.grapevine.services.admin.SnapshotService;
import dev.grapevine.services.deliver.BlockEventService;
import dev.grapevine.services.deliver.DeliverService;
import dev.grapevine.services.deliver.PrivateDataResponses;
import dev.grapevine.services.discovery.DiscoveryService;
import dev.grapevine.services.endorser.EndorserService;
import dev.grapevine.services.endorser.EndorserSettings;
import dev.grapevine.services.endorser.ProposedChaincode;
import dev.grapevine.services.gateway.GatewayPorts;
import dev.grapevine.services.gateway.GatewayService;
import dev.grapevine.services.gateway.GatewayTimeouts;
import dev.grapevine.services.gateway.RefusalCodes;
import dev.grapevine.services.gateway.failover.Connections;
import dev.grapevine.services.gateway.ordering.RelayProtocol;
import dev.grapevine.state.deliver.DeliverConfig;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Puts together the services of a peer for its clients.
 *
 * @param administration joins and leaves channels, and has the open ones
 */
record PeerServices(
        PeerOptions options,
        NodeResources resources,
        NodeRuntime<PeerParts> runtime,
        PeerNode node,
        NodeChannels administration,
        ChannelAccess access,
        Meters meters,
        EndorserMetrics metrics) {

    /** A listener waits for a first pull of private data, even if the threshold is 0. */
    private static final Duration FIRST_PULL = Duration.ofSeconds(2);

    /** The chaincodes of applications. They are closed with the peer. */
    HostedChaincodes chaincodes() throws IOException {
        SigningIdentity self = options.nodeOptions().identity();
        ChaincodeHost host = new ChaincodeHost(
                self,
                options.nodeOptions().storage(),
                options.nodeOptions().tls().isPresent(),
                options.launch(),
                new Invocation.Limits(
                        options.get(LedgerKeys.TOTAL_QUERY_LIMIT),
                        new OwnCollection(
                                self.mspId().name(),
                                options.get(PrivateDataKeys.REQUIRED_PEER_COUNT),
                                options.get(PrivateDataKeys.MAX_PEER_COUNT)),
                        options.get(LedgerKeys.MAX_RW_SET_SIZE)),
                new ChaincodeHost.Timeouts(
                        options.get(ChaincodeKeys.EXECUTE_TIMEOUT), options.get(ChaincodeKeys.STARTUP_TIMEOUT)),
                new ChaincodeHost.Threads(
                        runtime.loop(), resources.services(), resources.control(), resources.chaincodeNetty()),
                meters,
                metrics,
                new EndorsedPrivateData(node, runtime.loop())::secure,
                (channel, here) -> runtime.loop()
                        .execute(() -> node.channel(channel).ifPresent(joined -> joined.updateChaincodes(here))));
        HostedChaincodes chaincodes = new HostedChaincodes(host, administration.open(), access);
        runtime.atEnd(chaincodes::close);
        administration.whenOpened(channel -> {
            Runnable unused = channel.ledger().onValidated(block -> chaincodes.validated(channel.id(), block));
            chaincodes.review();
        });
        return chaincodes;
    }

    /** @param tlsCertificateHash of the certificate that the peer's server presents */
    List<ServerServiceDefinition> all(
            ApplicationChaincodes chaincodes, PeerAdmin admin, ByteString tlsCertificateHash, Runnable onFirstClient) {
        ServedChannels channels = administration.open();
        VisiblePeers peers = new GossipedPeers(node, runtime.calls(), resources.services());
        boolean boundToTls = options.nodeOptions()
                .tls()
                .filter(NodeOptions.Tls::clientAuthRequired)
                .isPresent();

        List<ServerServiceDefinition> services = new ArrayList<>();
        services.add(ServerInterceptors.intercept(
                GossipServer.forClients(
                        endorser(chaincodes, options.get(ServiceKeys.CONCURRENCY_ENDORSER_SERVICE)),
                        Admission.limit(options.get(ServiceKeys.CONCURRENCY_ENDORSER_SERVICE), ProposedChaincode::of)),
                new RefusalCodes()));
        services.add(GossipServer.forClients(
                blockEvents(boundToTls), Admission.limit(options.get(ServiceKeys.CONCURRENCY_DELIVER_SERVICE))));
        services.add(GossipServer.forClients(new SnapshotService(channels, admin, access)));
        services.add(GossipServer.forClients(new AdminService(
                channels,
                admin,
                access,
                peers,
                runtime::findings,
                this::listPeers,
                () -> runtime.onControl(() -> runtime.parts().dropRevocations.get()),
                MemberAdmin.Uses.of(runtime, new Roster(node)),
                new AdminGate.Binding(boundToTls, tlsCertificateHash),
                access.clock(),
                ClientCertificates::current)));
        if (options.get(ServiceKeys.DISCOVERY_ENABLED) && options.get(ServiceKeys.GATEWAY_ENABLED)) {
            services.add(GossipServer.forClients(
                    gateway(peers, endorser(chaincodes, options.get(ServiceKeys.CONCURRENCY_GATEWAY_SERVICE))),
                    Admission.limit(options.get(ServiceKeys.CONCURRENCY_GATEWAY_SERVICE), ProposedChaincode::of),
                    new FirstClient(onFirstClient),
                    new RelayProtocol()));
        }
        if (options.get(ServiceKeys.DISCOVERY_ENABLED)) {
            LocalRole role =
                    options.get(ServiceKeys.DISCOVERY_ORG_MEMBERS_ALLOWED_ACCESS) ? LocalRole.MEMBER : LocalRole.ADMIN;
            services.add(GossipServer.forClients(
                    new DiscoveryService(channels, access, peers, role, boundToTls, ClientCertificates::current)));
        }
        return services;
    }

    private CompletableFuture<PeerList> listPeers(PeerQuery query) {
        return runtime.calls()
                .<PeerList>begin(result -> PeerLists.ask(node, runtime.loop(), query, result::complete))
                .orTimeout(30, TimeUnit.SECONDS)
                .thenApplyAsync(list -> list, resources.services());
    }

    private EndorserService endorser(ApplicationChaincodes chaincodes, int concurrency) {
        boolean checksTime =
                options.get(ServiceKeys.AUTH_FILTERS).stream().anyMatch(filter -> filter.contains("TimeWindowCheck"));
        Optional<Duration> window =
                checksTime ? Optional.of(options.get(ServiceKeys.AUTHENTICATION_TIMEWINDOW)) : Optional.empty();
        return new EndorserService(
                administration.open(),
                administration,
                access,
                options.nodeOptions().identity(),
                chaincodes,
                new EndorserSettings(concurrency, window, metrics));
    }

    private BlockEventService blockEvents(boolean boundToTls) {
        ServedChannels channels = administration.open();
        return new BlockEventService(
                name -> channels.find(name).map(channel -> channel.forReadersOf(ServedChannel.BLOCK_EVENTS)),
                name -> channels.find(name).map(channel -> channel.forReadersOf("event/FilteredBlock")),
                Optional.of(options.settings())
                        .filter(config -> config.get(PrivateDataKeys.ENABLED))
                        .map(config -> new PrivateDataResponses(
                                access.clock(),
                                Collections.max(List.of(config.get(PrivateDataKeys.PULL_RETRY_THRESHOLD), FIRST_PULL)),
                                config.get(PrivateDataKeys.DELIVER_IMPLICIT_COLLECTIONS_TO_ALL_READERS))),
                new DeliverService.Limits(
                        access.clock(), options.get(ServiceKeys.AUTHENTICATION_TIMEWINDOW), boundToTls),
                resources.services(),
                ClientCertificates::current,
                meters);
    }

    private GatewayService gateway(VisiblePeers peers, EndorserService endorser) {
        Optional<NodeOptions.Tls> tls = options.nodeOptions().tls();
        Connections connections = new Connections(
                resources.netty(),
                resources.services(),
                new Connections.Tls(
                        tls.isPresent(), tls.map(secured -> secured.client().keyManager())),
                connectionPolicy(),
                options.get(ConnectionKeys.MAX_RECV_MSG_SIZE));
        runtime.atEnd(connections::close);
        connections.onUnconnected(
                address -> runtime.loop().execute(() -> node.discovery().needRoute(address)));
        GatewayService gateway = new GatewayService(
                new GatewayPorts(
                        administration.open(),
                        peers,
                        GatewayPorts.Planner.BY_POLICIES,
                        connections,
                        endorser,
                        options.get(MembershipKeys.ENDPOINT),
                        resources.services(),
                        access.clock()),
                new GatewayTimeouts(
                        options.get(ServiceKeys.GATEWAY_ENDORSEMENT_TIMEOUT),
                        options.get(ServiceKeys.GATEWAY_BROADCAST_TIMEOUT)),
                new DeliverConfig(options.settings()).addressOverrides(),
                new OrderedNotices(
                        runtime.loop(),
                        ordered -> node.channel(ordered.channel())
                                .ifPresent(
                                        joined -> joined.transactionOrdered(ordered.height(), ordered.roundTrip()))));
        runtime.loop().execute(() -> node.membership().addListener(gateway.membership()));
        return gateway;
    }

    /**
     * The gateway calls both peers and orderers, so it pings no more often than either is configured to be pinged. It waits a second longer,
     * because the default equals a Go server's minimum, and that server never forgets an early ping on an idle connection.
     */
    private ConnectionPolicy connectionPolicy() {
        return new ConnectionPolicy(
                options.get(ServiceKeys.GATEWAY_DIAL_TIMEOUT),
                Collections.max(List.of(
                                options.get(ConnectionKeys.KEEPALIVE_CLIENT_INTERVAL),
                                options.get(DeliveryKeys.KEEPALIVE_INTERVAL)))
                        .plusSeconds(1),
                options.get(ConnectionKeys.KEEPALIVE_CLIENT_TIMEOUT));
    }
}
