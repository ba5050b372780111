package dev.grapevine.node;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.crypto.NetworkTrust;
import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.data.Scope;
import dev.grapevine.discovery.MembershipListener;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.node.data.SharedData;
import dev.grapevine.node.health.OwnCertificate;
import dev.grapevine.node.operations.FailedCheck;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.hyperledger.fabric.protos.gossip.GossipMessage;

/**
 * A member of a gossip network, for a program to embed: it knows who else is there, and sends and gets messages. It needs no channel and
 * no ledger; a peer that replicates channels is one with more.
 *
 * <p>Methods may be called from any thread, listeners and callbacks included, and never wait: what takes time returns a future.
 * Listeners run on the executor they are registered with, each one's events in order, until their {@link Subscription} is closed.
 * Before {@link #start} has ended and after {@link #stop}, calls fail.
 *
 * <p>Messages here are those of Fabric's gossip protocol; for a program's own see {@link dev.grapevine.cluster.Cluster}.
 */
public class GossipMember implements AutoCloseable {
    private final NodeRuntime<?> runtime;
    private final Subscriptions<?> subscriptions;

    protected GossipMember(NodeRuntime<?> runtime) {
        this.runtime = runtime;
        this.subscriptions = new Subscriptions<>(runtime);
    }

    /**
     * A member that does nothing before {@link #start}. It trusts the identities of its own organisation.
     *
     * @param resources shared with the other members of this process; closed by whoever made them
     * @param meters where it reports its numbers; {@link Meters#NONE} for nowhere
     */
    public static GossipMember create(
            NodeOptions options, MemberSettings settings, NodeResources resources, Meters meters) {
        return new GossipMember(new NodeRuntime<>(
                options, settings, new NetworkTrust(options.msp()), resources, meters, (runtime, transport) -> {
                    Member member = runtime.calls().await(() -> new Member(runtime.ports(transport), settings));
                    return () -> member;
                }));
    }

    /**
     * Binds the address and looks for the others.
     *
     * @return done when this node is reachable; fails if its identity has expired, its address is taken or its storage cannot be
     *     opened
     */
    public final CompletableFuture<Void> start() {
        return runtime.start();
    }

    /** Ends links, streams and ledgers. Nothing that was committed is lost. */
    public final CompletableFuture<Void> stop() {
        return runtime.stop();
    }

    /**
     * Done when this node has stopped. Fails, with what was missing, if it had to stop by itself because the process has no memory left; a
     * new one may be started in its place when there is some again.
     */
    public final CompletableFuture<Void> ended() {
        return runtime.ended();
    }

    /**
     * Stops, and waits for it.
     *
     * @throws IllegalStateException on the node's own thread, from a listener that runs there, where waiting would never end
     */
    @Override
    public final void close() {
        if (runtime.loop().inLoop()) {
            throw new IllegalStateException("close() would wait for the thread that calls it; call stop() here");
        }
        stop().join();
    }

    /** The port it listens on; the real one also if 0 was asked for. */
    public final int port() {
        return runtime.port();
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
        return runtime.ask(parts -> parts.member().discovery().alive());
    }

    /** This node as other members see it. */
    public final CompletableFuture<NetworkMember> self() {
        return runtime.ask(parts -> parts.member().discovery().self());
    }

    /** Tells of members that come, go and change. */
    public final Subscription onMembership(Executor executor, MembershipListener listener) {
        return subscriptions.membership(executor, listener);
    }

    /** Sets the metadata that other members see of this node. */
    public final CompletableFuture<Void> updateMetadata(ByteString metadata) {
        return change(member -> member.discovery().updateMetadata(metadata));
    }

    /** Declares a member dead until it is heard of again. */
    public final CompletableFuture<Void> suspect(PkiId peer) {
        return change(member -> member.discovery().suspect(peer));
    }

    /** Judges the identities of all members again, as after a change of the local MSP. */
    public final CompletableFuture<Void> revalidateIdentities() {
        return change(Member::revalidateIdentities);
    }

    /** The identities this node holds, its own included. */
    public final CompletableFuture<List<ValidIdentity>> identities() {
        return runtime.ask(parts -> parts.member().identities().all());
    }

    /**
     * The data that this member shares with others.
     *
     * @param scope {@link Scope#EVERYBODY}, this member's organisation, one of its channels, or a group it has joined
     * @throws IllegalArgumentException if it does not belong to the scope
     */
    public final SharedData data(Scope scope) {
        return new SharedData(runtime, subscriptions, scope);
    }

    /**
     * Shares data with some members only, such as those of a data centre.
     *
     * @param name of the group
     * @param members who belongs to it, by what they say of themselves; runs on the node's loop. All have to choose the same
     */
    public final CompletableFuture<SharedData> joinGroup(String name, Predicate<NetworkMember> members) {
        Scope group = Scope.group(name);
        return runtime.establish(parts -> parts.member().data().join(group, members))
                .thenApply(joined -> data(group));
    }

    /** Sends an unsigned message to some members, without a promise. */
    public final void send(GossipMessage message, Collection<RemotePeer> peers) {
        List<RemotePeer> receivers = List.copyOf(peers);
        SignedGossipMessage unsigned = SignedGossipMessage.unsigned(message);
        runtime.run(parts -> parts.member().comm().send(unsigned, receivers));
    }

    /**
     * Signs a message and pushes it, as its tag demands; alive, state-info and leadership messages are this node's own.
     *
     * @throws IllegalArgumentException for a block, which nobody may spread unverified
     */
    public final void gossip(GossipMessage message) {
        if (message.hasDataMsg()) {
            throw new IllegalArgumentException(
                    "pass blocks to addBlock, which verifies them before they are disseminated");
        }
        runtime.run(parts -> parts.member().signAndPush(message));
    }

    /** Hands over a copy of every message of an authenticated peer that fits; it may have been handled here by then. */
    public final Subscription accept(
            Predicate<GossipMessage> fits, Executor executor, Consumer<SignedGossipMessage> receiver) {
        return acceptRaw(
                received -> fits.test(received.message().message()),
                executor,
                received -> receiver.accept(received.message()));
    }

    /**
     * Hands over every message of an authenticated peer that fits, with who sent it and the means to answer.
     *
     * @param fits runs on the node's loop and must not wait
     */
    public final Subscription acceptRaw(
            Predicate<ReceivedMessage> fits, Executor executor, Consumer<ReceivedMessage> receiver) {
        return subscriptions.messages(fits, executor, receiver);
    }

    /**
     * The things that an operator should see to: certificates that have expired, and of a peer channels that halted, stand still or could
     * not be opened. Empty while all is well; never fails, and takes some seconds at most.
     */
    public final CompletableFuture<List<FailedCheck>> health() {
        return runtime.health();
    }

    /**
     * The faults that only a restart mends: a node whose loop is stuck, or whose server takes no calls. Empty while it is alive; never
     * fails, and takes some seconds at most.
     */
    public final CompletableFuture<List<FailedCheck>> liveness() {
        return runtime.liveness();
    }

    /** Has a further certificate of this program watched like those of the node: its end is a metric, a warning, a failed check. */
    public final void watch(OwnCertificate certificate) {
        runtime.watch(certificate);
    }

    private CompletableFuture<Void> change(Consumer<Member> change) {
        return runtime.ask(parts -> {
                    change.accept(parts.member());
                    return true;
                })
                .thenApply(done -> null);
    }
}
