package dev.grapevine.channel;

import dev.grapevine.base.time.Pending;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.discovery.store.IncarnationStore;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.SigningQueue;
import dev.grapevine.proto.Timestamp;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.Properties;
import org.hyperledger.fabric.protos.gossip.StateInfo;
import org.jspecify.annotations.Nullable;

/**
 * Our own state info: signed and published at the tick after a change while anybody is there to hear it, at once when the
 * chaincodes or the role change.
 */
final class StateInfoPublisher {
    private final NodePorts ports;
    private final ChannelId channel;
    private final StateInfoSpread spread;
    private final SigningQueue signing;
    private long incarnation;
    private long sequence;
    private long first;
    private long height = 1;
    private List<Chaincode> chaincodes = List.of();
    private SupplyRole role;
    private OrdererContact contact = OrdererContact.UNSTATED;
    private Optional<Standing> standing = Optional.empty();

    /** The intervals since the standing has changed; negative if there has never been one. */
    private long standingAge = -1;

    private Zones.Support zones;
    private boolean blocksOnly;
    private boolean left;
    private boolean starting;
    private boolean stopping;
    private boolean dirty = true;
    /** Says what is so now; none since the last change. */
    private @Nullable Pending<SignedGossipMessage> latest;

    private @Nullable SignedGossipMessage lastSigned;

    /**
     * @param incarnation larger than any that this peer used in this channel before
     * @param spread stores and pushes what was signed
     */
    StateInfoPublisher(NodePorts ports, ChannelId channel, long incarnation, StateInfoSpread spread) {
        this.ports = ports;
        this.channel = channel;
        this.spread = spread;
        this.incarnation = incarnation;
        this.sequence = incarnation;
        this.role = ports.membership().self().isExtended() ? SupplyRole.FOLLOWING : SupplyRole.UNKNOWN;
        this.zones = role == SupplyRole.UNKNOWN ? Zones.Support.NONE : Zones.Support.WITHOUT_GO_PEERS;
        this.signing = new SigningQueue(ports.scheduler(), ports.self());
        signAhead();
    }

    /** Sets the number of the first block that we have. */
    void first(long number) {
        if (first != number) {
            first = number;
            change();
        }
    }

    void zones(Zones.Support now, boolean isUrgent) {
        if (zones != now && role != SupplyRole.UNKNOWN) {
            zones = now;
            change();
            if (isUrgent) {
                publish();
            }
        }
    }

    void markBlocksOnly() {
        blocksOnly = true;
        change();
    }

    void height(long blocks) {
        if (height != blocks) {
            height = blocks;
            change();
        }
    }

    long height() {
        return height;
    }

    void chaincodes(List<Chaincode> installed) {
        chaincodes = List.copyOf(installed);
        change();
        publish();
    }

    long incarnation() {
        return incarnation;
    }

    /** Whether state info in our name is from another process, masks ours at other peers, and is ours to outdate. */
    boolean isMaskedBy(StateInfo echo) {
        return Timestamp.of(echo.getTimestamp()).isNewerThan(new Timestamp(incarnation, sequence))
                && !ports.membership().isDisplaced();
    }

    /** Publishes with an incarnation beyond that of verified state info in our name. */
    void outdate(StateInfo echo) {
        if (isMaskedBy(echo)) {
            moveBeyond(echo.getTimestamp().getIncNum());
        }
    }

    private void moveBeyond(long other) {
        incarnation = IncarnationStore.beyond(other, ports.scheduler().wallNanos());
        change();
        publish();
    }

    /** Other peers ignore state info that is older than our alive message, so a new incarnation of that is also followed here. */
    void role(SupplyRole now, OrdererContact contactNow) {
        boolean isNews = role != SupplyRole.UNKNOWN && (role != now || contact != contactNow);
        if (isNews) {
            role = now;
            contact = contactNow;
        }
        long alive = ports.membership().incarnationOf(ports.self().pkiId());
        if (Long.compareUnsigned(incarnation, alive) < 0) {
            moveBeyond(alive);
        } else if (isNews) {
            change();
            publish();
        }
    }

    /** A peer without the extensions passes for a Go peer, whose height is trusted, so it still announces a first catch-up. */
    void standing(Standing now) {
        Optional<Standing> stated = role != SupplyRole.UNKNOWN || now.isNew() ? Optional.of(now) : Optional.empty();
        if (!standing.equals(stated)) {
            standing = stated;
            standingAge = 0;
            change();
            publish();
        }
    }

    /** No digest repairs a lost standing, so it is repeated after 1, 2, 4 and so on of these calls. */
    void repeatStanding() {
        if (standingAge >= 0 && Long.bitCount(++standingAge) == 1) {
            spread.remindSiblings();
        }
    }

    void announceStop(List<NetworkMember> receivers) {
        stopping = true;
        announce(receivers);
    }

    void starting(boolean now, List<NetworkMember> receivers) {
        if (starting != now) {
            starting = now;
            announce(receivers);
        }
    }

    /** A change of the {@link StopMark} also goes straight to some members, because a later pull would be too late. */
    private void announce(List<NetworkMember> receivers) {
        change();
        publish();
        latest().then(signed -> receivers.forEach(member -> ports.comm().send(signed, member.remotePeer())));
    }

    void leave() {
        left = true;
        change();
    }

    boolean hasLeft() {
        return left;
    }

    /** Publishes changed state info, if any other peer is alive. */
    void tick() {
        if (dirty && !ports.membership().alive().isEmpty()) {
            publish();
        } else {
            signAhead();
        }
    }

    /** Service discovery does not wait for a remote key, so the message must be signed before a client asks. */
    private void signAhead() {
        if (ports.self().remoteKey().isPresent()) {
            latest();
        }
    }

    /**
     * Returns the message that we would publish now or, while a remote key is signing that, its predecessor. A message is signed once for every
     * change, published or not.
     */
    Optional<SignedGossipMessage> current() {
        if (signing.isIdle()) {
            latest();
        }
        return Optional.ofNullable(lastSigned);
    }

    private Pending<SignedGossipMessage> latest() {
        if (latest == null || latest.hasFailed()) {
            latest = signing.sign(message());
            latest.then(signed -> lastSigned = signed);
        }
        return latest;
    }

    void stop() {
        signing.clear();
    }

    private void change() {
        // Fabric takes the wall clock; it may be set back, and a sequence that shrinks locks us out.
        sequence = Math.max(sequence + 1, ports.scheduler().wallNanos());
        dirty = true;
        latest = null;
    }

    private void publish() {
        // If nobody is there to hear it, it is published again for the first member that appears.
        dirty = ports.membership().alive().isEmpty();
        latest().then(spread::publish, failure -> dirty = true);
    }

    Properties properties() {
        Properties.Builder properties = Properties.newBuilder()
                .setLedgerHeight(height)
                .setLeftChannel(left)
                .addAllChaincodes(chaincodes);
        if (blocksOnly) {
            BlocksOnlyMark.putInto(properties);
        }
        if ((starting || stopping) && !left) {
            StopMark.putInto(properties);
        }
        zones.putInto(properties);
        standing.ifPresent(stated -> stated.putInto(properties));
        return contact.putInto(role.putInto(FirstBlock.put(properties, first))).build();
    }

    private GossipMessage message() {
        StateInfo info = StateInfo.newBuilder()
                .setTimestamp(new Timestamp(incarnation, sequence).toWire())
                .setPkiId(ports.self().pkiId().bytes())
                .setChannelMAC(channel.mac(ports.self().pkiId()))
                .setProperties(properties())
                .build();
        return GossipMessage.newBuilder()
                .setTag(GossipMessage.Tag.CHAN_OR_ORG)
                .setStateInfo(info)
                .build();
    }
}
