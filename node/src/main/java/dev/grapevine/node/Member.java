package dev.grapevine.node;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.GossipComm;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.crypto.IdentityStore;
import dev.grapevine.data.DataStorage;
import dev.grapevine.data.Scope;
import dev.grapevine.data.SharedEntries;
import dev.grapevine.data.WriteRules;
import dev.grapevine.discovery.Discovery;
import dev.grapevine.discovery.KnownMembers;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.gossip.GossipNode;
import dev.grapevine.node.config.MemberSettings;
import dev.grapevine.node.data.MemberData;
import dev.grapevine.node.message.Messages;
import dev.grapevine.proto.Capability;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Extensions;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.SigningQueue;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.metrics.RejectionLog;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.jspecify.annotations.Nullable;

/** A member of a network: its links, the identities of others, membership and gossip. On the loop only, constructor included. */
public class Member {
    private static final int MAX_IDENTITIES = 20_000;

    private final MemberPorts ports;
    private final RejectionLog rejections;
    private final IdentityStore identities;
    private final MemberNames names;
    private final GossipComm comm;
    private final Discovery discovery;
    private final GossipNode gossip;
    private final Messages messages;
    private final IdentityRevalidation revalidation;
    private final List<Consumer<ReceivedMessage>> taps = new ArrayList<>();
    private final WriteRules writers;
    private final SigningQueue signing;
    private final List<Consumer<ChannelId>> channelListeners = new ArrayList<>();
    private @Nullable MemberData data;

    /**
     * Builds a member that does nothing before {@link #start}.
     *
     * @throws IllegalArgumentException if its own identity is not valid or has expired
     */
    public Member(MemberPorts ports, MemberSettings settings) {
        this.ports = ports;
        this.writers = settings.writers();
        this.signing = new SigningQueue(ports.scheduler(), ports.self(), false);
        rejections = new RejectionLog(ports.scheduler(), ports.meters());
        identities = new IdentityStore(
                ports.crypto(), ports.self(), MAX_IDENTITIES, ports.scheduler().wallTime());
        names = new MemberNames(identities, ports.scheduler());
        comm = new GossipComm(
                settings.values(),
                ports.transport(),
                ports.self(),
                identities,
                ports.scheduler(),
                ports.workers(),
                rejections,
                ports.memory(),
                ports.meters());
        discovery = new Discovery(
                settings.discovery(),
                membership -> new NodePorts(
                        ports.scheduler(),
                        ports.workers(),
                        comm,
                        membership,
                        identities,
                        ports.crypto(),
                        ports.self(),
                        rejections,
                        ports.messages(),
                        ports.meters()),
                (message, from) -> gossip().push(message, from),
                ports.incarnations(),
                ports.snapshots());
        gossip = new GossipNode(discovery.ports(), settings.values(), discovery::handle);
        messages = new Messages(discovery.ports());
        discovery.membership().addListener(messages);
        gossip.handOn(Extensions.Subject.PROGRAMS, messages::receive);
        revalidation = new IdentityRevalidation(ports.scheduler(), identities, comm, discovery, gossip);
    }

    /**
     * Has this member take part in shared data, unless it announces that it does not; before {@link #start}.
     *
     * @param storage where it keeps the data over a restart
     */
    public final void shareData(DataStorage storage) {
        if (discovery.membership().self().revision() > Capability.WITHOUT_SHARED_DATA) {
            data = new MemberData(gossip, discovery, names, storage, writers);
            revalidation.onRevalidation(data.entries()::revalidate);
        }
    }

    /** Adds a listener for the channels that have just been started or left. */
    public final void addChannelListener(Consumer<ChannelId> listener) {
        channelListeners.add(listener);
    }

    public final void removeChannelListener(Consumer<ChannelId> listener) {
        channelListeners.remove(listener);
    }

    /** Has it take part in the data of a channel, too, or ends that, and notifies the channel listeners. */
    protected final void shareData(ChannelId channel, Predicate<NetworkMember> peers, boolean joined) {
        if (data != null && joined) {
            data.join(Scope.channel(channel), peers);
        } else if (data != null) {
            data.leave(Scope.channel(channel));
        }
        channelListeners.forEach(listener -> listener.accept(channel));
    }

    /**
     * The data that it shares with other members. Safe from any thread.
     *
     * @throws IllegalStateException if it takes no part in that
     */
    public final MemberData data() {
        if (data == null) {
            throw new IllegalStateException(
                    "this member shares no data: peer.gossip.sharedData.enabled or peer.gossip.extensions is false");
        }
        return data;
    }

    /** Continues the shared data that this member had before a renewal, if any, and returns the current one. */
    final @Nullable SharedEntries continueData(@Nullable SharedEntries earlier) {
        if (data == null) {
            return null;
        }
        if (earlier != null) {
            data.entries().succeed(earlier);
        }
        return data.entries();
    }

    /** Runs a task once the stored shared data of all scopes can be read. */
    final void whenDataIsLoaded(Runnable task) {
        if (data == null) {
            task.run();
        } else {
            data.entries().whenLoaded(task);
        }
    }

    final List<HealthFinding> leaseFindings() {
        return data == null ? List.of() : data.leases().findings();
    }

    /** Reports that this member has not caught up with the shared data since its start, if so. */
    public final List<HealthFinding> startFindings() {
        return data == null ? List.of() : data.startFindings();
    }

    /** The messages between its program and those of other members. */
    public final Messages messages() {
        return messages;
    }

    /** Accepts links, looks for the other members. */
    public void start() {
        gossip.start();
        comm.onMessage(this::receive);
        comm.start();
        discovery.start();
        revalidation.start();
        if (data != null) {
            data.start();
        }
    }

    private void receive(ReceivedMessage received) {
        List.copyOf(taps).forEach(tap -> ports.scheduler().attempt(() -> tap.accept(received)));
        gossip.receive(received);
    }

    /** Signs a message and pushes it. Messages keep their order; one that a remote key fails to sign is dropped. */
    final void signAndPush(GossipMessage message) {
        signing.sign(message).then(signed -> gossip.push(signed, null));
    }

    /**
     * Sets and announces this member's metadata, and runs a task once the conditions of its groups have been applied to it.
     *
     * @throws IllegalArgumentException if the metadata is larger than 32 KiB
     */
    public final void updateMetadata(ByteString metadata, Runnable done) {
        discovery.updateMetadata(metadata);
        if (data == null) {
            done.run();
        } else {
            data.reviewSelf(done);
        }
    }

    /**
     * Hands the shared data over before {@link #stop}, and returns the number of entries that no other member has confirmed.
     *
     * @param isFinal false if the member continues with new certificates
     */
    public final CompletableFuture<Integer> handOverData(boolean isFinal) {
        return data == null
                ? CompletableFuture.completedFuture(0)
                : data.entries().handOver(isFinal);
    }

    /** Returns the scopes in which the last handover has failed. */
    public final List<Scope> owedData() {
        return data == null ? List.of() : data.entries().owing();
    }

    /** Says farewell and ends everything. */
    public void stop() {
        if (data != null) {
            data.stop();
        }
        signing.clear();
        messages.stop();
        revalidation.stop();
        discovery.stop();
        gossip.stop();
        comm.stop();
    }

    /** Shows every message of an authenticated peer to somebody else too, before it is handled. */
    public final void tap(Consumer<ReceivedMessage> observer) {
        taps.add(observer);
    }

    /** Ends what {@link #tap} began. */
    public final void untap(Consumer<ReceivedMessage> observer) {
        taps.remove(observer);
    }

    /** Shows every refusal to an observer: the culprit, as the refusing module names it, and the reason. */
    public final void onRefusal(BiConsumer<Object, Rejection> observer) {
        rejections.observe(observer);
    }

    /** Counts and logs a refusal that happened before the message came to this node's loop. */
    public final void refused(Object from, Rejection why) {
        rejections.report(from, why);
    }

    /** Judges every held identity again, as after a change of trust. */
    public final void revalidateIdentities() {
        revalidation.revalidate();
    }

    public final IdentityStore identities() {
        return identities;
    }

    public final MemberNames names() {
        return names;
    }

    public final GossipComm comm() {
        return comm;
    }

    public final Discovery discovery() {
        return discovery;
    }

    public final KnownMembers membership() {
        return discovery.membership();
    }

    public final GossipNode gossip() {
        return gossip;
    }
}
