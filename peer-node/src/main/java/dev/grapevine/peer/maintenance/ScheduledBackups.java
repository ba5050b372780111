package dev.grapevine.peer.maintenance;

import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_BACKUP_DUE_TIMESTAMP_SECONDS;

import dev.grapevine.ledger.backup.PeerBackup;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Printable;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.BackupRequest;
import dev.grapevine.proto.admin.BackupResult;
import dev.grapevine.services.ServedChannels;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Backs up all channels when the newest backup is older than an interval, so a restart neither repeats nor postpones a backup. */
final class ScheduledBackups {
    private static final Logger log = LoggerFactory.getLogger(ScheduledBackups.class);
    private static final Duration LONGEST_PERIOD = Duration.ofMinutes(5);

    private final PeerBackup backup;
    private final ServedChannels channels;
    private final Duration interval;
    private final Meters meters;

    ScheduledBackups(PeerBackup backup, ServedChannels channels, Duration interval, Meters meters) {
        this.backup = backup;
        this.channels = channels;
        this.interval = interval;
        this.meters = meters;
    }

    void addTo(Schedule schedule) {
        if (!interval.isZero()) {
            Duration period = Collections.min(List.of(interval.dividedBy(4).plusMillis(1), LONGEST_PERIOD));
            schedule.every(period, this::backUpIfDue);
        }
    }

    private void backUpIfDue() {
        try {
            if (!backup.ledgers().joined().isEmpty() && isDue()) {
                BackupResult unused =
                        Backups.ofRunning(backup, channels, BackupRequest.getDefaultInstance(), Progress.NONE);
                publish(Instant.now());
            }
        } catch (IOException | RuntimeException e) {
            log.warn("A scheduled backup failed; retrying: reason={}", Printable.reason(e));
        }
    }

    private boolean isDue() {
        Instant last;
        try {
            last = backup.backups().newest(Optional.empty()).time();
        } catch (IOException noneOrUnreadable) {
            last = Instant.EPOCH;
        }
        publish(last);
        // A time in the future comes from a clock that was wrong.
        return Duration.between(last, Instant.now()).abs().compareTo(interval) >= 0;
    }

    private void publish(Instant last) {
        LEDGER_BACKUP_DUE_TIMESTAMP_SECONDS.in(meters).set((double)
                last.plus(interval).getEpochSecond());
    }
}
