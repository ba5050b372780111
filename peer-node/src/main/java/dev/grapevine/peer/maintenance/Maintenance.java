package dev.grapevine.peer.maintenance;

import dev.grapevine.base.settings.LedgerKeys;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.ledger.backup.PeerBackup;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.peer.config.LedgerSettings;
import dev.grapevine.peer.config.LoadedOptions;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.LedgerOperation;
import dev.grapevine.proto.admin.OperationReport;
import dev.grapevine.proto.admin.RebuildLedger;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.services.ChannelReports;
import dev.grapevine.services.ServedChannels;
import dev.grapevine.services.admin.LedgerOperations;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Maintains the ledgers of a running peer, at an administrator's request and on a schedule. */
public final class Maintenance implements LedgerOperations.Work {
    private final ServedChannels channels;
    private final PeerBackup backup;
    private final ScheduledBackups scheduledBackups;
    private final PeerPruning pruning;
    private final PeerVerification verification;
    private final PeerRepair repair;

    /** @param members returns the addresses of the peers that a repair asks for a channel's blocks */
    public Maintenance(
            LoadedOptions options,
            LedgerDirectory ledgers,
            RunningChannels running,
            ChannelReports reports,
            Function<ChannelId, List<String>> members,
            Meters meters) {
        channels = running.open();
        pruning = new PeerPruning(channels, options);
        backup = LedgerSettings.backup(options.nodeOptions().storage(), options.settings(), ledgers);
        scheduledBackups = new ScheduledBackups(backup, options.get(LedgerKeys.BACKUPS_INTERVAL), meters);
        verification = new PeerVerification(channels, options, meters, Instant::now);
        repair = new PeerRepair(options, ledgers, running, reports, members, verification);
    }

    /** Starts the timers, whose work runs on {@code control}. */
    public void begin(Scheduler loop, Executor control, LedgerOperations operations) {
        Schedule schedule = new Schedule(loop, control);
        pruning.addTo(schedule);
        scheduledBackups.addTo(schedule, operations);
        schedule.every(PeerVerification.PERIOD, verification::verifyDue);
    }

    public PeerPruning pruning() {
        return pruning;
    }

    public List<HealthFinding> findings() {
        return scheduledBackups.finding().stream().toList();
    }

    @Override
    public OperationReport run(LedgerOperation wanted, Progress progress) throws IOException {
        OperationReport.Builder report = OperationReport.newBuilder();
        return switch (wanted.getKindCase()) {
            case PRUNE ->
                report.setPrune(pruning.run(wanted.getPrune(), progress)).build();
            case REBIND ->
                report.setRebind(pruning.rebind(wanted.getRebind(), progress)).build();
            case BACKUP ->
                report.setBackup(Backups.ofRunning(backup, channels, wanted.getBackup(), progress))
                        .build();
            case ERASE ->
                report.setErase(new Erasures(channels, backup.ledgers(), backup.backups())
                                .run(wanted.getErase(), progress))
                        .build();
            case VERIFY ->
                report.setVerify(verification.run(wanted.getVerify(), progress)).build();
            case REPAIR ->
                report.setRepair(repair.run(wanted.getRepair(), progress)).build();
            case REBUILD -> {
                RebuildLedger request = wanted.getRebuild();
                RocksLedger ledger = channels.require(request.getChannel()).ledger();
                if (request.getApplyRelease()) {
                    ledger.rebuildUnderRelease(request.getFrom(), progress);
                } else {
                    ledger.rebuild(request.getFrom(), progress);
                }
                yield report.setRebuild(true).build();
            }
            case KIND_NOT_SET ->
                throw new IllegalArgumentException("this peer does not know the operation; upgrade it");
        };
    }
}
