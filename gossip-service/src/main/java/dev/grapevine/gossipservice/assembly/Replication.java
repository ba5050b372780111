package dev.grapevine.gossipservice.assembly;

import com.google.common.util.concurrent.MoreExecutors;
import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.comm.grpc.GrpcTransport;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.gossipservice.health.AnchorWatch;
import dev.grapevine.gossipservice.health.CatchUpWatch;
import dev.grapevine.gossipservice.health.ChannelCertificates;
import dev.grapevine.gossipservice.health.ExternalEndpointWatch;
import dev.grapevine.gossipservice.health.HealthWatch;
import dev.grapevine.gossipservice.health.MemberFindings;
import dev.grapevine.gossipservice.health.ReplicationFindings;
import dev.grapevine.gossipservice.orderer.GrpcOrdererStreams;
import dev.grapevine.gossipservice.orderer.OrdererTls;
import dev.grapevine.gossipservice.replication.ChannelExtension;
import dev.grapevine.gossipservice.replication.ChannelSettings;
import dev.grapevine.gossipservice.replication.JoinedChannel;
import dev.grapevine.gossipservice.replication.PeerNode;
import dev.grapevine.gossipservice.replication.PeerPorts;
import dev.grapevine.gossipservice.trust.ConfiguredTrust;
import dev.grapevine.node.LoopCalls;
import dev.grapevine.node.MemberPorts;
import dev.grapevine.node.NodeOptions;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.NodeRuntime;
import dev.grapevine.node.config.MemberSettings;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.health.ChannelFault;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import dev.grapevine.state.Ledger;
import dev.grapevine.state.deliver.DeliverConfig;
import dev.grapevine.state.deliver.DeliverContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Connects a {@link PeerNode} to the network, joins it to channels over any {@link Ledger}, and watches their health. */
public final class Replication {
    private final ConfiguredTrust trust;
    private final ByteString identity;
    private final GrpcTransport transport;
    private final Scheduler loop;
    private final LoopCalls calls;
    private final Executor control;
    private final PeerNode node;
    private final HealthWatch health;
    private final CatchUpWatch catchUp;
    private final AnchorWatch anchors;
    private final ExternalEndpointWatch external;
    private final DeliverContext peerStreams;
    private final List<ByteString> localTlsRoots;

    /** On the loop only. */
    private final Map<ChannelId, Watched> channels = new TreeMap<>();

    /**
     * Builds the parts that own the ledgers.
     *
     * @param <P> these parts
     */
    @FunctionalInterface
    public interface Assembly<P extends ChannelParts> {
        /**
         * Builds them during the start.
         *
         * @param replication creates the gossip service, which may write to the node's directory; call it once
         */
        P build(NodeRuntime<P> runtime, Supplier<Replication> replication) throws IOException;
    }

    private Replication(
            NodeOptions options,
            SettingValues settings,
            ConfiguredTrust trust,
            NodeResources resources,
            NodeRuntime<?> runtime,
            GrpcTransport transport) {
        this.trust = trust;
        this.identity = options.identity().serialized();
        this.transport = transport;
        this.loop = runtime.loop();
        this.calls = runtime.calls();
        this.control = resources.control();
        Optional<NodeOptions.Tls> tls = options.tls();
        MemberPorts member = runtime.ports(transport);
        GrpcOrdererStreams orderers =
                new GrpcOrdererStreams(loop, resources.netty(), ordererTls(tls), new DeliverConfig(settings));
        PeerPorts ports = new PeerPorts(
                member,
                trust,
                orderers,
                roots -> tls.ifPresent(secured -> transport.updateTrust(secured.trust(roots))),
                tls.filter(NodeOptions.Tls::clientAuthRequired)
                        .map(secured -> secured.client().hash())
                        .orElse(ByteString.EMPTY));
        this.node = new PeerNode(ports, settings);
        this.health = new HealthWatch(
                loop, node, id -> Optional.ofNullable(channels.get(id)).map(watched -> watched.faults));
        this.catchUp = new CatchUpWatch(node);
        this.anchors = new AnchorWatch(
                node, loop, tls.map(secured -> secured.server().chain().get(0)));
        this.external = new ExternalEndpointWatch(settings.get(MembershipKeys.EXTERNAL_ENDPOINT), control);
        // A peer may require a client certificate although this member does not.
        Optional<TlsCredentials> client = tls.map(NodeOptions.Tls::client);
        this.peerStreams = node.deliverContext()
                .withStreams(
                        orderers.ofPeers(new OrdererTls(tls.isPresent(), client.map(TlsCredentials::keyManager))),
                        client.map(TlsCredentials::hash).orElse(ByteString.EMPTY));
        this.localTlsRoots = tls.map(NodeOptions.Tls::roots).orElse(List.of());
    }

    /** Returns a node that does nothing until it is started. */
    public static <P extends ChannelParts> NodeRuntime<P> runtime(
            NodeOptions options, SettingValues settings, NodeResources resources, Meters meters, Assembly<P> assembly) {
        ConfiguredTrust trust = new ConfiguredTrust(options.msp(), options.provider());
        return new NodeRuntime<>(
                options, MemberSettings.of(settings), trust.crypto(), resources, meters, (runtime, transport) -> {
                    Supplier<Replication> onLoop =
                            () -> new Replication(options, settings, trust, resources, runtime, transport);
                    return assembly.build(runtime, () -> runtime.calls().await(onLoop));
                });
    }

    private static OrdererTls ordererTls(Optional<NodeOptions.Tls> tls) {
        return tls.map(secured -> secured.clientAuthRequired()
                        ? OrdererTls.mutual(secured.client().keyManager())
                        : OrdererTls.oneWay())
                .orElseGet(OrdererTls::disabled);
    }

    public PeerNode node() {
        return node;
    }

    public ConfiguredTrust trust() {
        return trust;
    }

    public GrpcTransport transport() {
        return transport;
    }

    /** Returns the context for Deliver streams from other peers. */
    public DeliverContext peerStreams() {
        return peerStreams;
    }

    /** Returns the local TLS CAs, and those that a channel names for this member's organisation. */
    public List<ByteString> ownTlsRoots(ChannelId channel) {
        List<ByteString> roots = new ArrayList<>(localTlsRoots);
        trust.config(channel).map(ChannelConfig::application).stream()
                .flatMap(application -> application.organisations().values().stream())
                .filter(organisation -> organisation.msp().id().equals(node.organisation()))
                .forEach(organisation -> roots.addAll(organisation.msp().tlsAuthorityPems()));
        return roots;
    }

    /**
     * Begins to replicate a channel. It waits for the loop.
     *
     * @param opened the configuration that {@link #trust} has put in force
     * @param subscriber runs on the loop before the channel takes a block
     */
    public void join(
            ChannelSettings opened,
            Ledger ledger,
            ChannelExtension.Factory extension,
            ChannelFault.Sink faults,
            Consumer<JoinedChannel> subscriber) {
        Watched watched = new Watched(opened.channel(), faults);
        watched.reviewConfiguration();
        Executor inOrder = MoreExecutors.newSequentialExecutor(control);
        calls.await(() -> {
            JoinedChannel joined = node.join(opened, ledger, extension);
            joined.configurations().add(applied -> inOrder.execute(watched::reviewConfiguration));
            channels.put(joined.id(), watched);
            subscriber.accept(joined);
        });
    }

    /** Leaves a channel, and stops trusting its members. It waits for the loop. */
    public void leave(ChannelId channel) {
        calls.await(() -> {
            channels.remove(channel);
            node.leave(channel);
            trust.close(channel);
            node.revalidateIdentities();
        });
    }

    /** Watches the channels until the loop ends. On the loop. */
    public void watch() {
        health.start();
        external.look();
        loop.every(ExternalEndpointWatch.INTERVAL, external::look);
        loop.every(CatchUpWatch.INTERVAL, catchUp::look);
    }

    /** Reports each channel's faults to its sink, and returns the other findings. On the loop. */
    public List<HealthFinding> findings() {
        health.report();
        List<HealthFinding> findings = new ArrayList<>();
        for (JoinedChannel channel : node.channels()) {
            findings.addAll(channel.extension().findings());
            findings.addAll(ReplicationFindings.of(channel));
            catchUp.finding(channel).ifPresent(findings::add);
        }
        findings.addAll(MemberFindings.of(node));
        findings.addAll(anchors.findings());
        external.finding().ifPresent(findings::add);
        channels.values()
                .forEach(watched ->
                        watched.certificates.ifPresent(all -> findings.addAll(all.findings(loop.wallTime()))));
        node.rejoin()
                .waitsFor()
                .ifPresent(what -> findings.add(Problem.STARTING.of("peer", "is starting: it waits for " + what)));
        return findings;
    }

    private final class Watched {
        final ChannelId channel;
        final ChannelFault.Sink faults;
        volatile Optional<ChannelCertificates> certificates = Optional.empty();

        Watched(ChannelId channel, ChannelFault.Sink faults) {
            this.channel = channel;
            this.faults = faults;
        }

        /** It checks signatures, so it does not run on the loop. */
        void reviewConfiguration() {
            faults.set(ChannelFault.EXCLUDED, trust.exclusion(channel, identity).map(Rejection::toString));
            certificates = trust.config(channel).map(ChannelCertificates::new);
        }
    }
}
