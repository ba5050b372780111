package dev.grapevine.peer.maintenance;

import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_BACKUP_DUE_TIMESTAMP_SECONDS;

import dev.grapevine.base.Printable;
import dev.grapevine.ledger.backup.PeerBackup;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.admin.BackupRequest;
import dev.grapevine.proto.admin.LedgerOperation;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import dev.grapevine.services.admin.LedgerOperations;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Backs up all channels when the newest backup is older than an interval, so the schedule survives a restart. */
final class ScheduledBackups {
    private static final Duration LEAST_GRACE = Duration.ofHours(1);
    private static final Duration LONGEST_PERIOD = Duration.ofMinutes(5);
    private static final LedgerOperation ALL_CHANNELS = LedgerOperation.newBuilder()
            .setBackup(BackupRequest.getDefaultInstance())
            .build();

    private final PeerBackup backup;
    private final Duration interval;
    private final Meters meters;
    private volatile Optional<String> failure = Optional.empty();

    /** When no backup was last seen to be due, by {@link System#nanoTime}. A hanging volume stops this too. */
    private volatile long lastCurrent = System.nanoTime();

    ScheduledBackups(PeerBackup backup, Duration interval, Meters meters) {
        this.backup = backup;
        this.interval = interval;
        this.meters = meters;
    }

    /** @param operations keeps the backup apart from an administrator's operations, and cancels it when the peer stops */
    void addTo(Schedule schedule, LedgerOperations operations) {
        markCurrent();
        if (!interval.isZero()) {
            Duration period = Collections.min(List.of(interval.dividedBy(4).plusMillis(1), LONGEST_PERIOD));
            schedule.control().execute(this::publish);
            schedule.every(period, () -> backUpIfDue(operations));
        }
    }

    private void backUpIfDue(LedgerOperations operations) {
        try {
            // A time in the future comes from a clock that was wrong.
            boolean isDue = Duration.between(newest(), Instant.now()).abs().compareTo(interval) >= 0;
            if (isDue && !backup.ledgers().joined().isEmpty()) {
                var unused = operations
                        .startIfIdle(ALL_CHANNELS)
                        .map(started -> started.whenComplete((report, cause) -> {
                            if (cause == null) {
                                markCurrent();
                            } else {
                                failed(cause);
                            }
                        }));
            } else {
                markCurrent();
            }
            publish();
        } catch (IOException | RuntimeException e) {
            failed(e);
        }
    }

    private void markCurrent() {
        lastCurrent = System.nanoTime();
        failure = Optional.empty();
    }

    private void failed(Throwable cause) {
        failure = Optional.of("has failed: " + Printable.of(Printable.reason(cause)));
    }

    Optional<HealthFinding> finding() {
        Duration due = Duration.ofNanos(System.nanoTime() - lastCurrent);
        boolean isOverdue = !interval.isZero() && due.compareTo(interval) > 0 && due.compareTo(LEAST_GRACE) > 0;
        return failure.or(() -> Optional.of("has been due for " + due.toMinutes() + " minutes")
                        .filter(text -> isOverdue))
                .map(reason -> Problem.BACKUP_FAILING.of("the scheduled backup", reason));
    }

    private Instant newest() {
        try {
            return backup.backups().newest(Optional.empty()).time();
        } catch (IOException noneOrUnreadable) {
            return Instant.EPOCH;
        }
    }

    private void publish() {
        long due = newest().plus(interval).getEpochSecond();
        LEDGER_BACKUP_DUE_TIMESTAMP_SECONDS.in(meters).set((double) due);
    }
}
