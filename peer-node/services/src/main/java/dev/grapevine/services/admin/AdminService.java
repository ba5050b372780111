package dev.grapevine.services.admin;

import com.google.protobuf.ByteString;
import dev.grapevine.cluster.admin.AdminGate;
import dev.grapevine.cluster.admin.MemberAdmin;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.node.server.LaterResponses;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.admin.AdminRequest;
import dev.grapevine.proto.admin.AdminResponse;
import dev.grapevine.proto.admin.CatchUp;
import dev.grapevine.proto.admin.ChaincodeStatus;
import dev.grapevine.proto.admin.ChannelStatusResponse;
import dev.grapevine.proto.admin.MissingPrivateData;
import dev.grapevine.proto.admin.OperationReport;
import dev.grapevine.proto.admin.RebuildLedger;
import dev.grapevine.proto.admin.SignedAdminRequest;
import dev.grapevine.services.AccessControl;
import dev.grapevine.services.ChannelAdministration;
import dev.grapevine.services.Leadership;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import dev.grapevine.services.VisiblePeers;
import dev.grapevine.state.CatchUpProgress;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code grapevine.admin.Admin}: what may be asked for and Fabric has no call for: administrators act, readers look. */
public final class AdminService extends MemberAdmin {
    private static final Logger log = LoggerFactory.getLogger(AdminService.class);
    private static final int MAX_LISTED_SETS = 10_000;

    private final ServedChannels channels;
    private final ChannelAdministration administration;
    private final AccessControl access;
    private final VisiblePeers peers;
    private final Function<ChannelId, List<ChaincodeStatus>> chaincodes;
    private final LedgerOperations operations;

    /**
     * Serves administrators and readers.
     *
     * @param uses what it does that needs no channel
     * @param clientCertificateHash the hash of the TLS certificate of the call at hand; empty if the client presented none
     */
    public AdminService(
            ServedChannels channels,
            ChannelAdministration administration,
            AccessControl access,
            VisiblePeers peers,
            Function<ChannelId, List<ChaincodeStatus>> chaincodes,
            LedgerOperations operations,
            Uses uses,
            AdminGate.Binding binding,
            Clock clock,
            Supplier<ByteString> clientCertificateHash) {
        super(
                new AdminGate(caller -> access.checkLocal(AccessControl.LocalRole.ADMIN, caller), binding, clock),
                uses,
                clientCertificateHash);
        this.channels = channels;
        this.administration = administration;
        this.access = access;
        this.peers = peers;
        this.chaincodes = chaincodes;
        this.operations = operations;
    }

    @Override
    public void leaveChannel(SignedAdminRequest signed, StreamObserver<AdminResponse> client) {
        admit(signed, AdminRequest::hasLeaveChannel, "to leave a channel", client)
                .ifPresent(request -> leave(request.getLeaveChannel().getChannel(), client));
    }

    @Override
    public void rebuildLedger(SignedAdminRequest signed, StreamObserver<AdminResponse> client) {
        admit(signed, AdminRequest::hasRebuildLedger, "to rebuild a ledger", client)
                .ifPresent(request -> rebuild(request.getRebuildLedger(), client));
    }

    private void rebuild(RebuildLedger wanted, StreamObserver<AdminResponse> client) {
        Optional<ServedChannel> channel = channels.find(wanted.getChannel());
        if (channel.isEmpty()) {
            refuse(client, Status.NOT_FOUND, notHere(wanted.getChannel()));
            return;
        }
        try {
            channel.get().ledger().rebuild(wanted.getFrom());
            client.onNext(AdminResponse.getDefaultInstance());
            client.onCompleted();
        } catch (IllegalStateException impossible) {
            refuse(client, Status.FAILED_PRECONDITION, String.valueOf(impossible.getMessage()));
        }
    }

    @Override
    public void runOperation(SignedAdminRequest signed, StreamObserver<OperationReport> client) {
        admit(signed, AdminRequest::hasLedgerOperation, "for an operation on the ledgers", client)
                .ifPresent(request -> operations.run(request.getLedgerOperation(), client));
    }

    @Override
    public void usePrivateData(SignedAdminRequest signed, StreamObserver<MissingPrivateData> client) {
        admit(signed, AdminRequest::hasPrivateDataUse, "for missing private data", client)
                .map(AdminRequest::getPrivateDataUse)
                .ifPresent(use -> {
                    Optional<ServedChannel> channel = channels.find(use.getChannel());
                    if (channel.isEmpty()) {
                        refuse(client, Status.NOT_FOUND, notHere(use.getChannel()));
                        return;
                    }
                    int limit = (int) Math.min(Integer.toUnsignedLong(use.getLimit()), MAX_LISTED_SETS);
                    LaterResponses.send(
                            client,
                            administration
                                    .missingPrivateData(channel.get().id(), use.getReconcile(), limit)
                                    .thenApply(missing -> missing.orElseThrow(() -> Status.FAILED_PRECONDITION
                                            .withDescription(
                                                    "private data is disabled on this peer: peer.gossip.pvtData.enabled is false")
                                            .asRuntimeException())));
                });
    }

    private void leave(String name, StreamObserver<AdminResponse> client) {
        // Not looked up among the served channels, since a channel that cannot be opened can be left.
        if (ChannelId.isLegal(name)) {
            LaterResponses.after(client, administration.leave(new ChannelId(name)), left -> tell(name, left, client));
        } else {
            refuse(client, Status.NOT_FOUND, notHere(name));
        }
    }

    private static void tell(String name, Verdict<ChannelId> left, StreamObserver<AdminResponse> client) {
        if (left.isAccepted()) {
            client.onNext(AdminResponse.getDefaultInstance());
            client.onCompleted();
        } else if (left.rejection().reason().equals(ChannelAdministration.NOT_JOINED)) {
            refuse(client, Status.NOT_FOUND, notHere(name));
        } else {
            refuse(client, Status.FAILED_PRECONDITION, left.rejection().toString());
        }
    }

    @Override
    public void channelStatus(SignedAdminRequest signed, StreamObserver<ChannelStatusResponse> client) {
        Verdict<AdminRequest> admitted = gate().admit(signed, clientCertificateHash(), this::mayAskForStatus);
        if (!admitted.isAccepted()) {
            log.debug("Refused a channel status request: {}", admitted.rejection());
            refuse(client, Status.PERMISSION_DENIED, admitted.rejection().toString());
            return;
        }
        if (!admitted.value().hasChannelStatus()) {
            refuse(client, Status.INVALID_ARGUMENT, "the request is not for a channel's status");
            return;
        }
        String name = admitted.value().getChannelStatus().getChannel();
        boolean ours = access.checkLocal(
                        AccessControl.LocalRole.MEMBER,
                        new SignedData(admitted.value().getCreator(), signed.getPayload(), signed.getSignature()))
                .isEmpty();
        channels.find(name)
                .ifPresentOrElse(
                        channel -> LaterResponses.send(
                                client, status(channel, admitted.value().getCreator(), ours)),
                        () -> refuse(client, Status.NOT_FOUND, notHere(name)));
    }

    /** @param ours whether the caller is of this peer's organisation */
    private CompletableFuture<ChannelStatusResponse> status(ServedChannel channel, ByteString caller, boolean ours) {
        ChannelId id = channel.id();
        return administration
                .leadership(id)
                .thenCompose(leadership -> administration
                        .catchUp(id)
                        .thenCompose(catchUp -> peers.inChannel(id)
                                .thenApply(visible -> status(
                                                channel,
                                                leadership.orElseThrow(() -> Status.NOT_FOUND
                                                        .withDescription(notHere(id.name()))
                                                        .asRuntimeException()),
                                                catchUp)
                                        .addAllChaincodes(ours ? chaincodes.apply(id) : List.of())
                                        .setSeesCaller(visible.stream()
                                                .anyMatch(peer -> peer.signed()
                                                        .getIdentity()
                                                        .equals(caller)))
                                        .build())))
                // The comparisons name internal addresses, which other organisations must not learn.
                .thenCombine(
                        administration.agreement(id),
                        (status, agreement) -> agreement
                                .filter(any -> ours)
                                .map(known ->
                                        status.toBuilder().setAgreement(known).build())
                                .orElse(status));
    }

    /** Which channels we are in is told to our own members only. */
    private Optional<Rejection> mayAskForStatus(AdminRequest request, SignedData caller) {
        return channels.find(request.getChannelStatus().getChannel())
                .map(channel -> channel.authorise(ServedChannel.BLOCK_EVENTS, caller))
                .orElseGet(() -> access.checkLocal(AccessControl.LocalRole.MEMBER, caller));
    }

    private static ChannelStatusResponse.Builder status(
            ServedChannel channel, Leadership leadership, Optional<CatchUpProgress> catchUp) {
        ChannelStatusResponse.Builder status = ChannelStatusResponse.newBuilder()
                .setHeight(channel.chain().height())
                .setMspId(leadership.organisation().name())
                .setLeader(leadership.leader().map(PkiId::bytes).orElse(ByteString.EMPTY))
                .setIsLeader(leadership.ours())
                .setConfigSequence(channel.config().sequence())
                .setValidatedHeight(channel.ledger().validatedHeight())
                .setValidationObstacle(channel.ledger().obstacle().orElse(""));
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

    private static String notHere(String channel) {
        return "this node is not in channel '" + channel + "'";
    }
}
