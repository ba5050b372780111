package dev.grapevine.state;

import dev.grapevine.base.settings.StateTransferKeys;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.state.lag.Heights;
import dev.grapevine.state.lag.OrganisationLag;
import dev.grapevine.state.lag.Trail;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that the peer is far behind, or that only the ordering service can bring its next block. A Grapevine peer announces its first block.
 * A Go peer does not, so it counts as a source until it has failed several requests. No timer runs while the peer is level.
 *
 * <p>Beside Go peers, the next block counts as unserved only after three failed requests and ten more seconds.
 */
final class LagWatch {
    private static final Logger log = LoggerFactory.getLogger(LagWatch.class);
    private static final Duration PERIOD = Duration.ofSeconds(1);

    /** Looks without progress before the ordering service is asked. Another peer that has the block may appear meanwhile. */
    private static final int GRACE = 3;

    /** The same if a Go peer announces the block, since it may only be busy. */
    private static final int GRACE_OF_GO_PEERS = 10;

    private final BlockPipeline blocks;
    private final Sources sources;
    private final Alarm alarm;
    private final HeightGauge gauge;
    private final OrganisationLag zone = new OrganisationLag();
    private final Trail trail = new Trail();
    private Runnable onChange = () -> {};
    private Lag lag = Lag.NONE;
    private boolean far;
    private boolean unserved;
    private boolean stopped;
    private long nextBefore;
    private int looks;

    LagWatch(BlockPipeline blocks, Sources sources, HeightGauge gauge) {
        this.blocks = blocks;
        this.sources = sources;
        this.gauge = gauge;
        this.alarm = new Alarm(blocks.context.scheduler());
    }

    void onChange(Runnable listener) {
        onChange = listener;
    }

    Lag lag() {
        return lag;
    }

    boolean isTrailing() {
        return zone.isTrailing();
    }

    OptionalLong trailedHeight() {
        return trail.goal();
    }

    boolean isUnserved() {
        return unserved;
    }

    /** Somebody has, or claims to have, this many blocks. */
    void heard(long height) {
        if (!stopped && !alarm.isSet() && Long.compareUnsigned(height, blocks.ledger.height()) > 0) {
            alarm.set(PERIOD, this::look);
        }
    }

    private void look() {
        long next = blocks.buffer.next();
        Heights heights = gauge.read();
        far = heights.isFarBehind(far);
        boolean isCredible = Long.compareUnsigned(heights.known(), next) > 0;
        boolean isBehind = isCredible || sources.isAnyAbove(next);
        boolean lacksCommit = isBehind || sources.isAnyAbove(heights.durable());
        if (lacksCommit || far) {
            alarm.set(PERIOD, this::look);
        }
        List<Sources.Offer> offers = lacksCommit ? sources.offers() : List.of();

        // The word of one peer of our organisation is worth a stream, but must not take this peer out of service.
        boolean isLikely = isCredible
                || offers.stream().anyMatch(offer -> offer.candidate().ownOrganisation() && offer.isAbove(next));
        boolean lacksSource = isLikely
                && !blocks.halt.isHalted()
                && (unserved || blocks.buffer.peek() == null)
                && (unserved || offers.stream().anyMatch(offer -> offer.isAbove(next)))
                && offers.stream().noneMatch(offer -> offer.serves(next));
        looks = lacksSource && next == nextBefore ? looks + 1 : 0;
        nextBefore = next;
        int grace = offers.stream().anyMatch(offer -> offer.has(next)) ? GRACE_OF_GO_PEERS : GRACE;
        boolean unservedNow = lacksSource && (unserved || looks >= grace);
        Lag ifServed = far ? Lag.FAR : Lag.NONE;
        change(unservedNow, unservedNow && isCredible ? Lag.UNSERVED : ifServed, next);
        // A catch-up and a halt have findings of their own.
        boolean isExplained = lag != Lag.NONE || blocks.halt.isHalted();
        trail.look(heights.durable(), lacksCommit && !isExplained ? believedHeight(heights, offers) : 0);
        if (zone.look(heights.received(), gauge.ofZone())) {
            onChange.run();
        }
    }

    /**
     * The word of a single peer counts until it has failed several requests for blocks, so an inflated height raises no finding. A peer whose
     * blocks begin after our next one gets no requests, so its word does not count.
     */
    private static long believedHeight(Heights heights, List<Sources.Offer> offers) {
        return offers.stream()
                .filter(offer -> !offer.source().score().isDoubtful())
                .filter(offer -> Long.compareUnsigned(offer.candidate().first(), heights.received()) <= 0)
                .map(offer -> offer.candidate().height())
                .reduce(heights.known(), Heights::greater);
    }

    private void change(boolean unservedNow, Lag lagNow, long next) {
        if (unservedNow && !unserved) {
            log.warn(
                    "No peer serves the next block: channel={} block={}. The peers that are ahead have pruned it, have"
                            + " joined from a later snapshot, or do not respond. {}",
                    blocks.context.channel(),
                    next,
                    blocks.config.get(StateTransferKeys.ORDERER_FALLBACK)
                            ? "This peer pulls from the ordering service until a peer can serve it"
                            : "Only a leader asks the ordering service, since peer.gossip.state.ordererFallback is false");
        } else if (unserved && !unservedNow) {
            log.info(
                    "No longer waiting for a block that no peer serves: channel={} height={}",
                    blocks.context.channel(),
                    next);
        }
        if (unservedNow != unserved || lagNow != lag) {
            unserved = unservedNow;
            lag = lagNow;
            onChange.run();
        }
    }

    void stop() {
        stopped = true;
        alarm.cancel();
    }
}
