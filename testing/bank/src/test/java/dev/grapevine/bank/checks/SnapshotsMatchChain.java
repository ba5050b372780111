package dev.grapevine.bank.checks;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** A snapshot is of the requested block, carries that block's commit hash, and equals every other peer's snapshot of that block. */
public final class SnapshotsMatchChain implements Check {
    /**
     * A completed snapshot.
     *
     * @param minBlock the requested block, or the peer's last block before a request for an immediate snapshot
     */
    public record Snapshot(PeerId peer, long minBlock, long block, String commitHash, String snapshotHash) {}

    @Override
    public Stream<String> violations(Journal journal, Chain chain) {
        Map<Long, Snapshot> first = new HashMap<>();
        return journal.all(Snapshot.class).stream().flatMap(snapshot -> {
            Snapshot reference = first.computeIfAbsent(snapshot.block(), block -> snapshot);
            if (snapshot.block() < snapshot.minBlock()) {
                return Stream.of("a snapshot is labelled with an earlier block than was requested: " + snapshot);
            }
            if (snapshot.block() < chain.height()
                    && !snapshot.commitHash()
                            .equals(chain.block(snapshot.block()).commitHash())) {
                return Stream.of("a snapshot has a different commit hash than its block: " + snapshot);
            }
            return snapshot.snapshotHash().equals(reference.snapshotHash())
                    ? Stream.empty()
                    : Stream.of("two snapshots of one block differ: " + snapshot + " and " + reference);
        });
    }
}
