package dev.grapevine.services.admin;

import com.google.protobuf.Empty;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.ledger.export.SnapshotRequests;
import dev.grapevine.proto.BoundedParser;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import dev.grapevine.services.AccessControl;
import dev.grapevine.services.AccessControl.LocalRole;
import dev.grapevine.services.RefusalTexts;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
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
    private final AccessControl access;

    public SnapshotService(ServedChannels channels, AccessControl access) {
        this.channels = channels;
        this.access = access;
    }

    @Override
    public void generate(SignedSnapshotRequest signed, StreamObserver<Empty> client) {
        request(signed, client, (snapshots, block) -> snapshots.submit(block));
    }

    @Override
    public void cancel(SignedSnapshotRequest signed, StreamObserver<Empty> client) {
        request(signed, client, (snapshots, block) -> snapshots.cancel(block));
    }

    /** A change of the requests for the snapshot after a block. */
    private interface Action {
        Verdict<Long> take(SnapshotRequests snapshots, long block);
    }

    private void request(SignedSnapshotRequest signed, StreamObserver<Empty> client, Action action) {
        answer(
                client,
                parse(signed, SnapshotRequest.getDefaultInstance())
                        .then(request -> snapshots(signed, request.getSignatureHeader(), request.getChannelId())
                                .then(snapshots -> action.take(snapshots, request.getBlockNumber())))
                        .map(block -> Empty.getDefaultInstance()));
    }

    @Override
    public void queryPendings(SignedSnapshotRequest signed, StreamObserver<QueryPendingSnapshotsResponse> client) {
        answer(
                client,
                parse(signed, SnapshotQuery.getDefaultInstance())
                        .then(query -> snapshots(signed, query.getSignatureHeader(), query.getChannelId()))
                        .map(snapshots -> QueryPendingSnapshotsResponse.newBuilder()
                                .addAllBlockNumbers(snapshots.pending())
                                .build()));
    }

    private static <M extends Message> Verdict<M> parse(SignedSnapshotRequest signed, M empty) {
        try {
            return Verdict.accepted(BoundedParser.parse(signed.getRequest(), empty));
        } catch (InvalidProtocolBufferException e) {
            return Verdict.rejected("malformed", "failed to unmarshal snapshot request: " + e.getMessage());
        }
    }

    private Verdict<SnapshotRequests> snapshots(SignedSnapshotRequest signed, SignatureHeader header, String channel) {
        if (header.getCreator().isEmpty()) {
            return Verdict.rejected("anonymous", "missing signature header");
        }
        Optional<Rejection> refusal = access.checkLocal(
                LocalRole.ADMIN, new SignedData(header.getCreator(), signed.getRequest(), signed.getSignature()));
        if (refusal.isPresent()) {
            return Verdict.rejected("access-denied", RefusalTexts.ofLocalRequest(LocalRole.ADMIN, refusal.get()));
        }
        if (channel.isEmpty()) {
            return Verdict.rejected("no-channel", "missing channel ID");
        }
        return channels.find(channel)
                .map(SnapshotService::requests)
                .orElseGet(() -> Verdict.rejected("no-channel", "cannot find ledger for channel " + channel));
    }

    /** Refused if this peer does not keep the state that belongs in a snapshot. */
    private static Verdict<SnapshotRequests> requests(ServedChannel channel) {
        String why = channel.ledger().state().obstacle().orElse("");
        return why.isEmpty()
                ? Verdict.accepted(channel.ledger().snapshots())
                : Verdict.rejected(
                        "no-state",
                        "there is no world state of channel " + channel.id() + " to take a snapshot of: " + why);
    }

    private static <M> void answer(StreamObserver<M> client, Verdict<M> verdict) {
        if (verdict.isAccepted()) {
            client.onNext(verdict.value());
            client.onCompleted();
        } else {
            client.onError(
                    Status.UNKNOWN.withDescription(verdict.rejection().detail()).asRuntimeException());
        }
    }
}
