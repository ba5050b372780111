package dev.grapevine.gossipservice.privdata;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.grapevine.base.GoDuration;
import dev.grapevine.base.Printable;
import dev.grapevine.base.memory.SharedBytes;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.base.time.Workers;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.crypto.MessageCrypto;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.discovery.PeerSelection;
import dev.grapevine.gossipservice.privdata.ChannelMembers.Member;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.PrivateDataMessage;
import org.hyperledger.fabric.protos.peer.CollectionConfig;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;

/**
 * Forwards pushed private data for a member that stores none. A Go endorser picks its receivers at random, and fails without their
 * acknowledgements. It may have picked the same peers as this member, so only {@code requiredPeerCount} copies of our own justify an
 * acknowledgement. On the loop only.
 *
 * <p>The receivers exclude the sender and other gossip services. If gossip shows no peer of a member organisation, handshakes supply the
 * identities of its anchor peers, which accept a push from any reader of the channel. Pushes in flight count as waiting blocks in the memory
 * budget, and one sender may use half of what the other senders are not using.
 *
 * <p>The gossip service runs this class without the ledger's classes.
 *
 * <p>If the collection's {@code blockToLive} is 1 to 100, the service forwards to {@code maxPeerCount} receivers,
 * because Go peers may never pull such short-lived data.
 */
public final class PushForwarder {
    /** This field of a PrivateDataMessage says that it has been forwarded. It is not forwarded again, so it cannot circle. */
    private static final int FORWARDED = 1000;

    /** Each push is charged this much beside its size, which bounds their number. */
    private static final int OVERHEAD_BYTES = 8 << 10;

    private final ChannelId channel;
    private final Ports ports;
    private final ChannelMembers members;
    private final AnchorContacts anchors;
    private final Pushes pushes;

    /** A hold on the sender's connection would also delay that peer's blocks and acknowledgements, so the bytes are counted here. */
    private final Map<PkiId, Long> held = new HashMap<>();

    /**
     * The components that forwarding uses.
     *
     * @param failures is told why the required copies of a write set were not made in time
     */
    public record Ports(
            Scheduler scheduler,
            Workers workers,
            MessageCrypto crypto,
            SharedBytes memory,
            Consumer<String> failures) {}

    public PushForwarder(
            ChannelId channel, Ports ports, SettingValues config, ChannelMembers members, AnchorContacts anchors) {
        this.channel = channel;
        this.ports = ports;
        this.members = members;
        this.anchors = anchors;
        this.pushes = new Pushes(ports.scheduler(), members, config);
    }

    /** Takes a push from a reader of the channel, and acknowledges it once. */
    public void take(ReceivedMessage received) {
        PrivateDataMessage push = received.message().message().getPrivateData();
        if (push.getUnknownFields().hasField(FORWARDED)) {
            received.acknowledge("this member stores no private data, and the write set has been forwarded already");
            return;
        }
        push.getPayload().getCollectionConfigs().getConfigList().stream()
                .map(CollectionConfig::getStaticCollectionConfig)
                .filter(collection ->
                        collection.getName().equals(push.getPayload().getCollectionName()))
                .findFirst()
                .flatMap(collection -> SignaturePolicy.compile(
                                collection.getMemberOrgsPolicy().getSignaturePolicy())
                        .accepted()
                        .map(policy -> new Forward(received, collection, policy)))
                .ifPresentOrElse(
                        Forward::start, () -> received.acknowledge("the write set has no valid collection definition"));
    }

    private final class Forward {
        private final ReceivedMessage received;
        private final StaticCollectionConfig collection;
        private final Policy policy;
        private final PkiId sender;
        private final int needed;
        private final long bytes;
        private final long begun = ports.scheduler().nanoTime();

        Forward(ReceivedMessage received, StaticCollectionConfig collection, Policy policy) {
            this.received = received;
            this.collection = collection;
            this.policy = policy;
            this.sender = received.sender().pkiId();
            this.needed = Math.max(1, collection.getRequiredPeerCount());
            // The forwarded message is a second copy.
            this.bytes = 2L * received.message().size() + OVERHEAD_BYTES;
        }

        void start() {
            long before = held.getOrDefault(sender, 0L);
            if (!held.isEmpty() && before + bytes > ports.memory().limit(before)) {
                ports.memory().countRefusal();
                refuse("too much private data is in flight");
                return;
            }
            anchors.search(collection.getMemberOrgsPolicy().getSignaturePolicy().getIdentitiesList().stream()
                    .flatMap(principal -> SignaturePolicy.organisation(principal).stream())
                    .collect(Collectors.toSet()));
            held.put(sender, before + bytes);
            ports.memory().take(bytes);
            anchors.afterPromisingHandshakes(this::choose);
        }

        private void choose() {
            List<Member> contacts = anchors.found();
            Set<PkiId> seen = new HashSet<>(Set.of(sender));
            List<Member> others = PeerSelection.shuffle(
                    Stream.concat(members.all().stream(), contacts.stream())
                            .filter(member -> seen.add(
                                    Objects.requireNonNull(member.peer().pkiId())))
                            .toList(),
                    ports.scheduler().random());
            ByteString self = members.self();
            ports.workers().submit(() -> entitled(others, self), (entitled, failure) -> {
                if (entitled == null) {
                    release();
                    refuse("the collection's members cannot be determined: " + failure);
                } else if (isLate() || entitled.size() >= needed) {
                    send(entitled);
                } else if (!contacts.equals(anchors.found())) {
                    choose();
                } else if (anchors.isSearching()) {
                    anchors.afterNextHandshake(this::choose);
                } else {
                    send(entitled);
                }
            });
        }

        /** Runs on a worker. The endorser has meant this copy for our organisation, so its peers come first. */
        private List<RemotePeer> entitled(List<Member> others, ByteString self) {
            Optional<MspId> own = ports.crypto().organisationOf(self);
            return others.stream()
                    .filter(member -> ports.crypto().satisfies(channel, member.identity(), policy))
                    .sorted(Comparator.comparing(member ->
                            !ports.crypto().organisationOf(member.identity()).equals(own)))
                    .map(Member::peer)
                    .toList();
        }

        private void send(List<RemotePeer> entitled) {
            // This member has taken the place of some peer, which cannot pull a write set that expires soon.
            int receivers = Pushes.expiresSoon(collection.getBlockToLive())
                    ? Math.max(needed, collection.getMaximumPeerCount())
                    : needed;
            pushes.push(
                    message(),
                    entitled.stream()
                            .sorted(Comparator.comparing(peer -> !pushes.isHealthy(peer)))
                            .toList(),
                    collection.toBuilder()
                            .setRequiredPeerCount(needed)
                            .setMaximumPeerCount(receivers)
                            .build(),
                    copies -> conclude(copies.count(), entitled.size()));
        }

        private SignedGossipMessage message() {
            return SignedGossipMessage.unsigned(GossipMessage.newBuilder()
                    .setNonce(ports.scheduler().random().nextLong())
                    .setChannel(channel.bytes())
                    .setTag(GossipMessage.Tag.CHAN_ONLY)
                    .setPrivateData(PrivateDataMessage.newBuilder()
                            .setPayload(received.message()
                                    .message()
                                    .getPrivateData()
                                    .getPayload())
                            .setUnknownFields(UnknownFieldSet.newBuilder()
                                    .mergeVarintField(FORWARDED, 1)
                                    .build()))
                    .build());
        }

        private void conclude(int copies, int known) {
            release();
            if (copies < needed) {
                refuse(copies + " of " + known + " eligible peers have stored the write set, and " + needed + " must");
                return;
            }
            received.acknowledge("");
            if (isLate()) {
                report("the copies took longer than " + GoDuration.text(pushes.timeout()));
            }
        }

        private boolean isLate() {
            return ports.scheduler().nanoTime() - begun > pushes.timeout().toNanos();
        }

        private void release() {
            held.merge(sender, -bytes, Long::sum);
            held.remove(sender, 0L);
            ports.memory().release(bytes);
        }

        private void refuse(String reason) {
            received.acknowledge("this member stores no private data, and cannot forward it: " + reason);
            report(reason);
        }

        private void report(String reason) {
            if (collection.getRequiredPeerCount() > 0) {
                ports.failures().accept("collection " + Printable.of(collection.getName()) + ": " + reason);
            }
        }
    }
}
