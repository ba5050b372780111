package dev.grapevine.state;

import static dev.grapevine.proto.metrics.BlockMetrics.GOSSIP_STATE_REQUESTS_SENT;

import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.settings.StateTransferKeys;
import dev.grapevine.state.lag.Heights;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches the blocks that are missing, from all sources at once: disjoint ranges, each given to the source that will probably have
 * brought it first ({@link Sources}), as many as there is memory for ({@link RangeTable}).
 *
 * <p>A source that takes longer than its answers usually do loses the range at once to another one, though its answer is still
 * taken if it comes first. Unlike Fabric, which asks one peer for one range of eleven blocks after the other.
 *
 * <p>A response that is still arriving is not late. Asking again would send the same blocks over the same slow link. If several sources are
 * slow together, they probably share this peer's link, so for 20 s they do not replace each other.
 *
 * <p>The peer waits for an arriving response for up to 20 times the request's timeout. Meanwhile it asks a second
 * source in only two cases: that source is four times as fast, or that source is idle and commits are waiting for these
 * blocks.
 */
final class CatchUp {
    private static final Logger log = LoggerFactory.getLogger(CatchUp.class);
    private static final int MAX_FETCHES = 64;

    /** How often the window is refilled while the chain crosses it. */
    private static final int REFILLS = 16;

    private static final int MAX_DOUBLINGS = 8;

    /** An answer of a Fabric peer may have this many bytes: far below its largest message (100 MiB). */
    private static final long FABRIC_ANSWER_BYTES = 8L << 20;

    /** No answer is late before this time, so that a collection of garbage or a busy moment is no reason to ask twice. */
    private static final long LEAST_PATIENCE = Duration.ofMillis(200).toNanos();

    /** A link needs two progress reports to show that a large response is arriving slowly, and on a full link they take up to this time. */
    private static final long SLOW_LINK_DETECTION = Duration.ofSeconds(2).toNanos();

    /** How often the links of the open requests are checked for progress. */
    private static final long LINK_CHECK = Duration.ofMillis(100).toNanos();

    /** A busy link extends a request to at most so many timeouts, because it may be busy with other messages. */
    private static final int MOST_TIMEOUTS = 20;

    private static final int RELUCTANT_TIMEOUTS = 4;

    private final StateContext context;
    private final SettingValues config;
    private final ChannelPeers peers;
    private final PayloadBuffer buffer;
    private final PrematureBlocks premature;
    private final Sources sources;
    private final RangeTable table;
    private final StreamClaim lane;
    private final BlockSize size;
    private final ZoneBorder border;
    private long nextAtFill;

    /** Whether the last fill left missing blocks that nobody is asked for. */
    private boolean hasUnasked;

    CatchUp(
            StateContext context,
            SettingValues config,
            ChannelPeers peers,
            PayloadBuffer buffer,
            PrematureBlocks premature,
            Sources sources,
            RangeTable table,
            StreamClaim lane,
            BlockSize size,
            GapSightings sightings) {
        this.context = context;
        this.config = config;
        this.peers = peers;
        this.buffer = buffer;
        this.premature = premature;
        this.sources = sources;
        this.table = table;
        this.lane = lane;
        this.size = size;
        this.border = new ZoneBorder(context.scheduler(), peers, buffer, lane, sightings);
    }

    /** Whether this peer is the one that brings blocks into its zone. */
    boolean isEntrance() {
        return peers.isEntrance();
    }

    /** A verified block is about to enter the buffer. */
    void arrived(BlockSource source, long number) {
        border.arrived(source, number, sources::offers);
    }

    boolean isFasterThanZone() {
        return border.isWinning();
    }

    boolean lacksRival() {
        return border.lacksRival(sources::offers);
    }

    boolean isIdle() {
        return table.isIdle();
    }

    /** Asks for everything below {@code limit} that is missing, as far as memory and sources allow. */
    void fill(long limit) {
        if (Long.compareUnsigned(limit, buffer.next()) <= 0 || table.size() >= MAX_FETCHES) {
            return;
        }
        MissingBlocks missing = missing(limit);
        lane.claim(limit, context.scheduler().nanoTime())
                .flatMap(this::leftToStream)
                .ifPresent(missing::without);
        List<Sources.Offer> offers = sources.offers();
        Optional<BlockRange> run = missing.firstRun();
        while (run.isPresent() && table.size() < MAX_FETCHES) {
            BlockRange asked = ask(run.get(), offers);
            if (asked == null) {
                break;
            }
            missing.without(asked);
            run = missing.firstRun();
        }
        hasUnasked = run.isPresent();
    }

    /**
     * Returns the part of the stream's claim that no peer is asked for. It ends within the first half of the window, which large blocks or a small
     * heap make so short that the peers would otherwise never get a share.
     */
    private Optional<BlockRange> leftToStream(BlockRange claim) {
        long last = claim.first() + Math.min(claim.length(), Math.max(1, window() / 2)) - 1;
        long first = border.racers()
                .map(racers -> Heights.greater(claim.first(), racers.last() + 1))
                .orElse(claim.first());
        return Long.compareUnsigned(first, last) <= 0 ? Optional.of(new BlockRange(first, last)) : Optional.empty();
    }

    /** {@link #fill} once the chain has come so far that it is worth the look; whether it was. */
    boolean refill(long limit) {
        long advanced = buffer.next() - nextAtFill;
        boolean worthIt = advanced >= Math.max(1, window() / REFILLS) && Long.compareUnsigned(limit, buffer.next()) > 0;
        if (worthIt) {
            fill(limit);
        }
        return worthIt;
    }

    /** Blocks ahead of the chain that may be asked for: half of what may wait for its turn is on its way, or may be. */
    private int window() {
        return size.blocksIn(buffer.maxBytes() / 2, buffer.capacity());
    }

    private MissingBlocks missing(long limit) {
        nextAtFill = buffer.next();
        long distance = limit - buffer.next();
        int window = window();
        MissingBlocks missing =
                new MissingBlocks(buffer.next(), Long.compareUnsigned(distance, window) < 0 ? (int) distance : window);
        buffer.forEach(missing::without);
        premature.forEachTransferred(missing::without);
        table.cover(missing);
        return missing;
    }

    /** Asks one source for the beginning of a range; null if there is none to ask now. */
    private @Nullable BlockRange ask(BlockRange run, List<Sources.Offer> offers) {
        long first = run.first();
        ZoneBorder.Way way = border.wayTo(first, offers);
        boolean races = way == ZoneBorder.Way.RACE;
        long allowed =
                races ? border.racers().map(racers -> racers.last() - first + 1).orElse(1L) : run.length();
        int length = (int) Math.min(run.length(), allowed);
        long bytes = size.mean() * Math.min(length, config.get(StateTransferKeys.BATCH_SIZE) + 1);
        Optional<Sources.Offer> best = sources.best(border.sources(way, first, offers), first, bytes);
        if (best.isEmpty()) {
            return null;
        }
        BlockRange asked = ask(best.get(), first, Math.min(length, longest(best.get())));
        log.debug(
                "Requesting blocks: channel={} blocks={} source={} way={} next={}",
                context.channel(),
                asked,
                best.get().source().peer(),
                way,
                buffer.next());
        if (races) {
            border.raced(asked, best.get(), offers);
        }
        return asked;
    }

    /** How many blocks one request to this source may be for. */
    private int longest(Sources.Offer offer) {
        int longest = offer.candidate().revision() > 0
                ? size.blocksIn(StateServer.LONG_RESPONSE_BYTES, StateServer.LONG_RANGE)
                : size.blocksIn(FABRIC_ANSWER_BYTES, config.get(StateTransferKeys.BATCH_SIZE) + 1);
        return offer.source().length(longest, size.mean(), context.scheduler().nanoTime());
    }

    private BlockRange ask(Sources.Offer offer, long first, int length) {
        long top = offer.candidate().height() - 1;
        long last = Long.compareUnsigned(top - first, length) < 0 ? top : first + length - 1;
        BlockRange range = new BlockRange(first, last);
        long bytes = range.length() * size.mean();
        long now = context.scheduler().nanoTime();
        Fetch fetch = new Fetch(nonce(), offer.source(), range, bytes, now, patience(offer.source(), bytes, now));
        table.add(fetch);
        offer.source().asked(fetch.bytes());
        GOSSIP_STATE_REQUESTS_SENT
                .in(context.meters(), context.channel().name())
                .increment();
        peers.send(fetch.message(context.channel()), offer.source().peer());
        return range;
    }

    /** Nanoseconds until a source that does not answer loses the range to another one; longer each time it is late. */
    private long patience(Source source, long bytes, long now) {
        long most = config.get(StateTransferKeys.RESPONSE_TIMEOUT).toNanos() / 4;
        long usual = Math.max(LEAST_PATIENCE, source.expectedTime(bytes, most, now));
        return Math.min(most, usual << Math.min(source.overdue(), MAX_DOUBLINGS));
    }

    private long nonce() {
        long nonce;
        do {
            nonce = context.scheduler().random().nextLong();
        } while (nonce == 0 || table.contains(nonce));
        return nonce;
    }

    /** Takes ranges away from late sources, and gives up requests that have timed out. */
    void look() {
        long now = context.scheduler().nanoTime();
        long timeout = config.get(StateTransferKeys.RESPONSE_TIMEOUT).toNanos();

        List<Source> sending = table.fetches().stream()
                .map(Fetch::source)
                .distinct()
                .filter(source -> peers.isSending(source.peer()))
                .toList();
        if (!sending.isEmpty()) {
            noteCrowding(now);
            table.fetches().stream()
                    .filter(fetch -> sending.contains(fetch.source()))
                    .forEach(border::arrivesSlowly);
        }
        Set<Source> near = sending.isEmpty() ? Set.of() : border.near(sources::offers);
        for (Fetch fetch : table.fetches()) {
            long age = now - fetch.sentAt();
            if (peers.hasSentLately(fetch.source().peer())) {
                fetch.waitAtLeast(SLOW_LINK_DETECTION);
            }
            // On a full link, one connection starves the others for seconds, so any progress counts for all.
            // Only a response from within the zone does not wait behind those from outside.
            boolean mayBeStarved =
                    near.contains(fetch.source()) ? sending.stream().anyMatch(near::contains) : !sending.isEmpty();
            if (mayBeStarved && age / MOST_TIMEOUTS < timeout) {
                fetch.progress(now);
                if (age >= LEAST_PATIENCE
                        && mayLose(fetch)
                        && sources.hasFasterThan(
                                fetch, rivalsOf(fetch), sending.size() == 1 && isWorthAGuess(fetch, now))) {
                    lose(fetch, now, "slow");
                }
            }
            if (now - fetch.progressAt() >= timeout) {
                table.remove(fetch);
                fetch.source().missed(fetch, now);
            } else if (isLate(fetch, now)) {
                lose(fetch, now, "silent");
            }
        }
    }

    private List<Sources.Offer> rivalsOf(Fetch slow) {
        long first = slow.range().first();
        List<Sources.Offer> offers = sources.offers();
        return border.isOverdue(first) ? offers : border.sources(border.wayTo(first, offers), first, offers);
    }

    /**
     * Whether a source of unknown speed should race a response that is arriving. The second copy is wasted if our own link is slow, so it is limited
     * to the range that the chain waits for, and it is postponed while other blocks or sources can tell which link is slow.
     */
    private boolean isWorthAGuess(Fetch fetch, long now) {
        int timeouts = hasUnasked || sources.hasMeasuredBeside(fetch.source()) ? RELUCTANT_TIMEOUTS : 1;
        return fetch.range().contains(buffer.next())
                && now - fetch.awaitedSince()
                        >= timeouts
                                * config.get(StateTransferKeys.RESPONSE_TIMEOUT).toNanos();
    }

    private void lose(Fetch fetch, long now, String reason) {
        log.debug(
                "Requesting blocks again: channel={} blocks={} source={} reason={} waitedMs={}",
                context.channel(),
                fetch.range(),
                fetch.source().peer(),
                reason,
                Duration.ofNanos(now - fetch.sentAt()).toMillis());
        fetch.lose(now);
    }

    private void noteCrowding(long now) {
        List<Source> awaited = table.fetches().stream()
                .filter(fetch -> now - fetch.sentAt() >= LEAST_PATIENCE)
                .map(Fetch::source)
                .distinct()
                .toList();
        if (awaited.size() > 1) {
            awaited.forEach(source -> source.crowded(now));
        }
    }

    private boolean isLate(Fetch fetch, long now) {
        return now - fetch.lateAt() >= 0 && mayLose(fetch);
    }

    /** Whether somebody else may be asked too; the last of {@code maxRetries} further ones keeps the range until its timeout. */
    private boolean mayLose(Fetch fetch) {
        return !fetch.isOverdue() && table.lostBy(fetch.range().first()) <= config.get(StateTransferKeys.MAX_RETRIES);
    }

    /** Nanoseconds until {@link #look} has something to do; empty when nothing is waited for. */
    Optional<Long> nextLook() {
        long now = context.scheduler().nanoTime();
        long timeout = config.get(StateTransferKeys.RESPONSE_TIMEOUT).toNanos();
        Optional<Long> answer = table.fetches().stream()
                .map(fetch -> mayLose(fetch) ? fetch.lateAt() - now : fetch.progressAt() + timeout - now)
                .min(Long::compare)
                .map(wait -> Math.max(0, Math.min(LINK_CHECK, wait)));
        return Stream.of(answer, lane.untilLate(now), border.untilChange())
                .flatMap(Optional::stream)
                .min(Long::compare);
    }

    /** Begins a stream of the ordering service with the first block that is neither here nor on its way; returns its number. */
    long beginStream() {
        if (config.get(StateTransferKeys.NON_BLOCKING_COMMIT_MODE)) {
            return buffer.next();
        }
        long first = missing(buffer.next() + buffer.capacity())
                .firstRun()
                .map(BlockRange::first)
                .orElse(buffer.next() + buffer.capacity());
        lane.begin(first, context.scheduler().nanoTime());
        return first;
    }

    /** Whether a block that the stream would bring next is here or on its way from elsewhere. */
    boolean isElsewhere(long number) {
        return Long.compareUnsigned(number, buffer.next()) < 0 || buffer.holds(number) || table.covers(number);
    }
}
