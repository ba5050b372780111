package dev.grapevine.channel.spread;

import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.proto.PkiId;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Tells other peers of a block that we have, except those that it came from.
 *
 * @param place ours
 */
record Announcement(SpreadContext context, BlockName name, long place, boolean isLarge) {
    /** Distances on the ring at which others are told of blocks, some of them for each block. */
    private static final int DISTANCES = 3;

    /** No tree reaches the peers that pull, so each of them tells so many of those that follow it on the ring. */
    private static final int PULLERS = 8;

    /**
     * Announces the block to some peers, each a large power of two of steps away. Such peers are linked, since they probe each other, and are far
     * enough apart that a lost copy does not cut off a peer together with its informants.
     */
    void tell(Predicate<PkiId> lacking) {
        PeerRing ring = context.capable().get();
        int turn = (int) Long.remainderUnsigned(name.number(), DISTANCES);
        Set<PkiId> told = new LinkedHashSet<>();
        for (int digest = 0; digest < SpreadTuning.DIGESTS; digest++) {
            int steps = Math.max(1, Integer.highestOneBit(ring.size()) >> (turn + digest) % DISTANCES);
            PkiId next = ring.find(place, steps, peer -> lacking.test(peer) && !told.contains(peer));
            if (next != null) {
                told.add(next);
            }
        }
        if (context.audience().pulls(context.audience().self())) {
            ring.within(RingInterval.allBut(place)).stream()
                    .map(each -> each.member().pkiId())
                    .filter(context.audience()::pulls)
                    .limit(PULLERS)
                    .filter(lacking)
                    .forEach(told::add);
        }
        context.outbox().tell(told, name, isLarge);
    }

    /** Announces a large block to all neighbours. One that only heard of our height would request it by state transfer while the tree brings it. */
    void warnNeighbours(Predicate<PkiId> lacking) {
        if (isLarge) {
            Set<PkiId> neighbours = Set.copyOf(context.audience().neighbours());
            context.audience().capable().stream()
                    .map(NetworkMember::pkiId)
                    .filter(neighbours::contains)
                    .filter(lacking)
                    .forEach(peer -> context.outbox().warn(peer, name));
        }
    }

    /** Announces the block to the first receiver of our next block, so that the link exists by then. */
    void prepareNext() {
        PeerRing ring = context.capable().get();
        PkiId next = ring.find(ring.place(BlockName.start(name.number() + 1)) - 1, 1, any -> true);
        if (next != null && !context.audience().isLinked(next)) {
            context.outbox().tell(Set.of(next), name, isLarge);
        }
    }
}
