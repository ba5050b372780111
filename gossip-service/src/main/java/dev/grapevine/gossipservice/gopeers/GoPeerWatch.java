package dev.grapevine.gossipservice.gopeers;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.SharedBytes;
import dev.grapevine.base.time.Call;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.channel.GossipChannel;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.proto.PkiId;
import dev.grapevine.state.Ledger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the heights that the Go peers of this organisation announce in a channel. It names those that stay behind, and lets a peer that pushes
 * send them the last blocks from its ledger, because their state transfer is off by default. On the loop only.
 */
public final class GoPeerWatch {
    private static final Logger log = LoggerFactory.getLogger(GoPeerWatch.class);

    /** This is longer than a Go peer waits for private data. */
    private static final Duration STAYS_BEHIND = Duration.ofSeconds(75);

    /** This is longer than the interval at which a Go peer announces its height. */
    private static final Duration FIRST_REPETITION = Duration.ofSeconds(6);

    /** A peer has been behind at this height since a time, and is due to get the last blocks at another. */
    private record Stall(long height, long since, long due) {}

    private final Scheduler scheduler;
    private final GossipChannel channel;
    private final Ledger ledger;
    private final SharedBytes memory;
    private final int window;
    private Map<PkiId, Stall> stalls = new TreeMap<>();
    private boolean isReading;

    /** @param window how far behind its newest block a Go peer accepts a pushed one */
    public GoPeerWatch(Scheduler scheduler, GossipChannel channel, Ledger ledger, SharedBytes memory, int window) {
        this.scheduler = scheduler;
        this.channel = channel;
        this.ledger = ledger;
        this.memory = memory;
        this.window = window;
    }

    /** Compares their heights with the ledger. Call it about once a second. */
    public void look() {
        long now = scheduler.nanoTime();
        Map<PkiId, Stall> current = new TreeMap<>();
        for (NetworkMember member : channel.goPeers()) {
            channel.peer(member.pkiId())
                    .ifPresent(peer -> current.put(peer.pkiId(), stallOf(peer.pkiId(), peer.ledgerHeight(), now)));
        }
        stalls = current;
    }

    /** A peer that has just appeared is due at once. A known one may have blocks that it has not announced yet. */
    private Stall stallOf(PkiId peer, long height, long now) {
        Stall before = stalls.get(peer);
        if (before == null) {
            return new Stall(height, now, now);
        }
        boolean isStuck = before.height() == height && isBehind(before);
        return isStuck ? before : new Stall(height, now, now + FIRST_REPETITION.toNanos());
    }

    private boolean isBehind(Stall stall) {
        return Long.compareUnsigned(stall.height(), ledger.height()) < 0;
    }

    /** Sends the last blocks to one peer that is due, would accept them, and cannot pull them from memory. The wait doubles while that peer makes no progress. */
    public void sendLastBlocks() {
        long now = scheduler.nanoTime();
        long oldest = Math.max(ledger.first(), ledger.height() - window - 1);
        for (Map.Entry<PkiId, Stall> entry : stalls.entrySet()) {
            Stall stall = entry.getValue();
            boolean needsLedger = isBehind(stall) && stall.height() >= oldest && !channel.holds(stall.height());
            if (needsLedger && !isReading && now - stall.due() >= 0) {
                long wait = Math.max(FIRST_REPETITION.toNanos(), now - stall.since());
                entry.setValue(new Stall(stall.height(), stall.since(), now + wait));
                send(entry.getKey(), stall.height());
            }
        }
    }

    private void send(PkiId peer, long first) {
        isReading = true;
        Call.<List<ByteString>>make(
                scheduler::execute,
                answer -> ledger.read(first, ledger.height() - 1, memory.limit(0), answer),
                (blocks, failure) -> {
                    isReading = false;
                    if (blocks == null) {
                        log.warn(
                                "Cannot read blocks for Go followers: channel={} block={}",
                                channel.id(),
                                first,
                                failure);
                    } else if (stalls.containsKey(peer)) {
                        for (int index = 0; index < blocks.size(); index++) {
                            channel.pushStored(first + index, blocks.get(index), peer);
                        }
                        sendLastBlocks();
                    }
                });
    }

    /** A peer is no longer alive, or has restarted. */
    public void lost(PkiId peer) {
        stalls.remove(peer);
    }

    /** The Go peers that have long lacked a block of this peer, and have made no progress. */
    public List<ChannelPeer> stragglers() {
        long now = scheduler.nanoTime();
        return stalls.entrySet().stream()
                .filter(entry ->
                        isBehind(entry.getValue()) && now - entry.getValue().since() >= STAYS_BEHIND.toNanos())
                .flatMap(entry -> channel.peer(entry.getKey()).stream())
                .toList();
    }

    public void stop() {
        stalls.clear();
    }
}
