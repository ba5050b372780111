package dev.grapevine.interop.differential;

import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The ledger operations, with their weights in the random choice. */
enum Step {
    RESTART(1),
    TAKEOVER(8),
    ADOPTION(6),
    HAND_BACK(5),
    REPAIR(4),
    BACKUP(2),
    RESTORE(4),
    REBUILD(1),
    REBUILD_DBS(1),
    ROLLBACK(2),
    RESET(1),
    PRUNE(1),
    ARCHIVE_LOST(1),
    ARCHIVE_SWAPPED(1),
    ARCHIVE_DAMAGED(1),
    ARCHIVE_LEFT_OUT(1),
    SNAPSHOT(1),
    PAUSE(1),
    UNREADABLE(2);

    private final int weight;

    Step(int weight) {
        this.weight = weight;
    }

    /** Whether the step can run on an unprivileged subject. In the others, the test or a Go peer writes files as root. */
    boolean allowsServiceUser() {
        return switch (this) {
            case REPAIR, BACKUP, RESTORE, REBUILD, REBUILD_DBS, ROLLBACK, RESET, PRUNE, SNAPSHOT, PAUSE, UNREADABLE ->
                true;
            default -> false;
        };
    }

    static Step choose(Predicate<Step> isPossible, RandomGenerator random) {
        List<Step> lots = Stream.of(values())
                .filter(isPossible)
                .flatMap(step -> Collections.nCopies(step.weight, step).stream())
                .toList();
        return lots.get(random.nextInt(lots.size()));
    }
}
