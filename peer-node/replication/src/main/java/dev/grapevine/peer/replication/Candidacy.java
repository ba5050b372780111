package dev.grapevine.peer.replication;

import dev.grapevine.channel.GossipChannel;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.election.ElectionView;
import dev.grapevine.node.MemberPorts;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.RemoteKey;
import dev.grapevine.proto.extension.Handicap;
import dev.grapevine.proto.time.Alarm;
import dev.grapevine.proto.time.SigningQueue;
import dev.grapevine.state.BlockPipeline;
import dev.grapevine.state.StateTransfer;
import dev.grapevine.state.deliver.DeliverClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.jspecify.annotations.Nullable;

/** Connects a channel's election to the rest of the peer, and decides when the deliver client runs. On the loop only. */
final class Candidacy implements ElectionView {
    /** How often the backoff begins anew while the readiness depends on the next attempt. */
    private static final Duration RESTART = Duration.ofMinutes(5);

    private final PeerNode peer;
    private final MemberPorts ports;
    private final GossipChannel channel;
    private final BlockPipeline blocks;
    private final StateTransfer state;
    private final DeliverClient deliver;
    private final SigningQueue signing;
    private final Alarm restart;
    private boolean leads;
    private boolean triesOrderer;
    private boolean stopped;

    /** The time of the first block that another leader has supplied since this peer lost the ordering service. */
    private @Nullable Long bypassedAt;

    Candidacy(PeerNode peer, GossipChannel channel, BlockPipeline blocks, StateTransfer state, DeliverClient deliver) {
        this.peer = peer;
        this.ports = peer.ports().member();
        this.channel = channel;
        this.blocks = blocks;
        this.state = state;
        this.deliver = deliver;
        this.signing = new SigningQueue(ports.scheduler(), ports.self());
        this.restart = new Alarm(ports.scheduler());
    }

    @Override
    public List<PkiId> peers() {
        return channel.ownOrganisation().stream().map(NetworkMember::pkiId).toList();
    }

    @Override
    public boolean has(PkiId other) {
        return channel.peer(other)
                .filter(found -> found.organisation().equals(ports.self().mspId()))
                .isPresent();
    }

    @Override
    public boolean noticesFailures() {
        return peer.discovery().noticesFailures();
    }

    @Override
    public boolean isValid() {
        Instant now = ports.scheduler().wallTime();
        return !blocks.isHalted()
                && peer.identities()
                        .get(ports.self().pkiId(), now)
                        .filter(identity -> !identity.notAfter().isBefore(now))
                        .isPresent()
                && ports.self().remoteKey().flatMap(RemoteKey::outage).isEmpty();
    }

    @Override
    public void gossip(GossipMessage message) {
        signing.sign(channel.inOwnIncarnation(message)).then(channel::gossipLeadership);
    }

    @Override
    public boolean isSearching() {
        return peer.rejoin().isSearching();
    }

    @Override
    public boolean isDelayed(PkiId other) {
        return peer.comm().isReceivingSlowly(other);
    }

    @Override
    public Handicap handicap() {
        if (peer.isHandingOver()) {
            return Handicap.STOPPING;
        }
        if (deliver.reach().isLost()) {
            return Handicap.NO_ORDERER;
        }
        return state.isTrailing() ? Handicap.BEHIND : Handicap.NONE;
    }

    @Override
    public void announceActing(Handicap handicap) {
        channel.announceActingLeader(handicap);
    }

    @Override
    public void tryOrderer(boolean wanted) {
        if (wanted != triesOrderer) {
            triesOrderer = wanted;
            adjustDelivery();
        }
    }

    @Override
    public boolean reachesOrderer() {
        return deliver.reach().isWorking();
    }

    void leads(boolean now) {
        leads = now;
        if (now && deliver.reach().isLost()) {
            // A new leader must not sit out the backoff that it has built up as a follower.
            deliver.stop();
        }
        adjustDelivery();
    }

    /** Starts or stops the deliver client. A candidate that has lost the ordering service keeps trying, since only that ends its handicap. */
    void adjustDelivery() {
        if (!deliver.reach().isLost()) {
            bypassedAt = null;
            restart.cancel();
        }
        boolean retries = peer.settings().election().useLeaderElection()
                && deliver.reach().isLost();
        boolean wanted = leads || triesOrderer || retries || state.needsOrderer();
        if (stopped || blocks.isHalted() || !wanted) {
            deliver.stop();
        } else if (!deliver.isRunning()) {
            deliver.start();
        }
    }

    /** Notes a block under another leader. It shows that the ordering service works, so a long backoff is cut short. */
    void suppliedByLeader() {
        if (!stopped && deliver.reach().isLost() && bypassedAt == null) {
            bypassedAt = ports.scheduler().nanoTime();
            restartDelivery();
        }
    }

    private void restartDelivery() {
        restart.set(RESTART, this::restartDelivery);
        deliver.stop();
        adjustDelivery();
    }

    /** Whether this peer still fails to reach the ordering service, although another peer has reached it. */
    boolean isBypassed() {
        return bypassedAt != null
                && ports.scheduler().nanoTime() - bypassedAt
                        > deliver.reach().trial().plusSeconds(1).toNanos();
    }

    void stop() {
        stopped = true;
        restart.cancel();
        deliver.stop();
    }
}
