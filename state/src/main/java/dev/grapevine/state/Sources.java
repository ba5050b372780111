package dev.grapevine.state;

import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.PkiId;
import dev.grapevine.state.lag.Heights;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The peers blocks can be fetched from. The next range goes to the source that will bring it first, judged by open requests and speed. Among
 * unmeasured sources our own organisation's come first, and the lot decides among equals. Each failure
 * and each late answer counts like half the speed.
 *
 * <p>For the findings {@code leader_behind} and {@code follower_behind}, the height of a peer that has failed three
 * requests for blocks counts only if over a third of the other peers have it too.
 *
 * <p>An orderer can be a source too, but its stream has no end. So the peer leaves it as many blocks as it delivers in 250 ms, and then reopens
 * the stream after the blocks that peers have supplied.
 */
final class Sources {
    private static final int MAX_SOURCES = 4096;

    /** Requests under way to one source; Fabric queues a hundred, of everybody. */
    private static final int IN_FLIGHT = 4;

    /** Two requests keep a link busy that needs this many nanoseconds for them. More would only delay its other messages. */
    private static final double LONG_BACKLOG = 3e9;

    /** A source of another organisation is preferred only if it is this much faster. */
    private static final double FOREIGN = 2;

    private static final int MUCH_FASTER = 4;

    /** A response that keeps arriving may hold a block of Fabric's preferred size, however small the blocks before it were. */
    private static final long LARGE_BLOCK_BYTES = 2L << 20;

    /** Ten megabytes a second, for a source that nothing is known of when nothing is known of any. */
    private static final double FIRST_GUESS = 0.01;

    /** A source and what it has announced at this moment. */
    record Offer(ChannelPeers.Candidate candidate, Source source) {
        boolean has(long number) {
            return isAbove(number) && Long.compareUnsigned(candidate.first(), number) <= 0;
        }

        boolean isAbove(long number) {
            return Long.compareUnsigned(candidate.height(), number) > 0;
        }

        /** A Go peer does not announce its first block, so only its failures show that it lacks one. */
        boolean serves(long number) {
            return has(number) && (candidate.revision() > 0 || !source.score().isDoubtful());
        }
    }

    private final ChannelPeers peers;
    private final Scheduler scheduler;
    private final Map<PkiId, Source> known = new LinkedHashMap<>();

    Sources(ChannelPeers peers, Scheduler scheduler) {
        this.peers = peers;
        this.scheduler = scheduler;
    }

    /** Everybody there is now. */
    List<Offer> offers() {
        return peers.peers().stream()
                .map(candidate -> new Offer(candidate, of(candidate.pkiId())))
                .toList();
    }

    private Source of(PkiId peer) {
        Source source = known.get(peer);
        if (source == null) {
            makeRoom();
            source = new Source(peer);
            known.put(peer, source);
        }
        return source;
    }

    private void makeRoom() {
        if (known.size() >= MAX_SOURCES) {
            known.values().stream()
                    .filter(source -> source.requests() == 0)
                    .findFirst()
                    .ifPresent(source -> known.remove(source.peer()));
        }
    }

    /**
     * Chooses the source to ask for block {@code number} and the following blocks: none if no peer has the block, or if the fastest source has
     * enough open requests.
     *
     * @param bytes about how many will be asked for
     */
    Optional<Offer> best(List<Offer> offers, long number, long bytes) {
        long now = scheduler.nanoTime();
        double fastest = offers.stream()
                .mapToDouble(offer -> offer.source().bytesPerNano(now, 0))
                .max()
                .orElse(0);
        double guess = fastest > 0 ? fastest : FIRST_GUESS;
        Offer best = null;
        double least = Double.MAX_VALUE;
        int equals = 0;
        for (Offer offer : offers) {
            if (!offer.has(number)
                    || !mayBeAsked(offer.source(), now)
                    || peers.isPushing(offer.source().peer(), number)) {
                continue;
            }
            double completion = completion(offer, bytes, guess, now);
            equals = completion < least ? 1 : completion == least ? equals + 1 : equals;
            if (completion < least || (completion == least && scheduler.random().nextInt(equals) == 0)) {
                best = offer;
                least = completion;
            }
        }
        return Optional.ofNullable(best).filter(offer -> hasRoom(offer.source(), now));
    }

    /** A doubtful or late source has to answer one request before it gets another. Nobody waits for a busy source on a slow link. */
    private boolean mayBeAsked(Source source, long now) {
        if ((source.overdue() > 0 || !hasRoom(source, now)) && peers.isSending(source.peer())) {
            return false;
        }
        boolean doubted = source.score().isDoubtful() || source.overdue() > 0;
        return !source.score().rests(now) && !(doubted && source.requests() > source.overdue());
    }

    /** One that was never measured gets one request: whoever is known first would be asked for everything else, by every newcomer. */
    private static boolean hasRoom(Source source, long now) {
        if (!source.isMeasured(now)) {
            return source.requests() == 0;
        }
        boolean isSlow = source.completion(0, source.bytesPerNano(now, 0)) > LONG_BACKLOG;
        return source.requests() < (isSlow ? 2 : IN_FLIGHT);
    }

    /** Nanoseconds until it will have brought the bytes; each failure and each late answer makes it half as attractive. */
    private static double completion(Offer offer, long bytes, double guess, long now) {
        Source source = offer.source();
        double completion = source.completion(bytes, source.bytesPerNano(now, guess));
        double doubt = 1 << (source.score().failures() + source.overdue());
        return completion * doubt * (offer.candidate().ownOrganisation() ? 1 : FOREIGN);
    }

    /**
     * Whether another source should be asked for a range that is arriving slowly. That does not help if our own link is the bottleneck.
     *
     * @param mayGuess whether an idle source of unknown speed is worth a try
     */
    boolean hasFasterThan(Fetch slow, List<Offer> offers, boolean mayGuess) {
        long now = scheduler.nanoTime();
        return offers.stream()
                .filter(offer -> offer.source() != slow.source()
                        && offer.has(slow.range().first()))
                .map(Offer::source)
                .filter(other -> mayBeAsked(other, now) && !peers.isSending(other.peer()) && !other.isCrowded(now))
                .anyMatch(other -> other.isMeasured(now)
                        ? MUCH_FASTER * other.provenCompletion(Math.max(slow.bytes(), LARGE_BLOCK_BYTES))
                                < now - slow.sentAt()
                        : mayGuess && other.requests() == 0);
    }

    boolean hasMeasuredBeside(Source source) {
        return known.values().stream().anyMatch(other -> other != source && other.isMeasured(scheduler.nanoTime()));
    }

    /** Whether anybody says to have more than so many blocks. */
    boolean isAnyAbove(long height) {
        return !peers.above(height).isEmpty();
    }

    /** The greatest height that any peer announces; {@code least} if none is greater. */
    long greatestHeight(long least) {
        return peers.above(least).stream().map(ChannelPeers.Candidate::height).reduce(least, Heights::greater);
    }

    /** The greatest height announced by peers that do not rest after a failure; {@code least} if none is greater. */
    long greatestCredibleHeight(long least) {
        long now = scheduler.nanoTime();
        long greatest = least;
        for (ChannelPeers.Candidate candidate : peers.above(least)) {
            if (Long.compareUnsigned(candidate.height(), greatest) > 0
                    && !of(candidate.pkiId()).score().rests(now)) {
                greatest = candidate.height();
            }
        }
        return greatest;
    }
}
