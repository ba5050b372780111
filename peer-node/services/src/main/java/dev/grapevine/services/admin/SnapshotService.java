package dev.grapevine.services.admin;

import com.google.protobuf.Empty;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.grapevine.base.Printable;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.node.server.LaterResponses;
import dev.grapevine.proto.BoundedParser;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import dev.grapevine.services.AccessControl;
import dev.grapevine.services.AccessControl.LocalRole;
import dev.grapevine.services.RefusalTexts;
import dev.grapevine.services.ServedChannels;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.peer.QueryPendingSnapshotsResponse;
import org.hyperledger.fabric.protos.peer.SignedSnapshotRequest;
import org.hyperledger.fabric.protos.peer.SnapshotGrpc;
import org.hyperledger.fabric.protos.peer.SnapshotQuery;
import org.hyperledger.fabric.protos.peer.SnapshotRequest;

/**
 * {@code protos.Snapshot}: administrators of this node's organisation ask for snapshots of a channel's ledger. Refusals have the words and
 * the status that a Go peer gives them.
 */
public final class SnapshotService extends SnapshotGrpc.SnapshotImplBase {
    private final ServedChannels channels;
    private final PeerAdmin admin;
    private final AccessControl access;

    public SnapshotService(ServedChannels channels, PeerAdmin admin, AccessControl access) {
        this.channels = channels;
        this.admin = admin;
        this.access = access;
    }

    @Override
    public void generate(SignedSnapshotRequest signed, StreamObserver<Empty> client) {
        request(signed, client, admin::requestSnapshot);
    }

    @Override
    public void cancel(SignedSnapshotRequest signed, StreamObserver<Empty> client) {
        request(signed, client, admin::cancelSnapshot);
    }

    /** A change of the requests for the snapshot after a block. */
    private interface Action {
        CompletableFuture<Verdict<Long>> take(ChannelId channel, long block);
    }

    private void request(SignedSnapshotRequest signed, StreamObserver<Empty> client, Action action) {
        respond(
                client,
                parse(signed, SnapshotRequest.getDefaultInstance())
                        .thenCompose(request -> action.take(
                                admit(signed, request.getSignatureHeader(), request.getChannelId(), false),
                                request.getBlockNumber()))
                        .thenApply(SnapshotService::accepted));
    }

    private static Empty accepted(Verdict<Long> change) {
        if (!change.isAccepted()) {
            throw refusal(change.rejection().detail());
        }
        return Empty.getDefaultInstance();
    }

    @Override
    public void queryPendings(SignedSnapshotRequest signed, StreamObserver<QueryPendingSnapshotsResponse> client) {
        respond(
                client,
                parse(signed, SnapshotQuery.getDefaultInstance())
                        .thenApply(query -> admit(signed, query.getSignatureHeader(), query.getChannelId(), true))
                        .thenCompose(admin::pendingSnapshots)
                        .thenApply(blocks -> QueryPendingSnapshotsResponse.newBuilder()
                                .addAllBlockNumbers(blocks)
                                .build()));
    }

    private static <M extends Message> CompletableFuture<M> parse(SignedSnapshotRequest signed, M empty) {
        try {
            return CompletableFuture.completedFuture(BoundedParser.parse(signed.getRequest(), empty));
        } catch (InvalidProtocolBufferException e) {
            return CompletableFuture.failedFuture(refusal("failed to unmarshal snapshot request: " + e.getMessage()));
        }
    }

    private ChannelId admit(SignedSnapshotRequest signed, SignatureHeader header, String channel, boolean onlyReads) {
        if (header.getCreator().isEmpty()) {
            throw refusal("missing signature header");
        }
        SignedData caller = new SignedData(header.getCreator(), signed.getRequest(), signed.getSignature());
        Optional<Rejection> denied = access.checkLocal(LocalRole.ADMIN, caller);
        if (denied.isPresent() && !(onlyReads && access.isThisPeer(caller))) {
            throw refusal(RefusalTexts.ofLocalRequest(LocalRole.ADMIN, denied.get()));
        }
        if (channel.isEmpty()) {
            throw refusal("missing channel ID");
        }
        return channels.find(channel)
                .orElseThrow(() -> refusal("cannot find ledger for channel " + channel))
                .id();
    }

    private static <M> void respond(StreamObserver<M> client, CompletableFuture<M> response) {
        LaterResponses.send(
                client,
                response.exceptionallyCompose(failure -> CompletableFuture.failedFuture(inFabricsForm(failure))));
    }

    private static Throwable inFabricsForm(Throwable failure) {
        return failure.getCause() instanceof NoStateException noState
                ? refusal(Printable.reason(noState))
                : AdminFailures.ofCall(failure);
    }

    private static StatusRuntimeException refusal(String why) {
        return Status.UNKNOWN.withDescription(why).asRuntimeException();
    }
}
