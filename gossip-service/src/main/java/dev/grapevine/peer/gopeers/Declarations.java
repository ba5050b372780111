package dev.grapevine.peer.gopeers;

import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.time.Scheduler;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Knows the winner of the organisation's election, also at a peer that takes no part in it. On the loop only. */
final class Declarations {
    private final Scheduler scheduler;
    private final Duration life;
    private final Map<PkiId, Long> declaredAt = new TreeMap<>();

    Declarations(Scheduler scheduler, Duration life) {
        this.scheduler = scheduler;
        this.life = life;
    }

    void declared(PkiId leader) {
        declaredAt.put(leader, scheduler.nanoTime());
    }

    void lost(PkiId peer) {
        declaredAt.remove(peer);
    }

    /** Of several leaders, all but the smallest step down. */
    Optional<PkiId> winner() {
        declaredAt.values().removeIf(time -> scheduler.nanoTime() - time >= life.toNanos());
        return declaredAt.keySet().stream().findFirst();
    }
}
