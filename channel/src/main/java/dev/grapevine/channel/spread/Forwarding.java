package dev.grapevine.channel.spread;

import dev.grapevine.comm.Transfer;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.discovery.PeerSelection;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.extension.Route;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A block that we have verified, on its way to those for whom we answer. */
final class Forwarding {
    /** Copies one peer is sent at most: the tree's, and again if it was lost. */
    private static final int MAX_COPIES = 3;

    private final SpreadContext context;
    private final BlockName name;
    private final int size;
    private final long place;
    private final Set<PkiId> holders = new HashSet<>();
    private final Map<PkiId, SentCopy> copies = new HashMap<>();
    private final List<Assignment> assignments = new ArrayList<>();
    private @Nullable Assignment handover;
    private final AnsweredParts answered = new AnsweredParts();
    private @Nullable Long origin;
    private int sentToPlain;
    private boolean isLate;

    /** @param size of the block, in bytes */
    Forwarding(SpreadContext context, BlockName name, int size) {
        this.context = context;
        this.name = name;
        this.size = size;
        this.place = PeerRing.place(context.audience().self());
    }

    /**
     * Takes responsibility for a part of the ring and divides it into shares, one for each of some peers in it that speak our extensions. A peer
     * whose part holds only Fabric peers sends to as many of them as Fabric would, and they push the block on. <p>The part is first cut at our own
     * place, so that no share contains a peer further up the tree and no peer gets the block back from below. A part we answer for already is not
     * divided again.
     *
     * @param sparse whether most of them have the block
     */
    void delegate(RingInterval interval, boolean sparse) {
        delegate(interval, Handing.of(sparse, isLate));
    }

    /** Notes that our copy has been so long on its way that other peers may have requested the block elsewhere. They are then offered it first. */
    void cameLate() {
        isLate = true;
        announcement().warnNeighbours(peer -> !hasBlock(peer));
    }

    /**
     * Takes over a part with a block that we have from elsewhere. Nobody knows which peers of the part have the block. If most do, the rest ask
     * for it themselves, except Fabric peers, which hear no announcements.
     */
    void takeOver(RingInterval interval, boolean sparse) {
        if (sparse) {
            sendToPlain(interval);
        } else {
            delegate(interval, Handing.OFFER);
        }
    }

    private void delegate(RingInterval interval, Handing handing) {
        if (!answered.add(interval, handing.isSparse())) {
            // Two suppliers hand the ring to each other, and neither may leave the Fabric peers out.
            sendToPlain(interval);
            return;
        }
        if (interval.contains(place)) {
            RingInterval behind = interval.behind(place);
            RingInterval before = interval.before(place);
            List<RangeSplit.Placed> ahead = lacking(behind, context.capable().get());
            List<RangeSplit.Placed> rest = lacking(before, context.capable().get());
            int most = ahead.size() + rest.size();
            divide(behind, ahead, handing, share(ahead.size(), most));
            divide(before, rest, handing, share(rest.size(), most));
        } else {
            divide(interval, handing, SpreadTuning.FAN_OUT);
        }
    }

    private static Handing asRouted(boolean sparse) {
        return sparse ? Handing.SPARSE : Handing.SEND;
    }

    private static int share(int peers, int all) {
        return all == 0 ? SpreadTuning.FAN_OUT : Math.max(1, Math.round((float) SpreadTuning.FAN_OUT * peers / all));
    }

    /**
     * Sends a block on its way, which we have from the ordering service. It begins with another peer each time, or the same
     * ones would always have the same to do; and nobody is to send it to us. If other peers pull too, the block is only offered, so that
     * the root takes one copy.
     */
    void begin() {
        beganAt(place);
        announcement().warnNeighbours(peer -> !hasBlock(peer));
        divide(
                RingInterval.allFrom(context.capable().get().place(BlockName.start(name.number()))),
                context.audience().capable().stream().anyMatch(this::isLeftOut) ? Handing.OFFER : Handing.SEND,
                SpreadTuning.ROOT_FAN_OUT);
        answered.add(RingInterval.allBut(place), false);
    }

    /** The place of the peer that has the block from the ordering service; nobody sends it there. */
    void beganAt(long first) {
        origin = first;
    }

    /** Takes responsibility for everybody else. */
    void delegateAll(boolean sparse) {
        RingInterval others = RingInterval.allBut(place);
        if (answered.add(others, sparse)) {
            divide(others, asRouted(sparse), SpreadTuning.FAN_OUT);
        }
    }

    private void divide(RingInterval interval, Handing handing, int parts) {
        divide(interval, lacking(interval, context.capable().get()), handing, parts);
    }

    private void divide(RingInterval interval, List<RangeSplit.Placed> lacking, Handing handing, int parts) {
        if (lacking.isEmpty()) {
            sendToPlain(interval);
        }
        // The largest first: its peers are the last to have the block.
        RangeSplit.split(interval, lacking, parts, nearness()).stream()
                .sorted(Comparator.comparingInt(chunk -> -chunk.members().size()))
                .forEach(chunk -> assign(chunk, handing));
    }

    /** A block from the ordering service is given to the nearest peer, a neighbour or not. */
    private HeadRanking nearness() {
        boolean ours = origin != null && origin == place;
        return new HeadRanking(
                context.audience(), ours ? List.of() : context.audience().neighbours(), this::isFarBehind);
    }

    private List<RangeSplit.Placed> lacking(RingInterval interval, PeerRing ring) {
        return ring.within(interval).stream()
                .filter(each -> origin == null || origin != each.position())
                .filter(each -> !hasBlock(each.member().pkiId()))
                .filter(each -> !isLeftOut(each.member()))
                .filter(each -> !context.behind().isBackedOff(each.member().pkiId(), name.number()))
                .toList();
    }

    /** A peer that pulls stays in a tree that also serves Go peers, which would otherwise get all their copies from each such peer. */
    private boolean isLeftOut(NetworkMember member) {
        Audience audience = context.audience();
        return (audience.plain().isEmpty() || !audience.mayGoToPlain(name.number())) && audience.pulls(member.pkiId());
    }

    /** Sends the block to as many Fabric peers as Fabric would, since they push it on themselves. */
    void sendToPlain(RingInterval interval) {
        sendToPlain(interval, context.plainPeers());
    }

    /**
     * Passes on a block that was withheld from Fabric peers. Many may learn at once that it need not be, so each sends only the copies that a Fabric
     * peer's random choice would give them. That may be none, so the tree's origin is told and sends the full number.
     */
    void forwardToPlain() {
        List<NetworkMember> capable = context.audience().capable();
        Optional<PkiId> root = capable.stream()
                .map(NetworkMember::pkiId)
                .filter(peer -> origin != null && origin == PeerRing.place(peer))
                .findFirst();
        root.ifPresent(peer -> offer(peer, route(RingInterval.NONE, true)));
        int plain = context.audience().plain().size();
        sendToPlain(
                RingInterval.allBut(place),
                root.isEmpty() ? context.plainPeers() : context.plainPeers() * plain / (plain + capable.size()));
    }

    private void sendToPlain(RingInterval interval, int most) {
        if (!context.audience().mayGoToPlain(name.number())) {
            return;
        }
        PeerSelection.pick(
                        lacking(interval, context.plain().get()),
                        Math.max(0, most - sentToPlain),
                        context.scheduler().random())
                .forEach(each -> sendToPlain(each.member().pkiId()));
    }

    private void sendToPlain(PkiId peer) {
        context.audience().held(name).ifPresent(message -> {
            transfer(peer, message);
            sentToPlain++;
            holders.add(peer);
        });
    }

    private boolean isFarBehind(PkiId peer) {
        return context.behind().refuses(peer, name.number());
    }

    private Assignment assign(RangeSplit.Chunk chunk, Handing handing) {
        Assignment assignment = new Assignment(
                context, this, nearness().inTurn(chunk.members()), route(chunk.interval(), handing.isSparse()));
        assignments.add(assignment);
        assignment.begin(
                handing.offersFirst() || isFarBehind(chunk.members().get(0).pkiId()));
        return assignment;
    }

    private Route route(RingInterval interval, boolean sparse) {
        Route.Builder route =
                interval.route(sparse).setForGoPeers(context.audience().instructionFor(name.number()));
        return origin == null ? route.build() : route.setOrigin(origin).build();
    }

    /**
     * Takes a block that a Fabric peer sent without a route, and offers it to the peer that is to spread it: the first peer at the block's
     * starting place on the ring. Many may get it this way at the same time, and all choose the same one.
     */
    void handOver() {
        RingInterval before =
                RingInterval.allFrom(BlockName.start(name.number())).before(place);
        List<RangeSplit.Placed> earlier = lacking(before, context.capable().get());
        if (earlier.isEmpty()) {
            delegateAll(false);
        } else {
            List<NetworkMember> firstOnes =
                    earlier.stream().map(RangeSplit.Placed::member).toList();
            handover = assign(new RangeSplit.Chunk(RingInterval.allBut(place), firstOnes), Handing.OFFER);
        }
    }

    /** Whether some peer that spreads along the tree is known to have the block. */
    boolean isOnTree() {
        return context.capable().get().containsAny(holders);
    }

    void heldBy(PkiId peer) {
        holders.add(peer);
        for (Assignment assignment : List.copyOf(assignments)) {
            if (assignment.concerns(peer)) {
                assignment.delayOf(peer).ifPresent(context.answers()::observe);
                assignment.end();
                assignments.remove(assignment);
            }
        }
    }

    /** A peer keeps no block from a number on: if this is one, its part of the ring is given to another who is in it. */
    void refusedBy(PkiId peer, long limit) {
        if (Long.compareUnsigned(name.number(), limit) < 0) {
            return;
        }
        for (Assignment assignment : List.copyOf(assignments)) {
            if (assignment.isWith(peer)) {
                assignment.end();
                assignments.remove(assignment);
                context.drop().accept("spread-refused");
                giveToAnother(assignment);
            }
        }
    }

    /** Stops waiting for the acknowledgement of a peer whose link has broken. */
    void linkBroke(PkiId peer) {
        List.copyOf(assignments).stream()
                .filter(assignment -> assignment.isWith(peer))
                .forEach(assignment -> assignment.begin(true));
    }

    private void giveToAnother(Assignment refused) {
        if (refused == handover) {
            handOver();
        } else {
            divide(RingInterval.of(refused.route()), asRouted(refused.route().getSparse()), 1);
        }
    }

    void requestedBy(PkiId peer) {
        for (Assignment assignment : List.copyOf(assignments)) {
            if (assignment.answer(peer)) {
                return;
            }
        }
        send(peer, route(RingInterval.NONE, false));
    }

    /** Announces the block to some peers; see {@link Announcement}. */
    void announce() {
        announcement().tell(peer -> !hasBlock(peer));
        if (origin != null && origin == place) {
            announcement().prepareNext();
        }
    }

    private Announcement announcement() {
        return new Announcement(context, name, place, isLarge());
    }

    void end() {
        assignments.forEach(Assignment::end);
        assignments.clear();
    }

    /** Hands the block itself to a peer, unless a copy is on its way there. */
    void send(PkiId taker, Route route) {
        SentCopy earlier = copies.get(taker);
        if (earlier != null && earlier.isOnItsWay()) {
            context.drop().accept("copy-on-its-way");
        } else if (earlier != null && earlier.count() >= MAX_COPIES) {
            context.drop().accept("too-many-copies");
        } else {
            context.audience()
                    .held(name)
                    .ifPresentOrElse(
                            message -> {
                                if (isLarge()) {
                                    context.outbox().promise(taker, name);
                                }
                                transfer(taker, message.withRoute(route));
                            },
                            () -> context.drop().accept("block-no-longer-held"));
        }
    }

    private void transfer(PkiId taker, SignedGossipMessage message) {
        Transfer transfer = context.audience().transfer(message, taker);
        // A copy that a full queue has dropped costs nothing.
        int count = copyTo(taker).map(SentCopy::count).orElse(0) + (transfer.mayBeLost() ? 0 : 1);
        copies.put(
                taker,
                new SentCopy(context, taker, transfer, context.scheduler().nanoTime(), count, isLarge()));
    }

    private boolean isLarge() {
        return size >= SpreadTuning.LARGE_BLOCK;
    }

    Optional<SentCopy> copyTo(PkiId taker) {
        return Optional.ofNullable(copies.get(taker));
    }

    /** The peers to which we have sent the block itself. */
    Set<PkiId> takers() {
        return copies.keySet();
    }

    void offer(PkiId taker, Route route) {
        context.outbox().offer(taker, name, isLarge(), route);
    }

    boolean hasBlock(PkiId peer) {
        return holders.contains(peer) || Long.compareUnsigned(context.audience().heightOf(peer), name.number()) > 0;
    }

    void abandoned(Assignment assignment) {
        assignments.remove(assignment);
        context.drop().accept("spread-unacknowledged");
        if (assignment == handover) {
            delegateAll(true);
        }
    }

    /** The parts of the ring for which we answer for one block. */
    private static final class AnsweredParts {
        private static final int MOST = 16;

        private final List<Part> parts = new ArrayList<>();

        /** Of a sparse part, hardly anybody was looked at. */
        private record Part(RingInterval interval, boolean sparse) {
            boolean covers(RingInterval other, boolean sparsely) {
                return interval.covers(other) && (sparsely || !sparse);
            }
        }

        /** Adds a part; false if we answer for all of it already, or for so many that we take no more. */
        boolean add(RingInterval interval, boolean sparse) {
            if (parts.size() >= MOST || parts.stream().anyMatch(part -> part.covers(interval, sparse))) {
                return false;
            }
            parts.add(new Part(interval, sparse));
            return true;
        }
    }
}
