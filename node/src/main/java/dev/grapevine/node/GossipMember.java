package dev.grapevine.node;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.crypto.NetworkTrust;
import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.data.Scope;
import dev.grapevine.discovery.DiscoveryConfig;
import dev.grapevine.discovery.MembershipListener;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.node.config.MemberSettings;
import dev.grapevine.node.data.SharedData;
import dev.grapevine.node.health.OwnCertificate;
import dev.grapevine.node.health.WatchedCertificate;
import dev.grapevine.node.operations.FailedCheck;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import dev.grapevine.proto.health.HealthFinding;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.gossip.GossipMessage;

/**
 * An embedded member of a gossip network. It discovers the other members and exchanges messages with them, without a
 * channel or a ledger. The subclass {@code GossipPeer} adds those.
 *
 * <p>Any thread may call these methods, including a listener. Slow operations return a future, and only {@link #close}
 * blocks. Each listener receives its events in order on its executor, until its {@link Subscription} is closed. Calls
 * fail before {@link #start} has completed, and after {@link #stop}.
 * Listeners, predicates and the dependent actions of futures never run on the event loop, so they may wait for other calls.
 *
 * <p>This class sends the messages of Fabric's gossip protocol. {@link dev.grapevine.cluster.Cluster} sends an
 * application's own messages.
 */
@PublicApi
public class GossipMember implements AutoCloseable {
    private final NodeRuntime<?> runtime;
    private final Subscriptions<?> subscriptions;

    protected GossipMember(NodeRuntime<?> runtime) {
        this.runtime = runtime;
        this.subscriptions = new Subscriptions<>(runtime);
    }

    /**
     * Creates a member that is idle until {@link #start}. It trusts the identities of its own organisation.
     *
     * @param resources the threads that the members of this process share. The caller closes them
     * @param meters receives the metrics; {@link Meters#NONE} discards them
     */
    @Internal
    public static GossipMember create(
            NodeOptions options, MemberSettings settings, NodeResources resources, Meters meters) {
        return new GossipMember(new NodeRuntime<>(
                options, settings, new NetworkTrust(options.msp()), resources, meters, (runtime, transport) -> {
                    Member member = runtime.calls().await(() -> new Member(runtime.ports(transport), settings));
                    return () -> member;
                }));
    }

    /**
     * Binds the listening address and begins to discover other members.
     *
     * @return a future that completes when this node is reachable. It fails if the identity has expired, the address is
     *     in use, or the storage cannot be opened
     */
    public final CompletableFuture<Void> start() {
        return runtime.start();
    }

    /**
     * Closes all connections, streams and ledgers. No committed data is lost. It first waits up to five seconds until
     * other members have stored this node's shared data, and logs a warning if they have not.
     */
    public final CompletableFuture<Void> stop() {
        return runtime.stop();
    }

    /**
     * Returns a future that completes when this node has stopped. It fails if the node stopped itself because the
     * process ran out of memory. A new node may then be started once memory is available.
     */
    public final CompletableFuture<Void> ended() {
        return runtime.ended();
    }

    /**
     * Stops the node, and waits until it has stopped.
     *
     * @throws IllegalStateException if it is called on the node's event loop, where it would deadlock
     */
    @Override
    public final void close() {
        if (runtime.loop().inLoop()) {
            throw new IllegalStateException("close() would wait for the thread that calls it; call stop() here");
        }
        stop().join();
    }

    /** Returns the bound port, which the operating system has chosen if the configured port is 0. */
    public final int port() {
        return runtime.port();
    }

    /** Whether this node advertises a host name, or has it in its TLS certificate. */
    final boolean isNamed(String host) {
        DiscoveryConfig advertised = runtime.settings().discovery();
        return Stream.of(advertised.get(MembershipKeys.ENDPOINT), advertised.get(MembershipKeys.EXTERNAL_ENDPOINT))
                        .flatMap(address -> Endpoint.parse(address).accepted().stream())
                        .anyMatch(endpoint -> endpoint.host().equalsIgnoreCase(host))
                || runtime.options()
                        .tls()
                        .filter(tls ->
                                ClientChannels.isFor(host, tls.server().chain().get(0)))
                        .isPresent();
    }

    public final PkiId pkiId() {
        return runtime.options().identity().pkiId();
    }

    /** This node's organisation. */
    public final MspId organisation() {
        return runtime.options().identity().mspId();
    }

    /** Whether an identity is of this node's organisation. */
    public final boolean isInMyOrganisation(ByteString identity) {
        return runtime.crypto().organisationOf(identity).equals(Optional.of(organisation()));
    }

    /** The other members that are alive. */
    public final CompletableFuture<List<NetworkMember>> peers() {
        return runtime.ask(parts -> parts.member().membership().alive());
    }

    /** This node as other members see it. */
    public final CompletableFuture<NetworkMember> self() {
        return runtime.ask(parts -> parts.member().membership().self());
    }

    /** Registers a listener for members that join, leave or change. It first receives the current members. */
    public final Subscription onMembership(Executor executor, MembershipListener listener) {
        return subscriptions.membership(executor, listener);
    }

    /** Sets the metadata that other members see of this node. That fails while {@code peer.gossip.zone} is set, which travels there. */
    public final CompletableFuture<Void> updateMetadata(ByteString metadata) {
        return runtime.begin((parts, done) -> parts.member().updateMetadata(metadata, () -> done.complete(null)));
    }

    /** Declares a member dead until its next alive message arrives. */
    public final CompletableFuture<Void> suspect(PkiId peer) {
        return change(member -> member.discovery().suspect(peer));
    }

    /** Validates the identities of all members again, for example after a change of the local MSP. */
    public final CompletableFuture<Void> revalidateIdentities() {
        return change(Member::revalidateIdentities);
    }

    /** The identities this node holds, its own included. */
    public final CompletableFuture<List<ValidIdentity>> identities() {
        return runtime.ask(parts -> parts.member().identities().all());
    }

    /**
     * Returns the shared data of a scope.
     *
     * @param scope {@link Scope#EVERYBODY}, this member's organisation, one of its channels, or a group that it has
     *     joined
     * @throws IllegalArgumentException if this member does not belong to the scope
     */
    public final SharedData data(Scope scope) {
        return new SharedData(runtime, subscriptions, scope);
    }

    /**
     * Joins a group, such as a data centre, and returns its shared data.
     *
     * @param members selects the group's members by their metadata, and must be the same on all of them
     */
    public final CompletableFuture<SharedData> joinGroup(String name, Predicate<NetworkMember> members) {
        Scope group = Scope.group(name);
        return runtime.establish((parts, done) -> parts.member()
                        .data()
                        .joinGroup(group, new MemberFilter<>(runtime.loop(), known -> known, members)::select, done))
                .thenApply(joined -> data(group));
    }

    /** Sends an unsigned message to some members, with best effort. */
    public final void send(GossipMessage message, Collection<RemotePeer> peers) {
        List<RemotePeer> receivers = List.copyOf(peers);
        SignedGossipMessage unsigned = SignedGossipMessage.unsigned(message);
        runtime.send(parts -> parts.member().comm().send(unsigned, receivers));
    }

    /**
     * Signs a message, and sends it to the live members that its tag allows. If Fabric's protocol does not allow its content with that tag, or no
     * member may get it, the node logs a warning. The node itself sends the messages about membership, state info and leadership.
     *
     * @throws IllegalArgumentException if the message is a block, which must be verified first
     */
    public final void gossip(GossipMessage message) {
        if (message.hasDataMsg()) {
            throw new IllegalArgumentException(
                    "pass blocks to addBlock, which verifies them before they are disseminated");
        }
        runtime.send(parts -> parts.member().signAndPush(message));
    }

    /** Registers a listener for matching messages from authenticated peers. The node still handles them itself. */
    public final Subscription accept(
            Predicate<GossipMessage> fits, Executor executor, Consumer<SignedGossipMessage> receiver) {
        return acceptRaw(
                received -> fits.test(received.message().message()),
                executor,
                received -> receiver.accept(received.message()));
    }

    /**
     * Registers a listener for matching messages from authenticated peers, which also sees the sender and can respond.
     *
     * @param fits selects the messages
     */
    public final Subscription acceptRaw(
            Predicate<ReceivedMessage> fits, Executor executor, Consumer<ReceivedMessage> receiver) {
        return subscriptions.messages(fits, executor, receiver);
    }

    /**
     * Returns everything that is wrong or unfinished on this node, the gravest first. The future never fails, and completes
     * within seconds.
     */
    public final CompletableFuture<List<HealthFinding>> findings() {
        return runtime.findings();
    }

    /** Replaces the findings that the command which runs this node contributes. */
    @Internal
    public final void report(List<HealthFinding> findings) {
        runtime.builder().report(findings);
    }

    /**
     * Returns the critical {@link #findings}, such as expired certificates and channels that have halted, stalled
     * or failed to open. The list is empty on a healthy node. The future never fails, and completes within seconds.
     */
    public final CompletableFuture<List<FailedCheck>> health() {
        return runtime.health();
    }

    /**
     * Returns the reasons why a load balancer should send no calls to this node: the problems of {@link #health}, and
     * that a peer is still rejoining its channels, is rebuilding a state, is far behind, or is being drained.
     * The future never fails, and completes within seconds.
     */
    public final CompletableFuture<List<FailedCheck>> readiness() {
        return probe().thenApply(all -> FailedCheck.among(all, HealthFinding::unready));
    }

    CompletableFuture<List<FailedCheck>> recentHealth() {
        return runtime.recentHealth();
    }

    CompletableFuture<List<HealthFinding>> probe() {
        return runtime.probe();
    }

    /**
     * Returns the problems that only a restart fixes, such as a stuck event loop or a server that accepts no calls. The
     * future never fails, and completes within seconds.
     */
    public final CompletableFuture<List<FailedCheck>> liveness() {
        return runtime.liveness();
    }

    /** Monitors the expiry of an application's certificate with a metric, warnings and a health check. */
    public final void watch(OwnCertificate certificate) {
        watchChain(WatchedCertificate.of(certificate));
    }

    void watchChain(WatchedCertificate certificate) {
        runtime.watch(certificate);
    }

    boolean hasOpenedPort() {
        return runtime.builder().hasOpenedPort();
    }

    private CompletableFuture<Void> change(Consumer<Member> change) {
        return runtime.ask(parts -> {
                    change.accept(parts.member());
                    return true;
                })
                .thenApply(done -> null);
    }
}
