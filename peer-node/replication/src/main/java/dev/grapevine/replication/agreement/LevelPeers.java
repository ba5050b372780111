package dev.grapevine.replication.agreement;

import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.proto.PkiId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Holds a peer back from comparisons while it or this peer is catching up. A comparison transfers whole blocks, which would compete with
 * the missing blocks on a slow link. The delay is bounded, so a peer that stays behind is still compared.
 */
public final class LevelPeers {
    private static final int MOST_ANNOUNCEMENTS = 15;

    /** The greater of two heights at some time. Heights are rarely equal on a busy channel, so reaching this one counts as level. */
    private record Goal(long height, long since) {}

    private final Map<PkiId, Goal> goals = new HashMap<>();
    private final LongSupplier clock;
    private final long patience;

    /** @param heightInterval how often peers announce their heights */
    public LevelPeers(LongSupplier clock, Duration heightInterval) {
        this.clock = clock;
        this.patience = heightInterval.multipliedBy(MOST_ANNOUNCEMENTS).toNanos();
    }

    public List<ChannelPeer> among(List<ChannelPeer> peers, long ownHeight) {
        // A peer that returns has a new distance to cover.
        goals.keySet().retainAll(peers.stream().map(ChannelPeer::pkiId).collect(Collectors.toSet()));
        return peers.stream()
                .filter(peer -> admits(peer.pkiId(), peer.ledgerHeight(), ownHeight))
                .toList();
    }

    boolean admits(PkiId peer, long height, long ownHeight) {
        long now = clock.getAsLong();
        boolean ahead = Long.compareUnsigned(height, ownHeight) > 0;
        Goal goal = goals.computeIfAbsent(peer, id -> new Goal(ahead ? height : ownHeight, now));
        if (Long.compareUnsigned(ahead ? ownHeight : height, goal.height()) >= 0) {
            goals.remove(peer);
            return true;
        }
        return now - goal.since() >= patience;
    }
}
