package dev.grapevine.services.admin;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.export.SnapshotRequests;
import dev.grapevine.ledger.pvtstore.ChannelPrivateData;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.node.Callbacks;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.admin.AcceptLossRequest;
import dev.grapevine.proto.admin.AcceptLossResult;
import dev.grapevine.proto.admin.CatchUp;
import dev.grapevine.proto.admin.ChaincodeStatus;
import dev.grapevine.proto.admin.ChannelStatusResponse;
import dev.grapevine.proto.admin.LedgerOperation;
import dev.grapevine.proto.admin.MissingPrivateData;
import dev.grapevine.proto.admin.OperationReport;
import dev.grapevine.proto.admin.UncommittedFilter;
import dev.grapevine.proto.admin.UncommittedSets;
import dev.grapevine.proto.api.OperationRefusedException;
import dev.grapevine.services.ChannelAdministration;
import dev.grapevine.services.ChannelReports;
import dev.grapevine.services.Leadership;
import dev.grapevine.services.NotJoinedException;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import dev.grapevine.state.CatchUpProgress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Administers the peer of this process.
 *
 * @param services runs the calls that read or write the disk, and completes the futures of the event loop
 */
public record LocalAdmin(
        ServedChannels channels,
        ChannelAdministration membership,
        ChannelReports reports,
        Function<ChannelId, List<ChaincodeStatus>> chaincodes,
        LedgerOperations operations,
        Executor services)
        implements PeerAdmin {
    private static final int MAX_LISTED_SETS = 10_000;

    @Override
    public CompletableFuture<OperationReport> run(LedgerOperation operation, Progress progress) {
        return operations.run(operation, progress);
    }

    @Override
    public CompletableFuture<Path> snapshot(ChannelId channel) {
        return onServices(
                channel,
                served ->
                        served.ledger().snapshots().takeNow().whenCompleteAsync((directory, failure) -> {}, services));
    }

    @Override
    public CompletableFuture<Verdict<Long>> requestSnapshot(ChannelId channel, long block) {
        return withSnapshots(channel, snapshots -> snapshots.submit(block));
    }

    @Override
    public CompletableFuture<Verdict<Long>> cancelSnapshot(ChannelId channel, long block) {
        return withSnapshots(channel, snapshots -> snapshots.cancel(block));
    }

    @Override
    public CompletableFuture<List<Long>> pendingSnapshots(ChannelId channel) {
        return withSnapshots(channel, SnapshotRequests::pending);
    }

    private <T> CompletableFuture<T> withSnapshots(ChannelId channel, Function<SnapshotRequests, T> action) {
        return onServices(channel, served -> CompletableFuture.completedFuture(action.apply(snapshots(served))));
    }

    private static SnapshotRequests snapshots(ServedChannel channel) {
        channel.ledger().requireOpen();
        return channel.ledger().snapshots();
    }

    @Override
    public CompletableFuture<MissingPrivateData> missingPrivateData(ChannelId channel, int limit) {
        return missing(channel, /* reconcile= */ false, limit);
    }

    @Override
    public CompletableFuture<MissingPrivateData> reconcile(ChannelId channel, int limit) {
        return missing(channel, /* reconcile= */ true, limit);
    }

    private CompletableFuture<MissingPrivateData> missing(ChannelId channel, boolean reconcile, int limit) {
        return open(channel)
                .thenCompose(served -> Callbacks.offLoop(reports.missingPrivateData(channel, reconcile, listed(limit))))
                .thenApplyAsync(
                        missing -> missing.orElseThrow(() -> new OperationRefusedException(
                                "private data is disabled on this peer: peer.gossip.pvtData.enabled is false")),
                        services);
    }

    private static int listed(int limit) {
        if (limit < 0 || limit > MAX_LISTED_SETS) {
            throw new IllegalArgumentException(
                    "the limit is " + limit + ", but it must be between 0 and " + MAX_LISTED_SETS);
        }
        return limit;
    }

    @Override
    public CompletableFuture<AcceptLossResult> acceptLoss(AcceptLossRequest request) {
        Optional<Space> only =
                request.getChaincode().isEmpty() && request.getCollection().isEmpty()
                        ? Optional.empty()
                        : Optional.of(new Space(request.getChaincodeBytes(), request.getCollectionBytes()));
        return withPrivateData(request.getChannel(), data -> {
            if (only.isPresent() && !data.exists(only.get())) {
                throw new IllegalArgumentException("chaincode '" + Printable.of(request.getChaincode())
                        + "' has no collection '" + Printable.of(request.getCollection()) + "'");
            }
            return data.remedies().acceptLoss(only);
        });
    }

    @Override
    public CompletableFuture<UncommittedSets> uncommittedPrivateData(
            ChannelId channel, UncommittedFilter filter, int limit) {
        return withPrivateData(channel.name(), data -> data.remedies().uncommitted(filter, listed(limit)));
    }

    @Override
    public CompletableFuture<UncommittedSets> dropUncommittedPrivateData(
            ChannelId channel, UncommittedFilter filter, int limit) {
        return withPrivateData(channel.name(), data -> data.remedies().dropUncommitted(filter, listed(limit)));
    }

    private <T> CompletableFuture<T> withPrivateData(String channel, Function<ChannelPrivateData, T> action) {
        return operations
                .unlessStopping(channel)
                .thenApplyAsync(
                        name -> {
                            RocksLedger ledger = channels.require(name).ledger();
                            ledger.requireOpen();
                            return action.apply(ledger.privateData()
                                    .orElseThrow(
                                            () -> new OperationRefusedException("this peer stores no private data")));
                        },
                        services);
    }

    @Override
    public CompletableFuture<Verdict<ChannelId>> leave(ChannelId channel) {
        return operations.unlessStopping(channel).thenCompose(membership::leave);
    }

    @Override
    public CompletableFuture<ChannelStatusResponse> status(ChannelId channel) {
        return open(channel)
                .thenCompose(served -> Callbacks.offLoop(reports.leadership(channel))
                        .thenApply(leadership -> leadership.orElseThrow(() -> new NotJoinedException(channel.name())))
                        .thenCombine(
                                Callbacks.offLoop(reports.catchUp(channel)),
                                (leadership, catchUp) -> describe(served, leadership, catchUp))
                        .thenCombine(
                                Callbacks.offLoop(reports.agreement(channel)),
                                (status, agreement) ->
                                        agreement.map(status::setAgreement).orElse(status))
                        .thenApplyAsync(
                                status -> {
                                    served.ledger()
                                            .privateData()
                                            .flatMap(data -> data.erasure().status())
                                            .ifPresent(status::setErasure);
                                    return status.addAllChaincodes(chaincodes.apply(channel))
                                            .build();
                                },
                                services));
    }

    private static ChannelStatusResponse.Builder describe(
            ServedChannel channel, Leadership leadership, Optional<CatchUpProgress> catchUp) {
        ChannelStatusResponse.Builder status = ChannelStatusResponse.newBuilder()
                .setHeight(channel.chain().height())
                .setMspId(leadership.organisation().name())
                .setLeader(leadership.leader().map(PkiId::bytes).orElse(ByteString.EMPTY))
                .setIsLeader(leadership.ours())
                .setConfigSequence(channel.config().sequence())
                .setValidatedHeight(channel.ledger().validatedHeight())
                .setValidationObstacle(channel.ledger().obstacle().orElse(""));
        channel.ledger().conditions().active().forEach(active -> status.addConditions(active.toMessage()));
        catchUp.ifPresent(progress -> status.setCatchUp(catchUp(progress)));
        channel.ledger()
                .trusted()
                .ifPresent(blocks -> status.getTrustedBuilder()
                        .setCount(blocks.count())
                        .setFirst(blocks.first())
                        .setLast(blocks.last()));
        return status;
    }

    private static CatchUp catchUp(CatchUpProgress progress) {
        CatchUp.Builder catchUp = CatchUp.newBuilder()
                .setTarget(progress.target())
                .setBlocksPerSecond(progress.blocksPerSecond())
                .setBytesPerSecond(progress.bytesPerSecond());
        progress.timeLeft().ifPresent(left -> catchUp.setSecondsLeft(left.toMillis() / 1e3));
        return catchUp.build();
    }

    /** Looks the channel up again on the service thread, because its ledger may be closed while the call waits. */
    private <T> CompletableFuture<T> onServices(ChannelId channel, Function<ServedChannel, CompletableFuture<T>> call) {
        return open(channel).thenComposeAsync(earlier -> open(channel).thenCompose(call), services);
    }

    private CompletableFuture<ServedChannel> open(ChannelId channel) {
        return operations.unlessStopping(channel.name()).thenApply(channels::require);
    }
}
