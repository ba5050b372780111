package dev.grapevine.gossipservice;

import dev.grapevine.base.Printable;
import dev.grapevine.base.time.Backoff;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the peer to ask for a block's validation codes, and remembers why others have failed. It runs on the event loop. */
final class CodeSources {
    private static final Backoff PAUSES = Backoff.doubling(Duration.ofSeconds(1), Duration.ofSeconds(16));
    private static final int MAX_NAMED = 5;

    private record Failure(String reason, int streak, long at) {}

    private final Supplier<List<ChannelPeer>> wholePeers;
    private final MspId organisation;
    private final Scheduler loop;
    private final Map<PkiId, Failure> failures = new HashMap<>();

    /** @param wholePeers returns the channel's live peers that validate, of all organisations */
    CodeSources(Supplier<List<ChannelPeer>> wholePeers, MspId organisation, Scheduler loop) {
        this.wholePeers = wholePeers;
        this.organisation = organisation;
        this.loop = loop;
    }

    private Stream<ChannelPeer> trusted() {
        return wholePeers.get().stream().filter(peer -> peer.organisation().equals(organisation));
    }

    private Stream<ChannelPeer> usable(long number) {
        return trusted().filter(peer -> peer.firstBlock() <= number && !isBackingOff(peer));
    }

    private boolean isBackingOff(ChannelPeer peer) {
        Failure last = failures.get(peer.pkiId());
        return last != null
                && loop.nanoTime() - last.at() < PAUSES.after(last.streak() + 1).toNanos();
    }

    private Optional<Failure> failure(ChannelPeer peer) {
        return Optional.ofNullable(failures.get(peer.pkiId()));
    }

    /** Returns a peer as it describes itself now, unless it has died, left or lost its membership. */
    Optional<ChannelPeer> find(PkiId id) {
        return trusted().filter(peer -> peer.pkiId().equals(id)).findAny();
    }

    /** Announced heights are some seconds old, so a peer that seems to lack the block is still the last choice. */
    Optional<ChannelPeer> choose(long number) {
        failures.keySet().retainAll(trusted().map(ChannelPeer::pkiId).collect(Collectors.toSet()));
        return usable(number)
                .min(Comparator.<ChannelPeer, Boolean>comparing(peer -> peer.ledgerHeight() <= number)
                        .thenComparingLong(
                                peer -> failure(peer).map(Failure::at).orElse(Long.MIN_VALUE))
                        .thenComparing(ChannelPeer::ledgerHeight, Comparator.reverseOrder()));
    }

    /** Returns the greatest height among the peers that may be asked for a block. */
    long highest(long number) {
        return usable(number).mapToLong(ChannelPeer::ledgerHeight).max().orElse(0);
    }

    void failed(ChannelPeer peer, String reason) {
        int streak = failure(peer).map(last -> last.streak() + 1).orElse(0);
        failures.put(peer.pkiId(), new Failure(reason, streak, loop.nanoTime()));
    }

    void succeeded(ChannelPeer peer) {
        failures.remove(peer.pkiId());
    }

    /** Says why the peers have not supplied a block's codes. */
    String explain(long number) {
        return trusted()
                .limit(MAX_NAMED)
                .map(peer -> Printable.of(peer.member().preferredEndpoint() + " " + explain(peer, number)))
                .reduce((one, other) -> one + "; " + other)
                .orElse("no whole peer of " + organisation + " is alive in the channel");
    }

    private String explain(ChannelPeer peer, long number) {
        return peer.firstBlock() > number
                ? "begins with block " + peer.firstBlock()
                : "is at height " + peer.ledgerHeight()
                        + failure(peer).map(last -> " and " + last.reason()).orElse("");
    }
}
