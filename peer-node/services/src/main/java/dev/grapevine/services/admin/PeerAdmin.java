package dev.grapevine.services.admin;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.admin.AcceptLossRequest;
import dev.grapevine.proto.admin.AcceptLossResult;
import dev.grapevine.proto.admin.BackupRequest;
import dev.grapevine.proto.admin.BackupResult;
import dev.grapevine.proto.admin.ChannelStatusResponse;
import dev.grapevine.proto.admin.EraseRequest;
import dev.grapevine.proto.admin.EraseResult;
import dev.grapevine.proto.admin.LedgerOperation;
import dev.grapevine.proto.admin.MissingPrivateData;
import dev.grapevine.proto.admin.OperationReport;
import dev.grapevine.proto.admin.PruneRequest;
import dev.grapevine.proto.admin.PruneResult;
import dev.grapevine.proto.admin.RebindRequest;
import dev.grapevine.proto.admin.RebindResult;
import dev.grapevine.proto.admin.RebuildLedger;
import dev.grapevine.proto.admin.RepairRequest;
import dev.grapevine.proto.admin.RepairResult;
import dev.grapevine.proto.admin.UncommittedFilter;
import dev.grapevine.proto.admin.UncommittedSets;
import dev.grapevine.proto.admin.VerifyRequest;
import dev.grapevine.proto.admin.VerifyResult;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.OperationRefusedException;
import dev.grapevine.proto.api.PublicApi;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Administers the ledgers of a running peer. Applications get it from {@code GossipPeer.admin()}, and the {@code
 * grapevine} commands reach the same object over gRPC.
 *
 * <p>All methods are thread-safe and return at once. The requests and results are the protobuf messages of {@code
 * grapevine/admin.proto}, which describes their fields. A future completes on a thread of the peer, which a dependent
 * action must not block. It fails with one of these causes:
 *
 * <ul>
 *   <li>{@link IllegalArgumentException} if the request is wrong, for example because the channel is not joined;
 *   <li>{@link OperationRefusedException} if the operation is impossible at present, usually because of a condition that
 *       {@link #status} lists;
 *   <li>{@link java.io.IOException}, {@link java.io.UncheckedIOException} or {@code LedgerException} if the disk fails;
 *   <li>{@link java.util.concurrent.TimeoutException} if the event loop is overloaded and does not respond;
 *   <li>{@link java.util.concurrent.CancellationException} if the peer is stopping or has stopped.
 * </ul>
 *
 * <p>Backup, pruning, erasure, verification, repair and the check before a rebuild are <em>long operations</em>. A peer runs one
 * at a time and refuses a second one. Cancelling the future, or stopping the peer, ends the operation at its next safe
 * point, and a new operation is refused until then. Its {@link Progress} is called on the operation's thread, with at
 * most two reports a second.
 */
@PublicApi
public sealed interface PeerAdmin permits LocalAdmin {
    /** Backs up all channels. */
    default CompletableFuture<BackupResult> backup() {
        return backup(BackupRequest.getDefaultInstance(), Progress.NONE);
    }

    /**
     * Writes a backup to {@code ledger.backups.rootDir} while the peer keeps committing. {@code StoppedPeer.restore}
     * restores it.
     */
    default CompletableFuture<BackupResult> backup(BackupRequest request, Progress progress) {
        return resultOf(LedgerOperation.newBuilder().setBackup(request), progress, OperationReport::getBackup);
    }

    /** Removes all blocks of a channel except the newest {@code keep}. */
    default CompletableFuture<PruneResult> prune(ChannelId channel, long keep) {
        return prune(
                PruneRequest.newBuilder()
                        .setChannel(channel.name())
                        .setKeep(keep)
                        .build(),
                Progress.NONE);
    }

    /** Removes or archives old blocks. The state and the key history stay, but the ledger can then be rebuilt only if the archive has all blocks. */
    default CompletableFuture<PruneResult> prune(PruneRequest request, Progress progress) {
        return resultOf(LedgerOperation.newBuilder().setPrune(request), progress, OperationReport::getPrune);
    }

    /** Binds a ledger to the configured archive as it is, or to none. The result says which blocks that gives up, and whether it was done. */
    default CompletableFuture<RebindResult> rebind(RebindRequest request, Progress progress) {
        return resultOf(LedgerOperation.newBuilder().setRebind(request), progress, OperationReport::getRebind);
    }

    /**
     * Removes purged and expired private data from the peer's files now, and not only within the hour. The result says how far that has come,
     * and which backups still hold purged data. An obstacle is listed in the result and does not fail the future.
     */
    default CompletableFuture<EraseResult> erase(EraseRequest request, Progress progress) {
        return resultOf(LedgerOperation.newBuilder().setErase(request), progress, OperationReport::getErase);
    }

    /** Checks ledgers, their archives and chaincode packages. Damage is listed in the result and does not fail the future. */
    default CompletableFuture<VerifyResult> verify(VerifyRequest request, Progress progress) {
        return resultOf(LedgerOperation.newBuilder().setVerify(request), progress, OperationReport::getVerify);
    }

    /**
     * Repairs damaged ledgers. A damaged channel is closed meanwhile, which ends its listeners and streams. The result
     * names each ledger that could not be repaired.
     */
    default CompletableFuture<RepairResult> repair(RepairRequest request, Progress progress) {
        return resultOf(LedgerOperation.newBuilder().setRepair(request), progress, OperationReport::getRepair);
    }

    /**
     * Starts to recompute a channel's validation codes, state and indexes from its blocks. The ledger is checked for
     * damage first, and the future completes when the rebuild is scheduled. The rebuild has ended when the validated
     * height in {@link #status} equals the height.
     *
     * @param from the first block that is validated again; earlier blocks keep their validation codes
     */
    default CompletableFuture<Void> rebuild(ChannelId channel, long from) {
        RebuildLedger.Builder request =
                RebuildLedger.newBuilder().setChannel(channel.name()).setFrom(from);
        return resultOf(LedgerOperation.newBuilder().setRebuild(request), Progress.NONE, scheduled -> null);
    }

    /** As {@link #rebuild}, but the blocks from {@code from} on get the rules that {@code ledger.fabricRelease} names now, which may change their codes. */
    default CompletableFuture<Void> rebuildUnderRelease(ChannelId channel, long from) {
        RebuildLedger.Builder request = RebuildLedger.newBuilder()
                .setChannel(channel.name())
                .setFrom(from)
                .setApplyRelease(true);
        return resultOf(LedgerOperation.newBuilder().setRebuild(request), Progress.NONE, scheduled -> null);
    }

    /**
     * Takes a snapshot in Fabric's format at the last committed block, and returns its directory once it is written.
     * This is refused during a rebuild, and on a forked peer.
     */
    CompletableFuture<Path> snapshot(ChannelId channel);

    /**
     * Schedules a snapshot, as {@code peer snapshot submitrequest} does. The request survives a restart.
     *
     * @param block the snapshot's last block, or 0 for the last committed one
     * @return the number of that block, or the reason for a refusal
     */
    CompletableFuture<Verdict<Long>> requestSnapshot(ChannelId channel, long block);

    /** Withdraws a snapshot request. This is refused if there is none, or if the snapshot is being written. */
    CompletableFuture<Verdict<Long>> cancelSnapshot(ChannelId channel, long block);

    /** Returns the blocks whose snapshots are scheduled or being written, in ascending order. */
    CompletableFuture<List<Long>> pendingSnapshots(ChannelId channel);

    /**
     * Counts the private write sets that this peer should have and lacks.
     *
     * @param limit the maximum number of write sets that are also listed one by one, up to 10,000
     */
    CompletableFuture<MissingPrivateData> missingPrivateData(ChannelId channel, int limit);

    /**
     * Requests all missing private data from other peers again, without waiting for their responses. The result is that
     * of {@link #missingPrivateData}.
     */
    CompletableFuture<MissingPrivateData> reconcile(ChannelId channel, int limit);

    /**
     * Accepts the loss of the private data that a channel's committed blocks lack. Queries and {@code
     * DeliverWithPrivateData} then omit that data instead of failing, also after a restart. The peer still stores it if
     * it arrives. This is refused while the peer cannot tell yet what it lacks, as during a rebuild.
     */
    CompletableFuture<AcceptLossResult> acceptLoss(AcceptLossRequest request);

    /**
     * Counts the private write sets that wait for their transactions in the transient store.
     *
     * @param limit the maximum number of write sets that are also listed one by one, up to 10,000
     */
    CompletableFuture<UncommittedSets> uncommittedPrivateData(ChannelId channel, UncommittedFilter filter, int limit);

    /**
     * Drops write sets from the transient store, and reports them as {@link #uncommittedPrivateData} does. If their
     * transactions are committed later, the data is lost, unless another peer has it.
     *
     * @param filter must have an age or a transaction ID
     */
    CompletableFuture<UncommittedSets> dropUncommittedPrivateData(
            ChannelId channel, UncommittedFilter filter, int limit);

    /** Reports a channel's heights, leader and chaincodes, and whether other peers agree with this one. */
    CompletableFuture<ChannelStatusResponse> status(ChannelId channel);

    /** Leaves a channel, even one that cannot be opened, and keeps its ledger. This is refused if it is not joined. */
    CompletableFuture<Verdict<ChannelId>> leave(ChannelId channel);

    /** Runs any long operation. */
    @Internal
    CompletableFuture<OperationReport> run(LedgerOperation operation, Progress progress);

    private <T> CompletableFuture<T> resultOf(
            LedgerOperation.Builder operation, Progress progress, Function<OperationReport, T> field) {
        CompletableFuture<OperationReport> report = run(operation.build(), progress);
        CompletableFuture<T> result = report.thenApply(field);
        // A dependent future does not pass its cancellation on by itself.
        CompletableFuture<T> unused = result.whenComplete((done, failure) -> report.cancel(false));
        return result;
    }
}
