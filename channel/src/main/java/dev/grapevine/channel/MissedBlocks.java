package dev.grapevine.channel;

import static dev.grapevine.proto.metrics.BlockMetrics.GOSSIP_MISSED_BLOCKS_SENT;

import dev.grapevine.base.time.Alarm;
import dev.grapevine.channel.store.BlockStore;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.proto.PkiId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Pushes to the plain Fabric peers of our organisation the blocks that they have missed. By themselves they find a gap with a pull, every four
 * seconds, as long as it is among the newest blocks, and else with their anti-entropy, every ten seconds.
 *
 * <p>One of us looks after each of them. While blocks come it says hello once a second, as for a pull; the digest tells what the plain
 * peer holds, and what was here a second before and is not there is pushed to it, each block once. Older blocks are left to the peer's state
 * transfer, since a Fabric peer refuses old pushed blocks.
 */
final class MissedBlocks {
    /** How long a block may be on its way. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final NodePorts ports;
    private final ChannelView view;
    private final BlockStore store;
    private final int window;
    private final Alarm alarm;
    /** By peer: the first block that it was not sent yet. */
    private final Map<PkiId, Long> sentBelow = new HashMap<>();

    private List<NetworkMember> lookedAfter = List.of();
    private Zones.@Nullable Group lookedAfterOf;
    private long height;
    private long heightAtAlarm;
    private long due;

    /** @param window how far behind the newest block one may be that a plain peer holds or takes by push */
    MissedBlocks(NodePorts ports, ChannelView view, BlockStore store, int window) {
        this.ports = ports;
        this.view = view;
        this.store = store;
        this.window = window;
        this.alarm = new Alarm(ports.scheduler());
    }

    /** The plain peers that we look after; all of them if we are one ourselves. */
    List<NetworkMember> lookedAfter() {
        Zones.Group organisation = view.ownOrganisation();
        if (!organisation.equals(lookedAfterOf)) {
            lookedAfterOf = organisation;
            lookedAfter = organisation.plain().stream()
                    .filter(plain -> isNearest(plain.pkiId(), organisation.capable()))
                    .toList();
            sentBelow.keySet().removeIf(peer -> lookedAfter.stream().noneMatch(member -> peer.equals(member.pkiId())));
        }
        return lookedAfter;
    }

    /** Whether no other that shares our extensions has a PKI-ID with more leading bits like that of a plain peer. */
    private boolean isNearest(PkiId plain, List<NetworkMember> others) {
        long ours = ports.self().pkiId().lead() ^ plain.lead();
        return others.stream()
                .noneMatch(other -> Long.compareUnsigned(other.pkiId().lead() ^ plain.lead(), ours) < 0);
    }

    /**
     * So many blocks are committed here.
     *
     * @param look asks the peers that we look after for their digests
     */
    void committed(long newHeight, Runnable look) {
        height = newHeight;
        if (!alarm.isSet()
                && store.remembers(newHeight - 1)
                && view.isSpreading()
                && !lookedAfter().isEmpty()) {
            heightAtAlarm = newHeight;
            alarm.set(PATIENCE, () -> ripen(look));
        }
    }

    private void ripen(Runnable look) {
        due = heightAtAlarm;
        if (height != due) {
            heightAtAlarm = height;
            alarm.set(PATIENCE, () -> ripen(look));
        }
        look.run();
    }

    /** A plain peer holds these of the newest blocks, at least one. */
    void compare(PkiId peer, Set<Long> held) {
        if (!view.isSpreading() || lookedAfter().stream().noneMatch(member -> peer.equals(member.pkiId()))) {
            return;
        }
        long newest =
                Math.max(due, held.stream().mapToLong(Long::longValue).max().orElse(0) + 1);
        long first = Math.max(view.heightOf(peer), newest - window);
        boolean within = first == view.heightOf(peer) || held.contains(first - 1);
        for (long number = Math.max(first, sentBelow.getOrDefault(peer, 0L)); within && number < due; number++) {
            if (!held.contains(number) && view.mayHave(peer, number)) {
                send(number, peer);
            }
        }
    }

    private void send(long number, PkiId peer) {
        store.get(number)
                .flatMap(block -> ports.membership().lookup(peer).map(member -> {
                    ports.comm().send(block, member.remotePeer());
                    return number;
                }))
                .ifPresent(sent -> {
                    sentBelow.put(peer, sent + 1);
                    GOSSIP_MISSED_BLOCKS_SENT.in(ports.meters()).increment();
                });
    }

    void stop() {
        alarm.cancel();
    }
}
