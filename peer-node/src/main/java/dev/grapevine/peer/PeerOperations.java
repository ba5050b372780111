package dev.grapevine.peer;

import dev.grapevine.ledger.backup.PeerBackup;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.LedgerOperation;
import dev.grapevine.proto.admin.OperationReport;
import dev.grapevine.proto.admin.RebuildLedger;
import dev.grapevine.services.ServedChannels;
import dev.grapevine.services.admin.LedgerOperations;
import java.io.IOException;

/** Passes each long operation that an administrator requests to the code that carries it out. */
record PeerOperations(
        ServedChannels channels,
        PeerBackup backup,
        PeerPruning pruning,
        PeerVerification verification,
        PeerRepair repair)
        implements LedgerOperations.Work {
    @Override
    public OperationReport run(LedgerOperation wanted, Progress progress) throws IOException {
        OperationReport.Builder report = OperationReport.newBuilder();
        return switch (wanted.getKindCase()) {
            case PRUNE ->
                report.setPrune(pruning.run(wanted.getPrune(), progress)).build();
            case BACKUP ->
                report.setBackup(Backups.ofRunning(backup, channels, wanted.getBackup(), progress))
                        .build();
            case VERIFY ->
                report.setVerify(verification.run(wanted.getVerify(), progress)).build();
            case REPAIR ->
                report.setRepair(repair.run(wanted.getRepair(), progress)).build();
            case REBUILD -> {
                RebuildLedger request = wanted.getRebuild();
                channels.require(request.getChannel()).ledger().rebuild(request.getFrom(), progress);
                yield report.setRebuild(true).build();
            }
            case KIND_NOT_SET ->
                throw new IllegalArgumentException("this peer does not know the operation; upgrade it");
        };
    }
}
