package dev.grapevine.channel.spread;

import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.DelayEstimate;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.BlockDigest;
import dev.grapevine.proto.extension.BlockDigests;
import dev.grapevine.proto.extension.BlockRequest;
import dev.grapevine.proto.extension.Route;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The spreading of one channel's blocks among the Grapevine peers of our organisation.
 *
 * <p>A block comes with an interval of the ring for which the receiver answers; once it is verified, the receiver divides the
 * interval among those in it and sends each of them the block with a share, says to whom it had the block from that it has
 * it, and tells some others a moment later. A peer that hears of a block and does not receive it asks for the block, and then checks whether
 * other peers lack it too.
 *
 * <p>Timeouts are estimated as in TCP. A sender waits only briefly for an acknowledgement, because giving up too early costs just a small
 * message. A receiver waits longer for an announced block, because giving up too early costs a second copy. A peer that is far behind says so in
 * its response. Announced heights cannot show that, because they are up to four seconds old.
 *
 * <p>As long as data keeps moving on a slow link, the sender does not send a delayed block again, and the receiver does
 * not request it elsewhere. Both wait for at most a minute.
 *
 * <p>A receiver that is too far behind to buffer a block refuses the block, and another peer forwards the block in its
 * place.
 *
 * <p>When a block of 64 KiB or more is announced to a peer, the peer waits longer than usual for the block to be pushed
 * before it requests a copy. The wait is three times the longest round trip to the peer's neighbours, but at least
 * 150 ms and at most a second ({@code LargeBlockWait}).
 */
public final class BlockSpread {
    /** A peer that is taken for silent too early is offered the block once more, which is a small message. */
    private static final int ANSWER_DEVIATIONS = 2;

    private static final Duration LEAST_ANSWER_TIME = Duration.ofMillis(50);

    private final SpreadContext context;
    private final Audience audience;
    private final DigestOutbox outbox;
    private final BlockFetcher wants;
    private final Map<BlockName, Forwarding> spreads;
    /** Whether blocks come from the ordering service to a peer with extensions, which begins the tree. */
    private boolean leaderBeginsTree;

    private boolean stopped;

    /**
     * @param plainPeers Fabric peers that we send one block to ({@code peer.gossip.propagatePeerNum})
     * @param drop counts what is dropped or given up, by its reason
     */
    public BlockSpread(Scheduler scheduler, int plainPeers, Audience audience, Consumer<String> drop) {
        this.audience = audience;
        this.outbox = new DigestOutbox(scheduler, audience, SpreadTuning.GATHER);
        DelayEstimate answers = SpreadContext.estimate(ANSWER_DEVIATIONS, LEAST_ANSWER_TIME);
        this.wants = new BlockFetcher(scheduler, audience, answers, drop);
        this.context = new SpreadContext(
                scheduler,
                plainPeers,
                audience,
                new CurrentRing(audience::capable),
                new CurrentRing(audience::plain),
                outbox,
                new LaggingPeers(scheduler),
                answers,
                drop);
        this.spreads = new LinkedHashMap<>() {
            @Override
            protected boolean removeEldestEntry(Map.Entry<BlockName, Forwarding> eldest) {
                boolean full = size() > SpreadTuning.SPREADING;
                if (full) {
                    eldest.getValue().end();
                }
                return full;
            }
        };
    }

    /**
     * Whether a block that a peer has pushed to us is too far ahead of our chain to be kept: then it is neither verified nor
     * passed on, and the peer is told, so that it gives our part of the ring to somebody else at once.
     */
    public boolean refuses(BlockName block, PkiId from) {
        boolean refused = !spreads.containsKey(block) && !isBelow(audience.limit(), block);
        if (refused) {
            outbox.refuse(from, audience.limit());
        }
        return refused;
    }

    private static boolean isBelow(long limit, BlockName block) {
        return Long.compareUnsigned(block.number(), limit) < 0;
    }

    /**
     * A copy of a block has come from a peer and has yet to be verified, unless that was done before.
     *
     * @param route that came with it; null if none
     */
    public void arriving(BlockName block, PkiId from, @Nullable Route route) {
        Forwarding spread = spreads.get(block);
        if (spread == null) {
            wants.arriving(block, from, route);
        } else {
            wants.repeated(block);
            take(spread, block, new AnnouncedBlock.Handed(from, route, true), true);
        }
    }

    /**
     * A block of another peer was verified.
     *
     * @param size of its message, in bytes
     * @param from whose copy it was
     * @param route that came with that copy; null if none
     * @param pushed whether a block that came without a route goes on to other peers
     */
    public void verified(BlockName block, int size, PkiId from, @Nullable Route route, boolean pushed) {
        // Others may have been too many to remember, or this one too far ahead of us: then the copy itself is all we
        // know.
        AnnouncedBlock want = wants.verified(block)
                .orElseGet(() -> new AnnouncedBlock(block, from, 0, new Alarm(context.scheduler())));
        if (want.handed().isEmpty()) {
            want.handedOver(new AnnouncedBlock.Handed(from, route, true));
        }
        Forwarding spread = begin(block, size);
        want.announcers().forEach(spread::heldBy);
        want.handed().forEach(part -> spread.heldBy(part.from()));
        if (wants.isLate(want)) {
            spread.cameLate();
        }
        boolean answering = false;
        boolean routed = false;
        for (AnnouncedBlock.Handed part : want.handed()) {
            routed |= part.route() != null;
            answering |= take(spread, block, part, answering);
        }
        if (want.isSought()) {
            spread.delegateAll(true);
        } else if (!routed && pushed) {
            takeFromPlain(spread);
        }
        if (routed) {
            leaderBeginsTree = want.handed().stream()
                    .map(AnnouncedBlock.Handed::route)
                    .anyMatch(with -> with != null && with.hasOrigin());
        }
    }

    /**
     * A block that a plain Fabric peer has pushed to us is on its way along the tree already if the leader has begun it; otherwise it is for
     * us to see to that.
     */
    private void takeFromPlain(Forwarding spread) {
        if (!leaderBeginsTree) {
            spread.handOver();
            return;
        }
        new Alarm(context.scheduler()).set(SpreadTuning.DIGEST_DELAY, () -> {
            if (!stopped && !spread.isOnTree()) {
                spread.handOver();
            }
        });
    }

    /** Passes on a block that was withheld from plain peers until its copy from another peer came. */
    public void openToPlain(BlockName block, PkiId from) {
        Forwarding spread = spreads.get(block);
        if (spread != null) {
            spread.heldBy(from);
            spread.forwardToPlain();
        }
    }

    /** Called when a peer has sent a block that failed verification. */
    public void refused(BlockName block, PkiId from) {
        wants.refused(block, from);
    }

    /** Takes what was handed over with a block; true if that was a part of the ring. */
    private boolean take(Forwarding spread, BlockName block, AnnouncedBlock.Handed part, boolean again) {
        spread.heldBy(part.from());
        Route route = part.route();
        if (route == null) {
            return false;
        }
        outbox.tell(part.from(), block);
        if (route.hasOrigin()) {
            spread.beganAt(route.getOrigin());
        }
        RingInterval interval = RingInterval.of(route);
        if (interval.isEmpty()) {
            return false;
        }
        spread.delegate(interval, again || route.getSparse());
        return true;
    }

    /** A block of the ordering service, which nobody has yet. */
    public void ordered(BlockName block, int size) {
        begin(block, size).begin();
    }

    private Forwarding begin(BlockName block, int size) {
        Forwarding spread = new Forwarding(context, block, size);
        spreads.put(block, spread);
        new Alarm(context.scheduler()).set(digestDelay(), () -> {
            if (!stopped) {
                spread.announce();
            }
        });
        return spread;
    }

    private Duration digestDelay() {
        boolean isLan = context.answers().late().compareTo(LEAST_ANSWER_TIME) <= 0;
        return isLan ? SpreadTuning.DIGEST_DELAY_IN_LAN : SpreadTuning.DIGEST_DELAY;
    }

    /** A capable peer says which blocks it has. */
    public void announced(BlockDigests digests, PkiId by) {
        List<BlockDigest> all = digests.getDigestList();
        if (all.size() > DigestOutbox.MAX_DIGESTS) {
            context.drop().accept("too-many-digests");
            return;
        }
        audience.heard(by, digests.getHeight());
        all.forEach(digest -> announced(digest, by));
        if (digests.hasLimit()) {
            refused(digests.getLimit(), by);
        }
    }

    private void refused(long limit, PkiId by) {
        context.behind().said(by, limit);
        List.copyOf(spreads.values()).forEach(spread -> spread.refusedBy(by, limit));
    }

    private void announced(BlockDigest digest, PkiId by) {
        BlockName block = new BlockName(digest.getNumber(), digest.getHeaderHash());
        Route offer = digest.hasRoute() ? digest.getRoute() : null;
        Forwarding spread = spreads.get(block);
        boolean have = spread != null || Long.compareUnsigned(block.number(), audience.height()) < 0;
        context.behind().takes(by, block.number());
        if (!have) {
            want(block, by, digest);
            return;
        }
        if (spread != null) {
            spread.heldBy(by);
        }
        if (offer != null) {
            outbox.tell(by, block);
            if (spread != null) {
                boolean wasWithheld = !audience.mayGoToPlain(block.number());
                audience.instructed(block.number(), offer);
                if (wasWithheld && audience.mayGoToPlain(block.number())) {
                    spread.forwardToPlain();
                }
                spread.takeOver(RingInterval.of(offer), offer.getSparse());
            }
        }
    }

    private void want(BlockName block, PkiId by, BlockDigest digest) {
        long limit = wants.limit();
        if (isBelow(limit, block)) {
            wants.announced(block, by, digest);
        } else {
            context.drop().accept("implausible-block-number");
            if (digest.hasRoute()) {
                outbox.refuse(by, limit);
            }
        }
    }

    /** A capable peer asks for a block that we have announced. */
    public void requested(BlockRequest request, PkiId by) {
        context.behind().takes(by, request.getNumber());
        Forwarding spread = spreads.get(new BlockName(request.getNumber(), request.getHeaderHash()));
        if (spread == null) {
            context.drop().accept("request-of-unknown-block");
        } else {
            spread.requestedBy(by);
        }
    }

    /** The link to a peer has broken: the parts of the ring that it has not acknowledged go to other peers at once. */
    public void linkBroke(PkiId peer) {
        List.copyOf(spreads.values()).forEach(spread -> spread.linkBroke(peer));
    }

    /** Whether a peer has announced a block that is still awaited. */
    public boolean awaits(PkiId peer, long number) {
        return wants.awaits(peer, number);
    }

    /** Blocks below this number are committed. */
    public void committed(long height) {
        wants.committed(height);
    }

    /** The newest block that we have handed to each peer, as far as that is remembered. */
    public Map<PkiId, Long> handedOn() {
        Map<PkiId, Long> newest = new HashMap<>();
        spreads.forEach(
                (block, spread) -> spread.takers().forEach(peer -> newest.merge(peer, block.number(), Math::max)));
        return newest;
    }

    /** Ends all timers; the spreading is of no use afterwards. */
    public void stop() {
        stopped = true;
        spreads.values().forEach(Forwarding::end);
        spreads.clear();
        wants.stop();
        outbox.stop();
    }
}
