package dev.grapevine.peer.maintenance;

import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_BACKUP_DUE_TIMESTAMP_SECONDS;

import dev.grapevine.ledger.backup.PeerBackup;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Printable;
import dev.grapevine.proto.admin.BackupRequest;
import dev.grapevine.proto.admin.LedgerOperation;
import dev.grapevine.services.admin.LedgerOperations;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backs up all channels when the newest backup is older than an interval, so the schedule survives a restart.
 *
 * @param operations keeps the backup apart from an administrator's operations, and cancels it when the peer stops
 */
record ScheduledBackups(PeerBackup backup, LedgerOperations operations, Duration interval, Meters meters) {
    private static final Logger log = LoggerFactory.getLogger(ScheduledBackups.class);
    private static final Duration LONGEST_PERIOD = Duration.ofMinutes(5);
    private static final LedgerOperation ALL_CHANNELS = LedgerOperation.newBuilder()
            .setBackup(BackupRequest.getDefaultInstance())
            .build();

    void addTo(Schedule schedule) {
        if (!interval.isZero()) {
            Duration period = Collections.min(List.of(interval.dividedBy(4).plusMillis(1), LONGEST_PERIOD));
            schedule.control().execute(this::publish);
            schedule.every(period, this::backUpIfDue);
        }
    }

    private void backUpIfDue() {
        try {
            // A time in the future comes from a clock that was wrong.
            boolean isDue = Duration.between(newest(), Instant.now()).abs().compareTo(interval) >= 0;
            if (isDue && !backup.ledgers().joined().isEmpty()) {
                operations.startIfIdle(ALL_CHANNELS);
            }
            publish();
        } catch (IOException | RuntimeException e) {
            log.warn("Operation failed: operation=backup reason={}", Printable.reason(e));
        }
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
