package dev.grapevine.services.admin;

import com.google.protobuf.ByteString;
import dev.grapevine.cluster.MemberAdmin;
import dev.grapevine.cluster.admin.AdminGate;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.node.server.LaterResponses;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.admin.AcceptLossResult;
import dev.grapevine.proto.admin.AdminRequest;
import dev.grapevine.proto.admin.AdminResponse;
import dev.grapevine.proto.admin.ChannelStatusResponse;
import dev.grapevine.proto.admin.DroppedRevocations;
import dev.grapevine.proto.admin.LeaseUse;
import dev.grapevine.proto.admin.MemberUse;
import dev.grapevine.proto.admin.MissingPrivateData;
import dev.grapevine.proto.admin.OperationReport;
import dev.grapevine.proto.admin.PeerList;
import dev.grapevine.proto.admin.PeerQuery;
import dev.grapevine.proto.admin.ReportedFindings;
import dev.grapevine.proto.admin.SharedMapUse;
import dev.grapevine.proto.admin.SignedAdminRequest;
import dev.grapevine.proto.admin.UncommittedSets;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.services.AccessControl;
import dev.grapevine.services.ChannelAdministration;
import dev.grapevine.services.NotJoinedException;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import dev.grapevine.services.VisiblePeers;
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

/** Serves {@code grapevine.admin.Admin}: it authorises each request and passes it to {@link PeerAdmin}. */
public final class AdminService extends MemberAdmin {
    private static final Logger log = LoggerFactory.getLogger(AdminService.class);

    private final ServedChannels channels;
    private final PeerAdmin admin;
    private final AccessControl access;
    private final VisiblePeers peers;
    private final Supplier<CompletableFuture<List<HealthFinding>>> findings;
    private final Function<PeerQuery, CompletableFuture<PeerList>> peerLists;
    private final Supplier<CompletableFuture<Verdict<Boolean>>> revocations;

    /**
     * Serves administrators and readers.
     *
     * @param revocations drops the remembered revocations, and says whether the peer restarts for that
     * @param uses what it does that needs no channel
     * @param clientCertificateHash the hash of the TLS certificate of the call at hand; empty if the client presented none
     */
    public AdminService(
            ServedChannels channels,
            PeerAdmin admin,
            AccessControl access,
            VisiblePeers peers,
            Supplier<CompletableFuture<List<HealthFinding>>> findings,
            Function<PeerQuery, CompletableFuture<PeerList>> peerLists,
            Supplier<CompletableFuture<Verdict<Boolean>>> revocations,
            Uses uses,
            AdminGate.Binding binding,
            Clock clock,
            Supplier<ByteString> clientCertificateHash) {
        super(
                new AdminGate(
                        (request, caller) -> onlyReads(request) && access.isThisPeer(caller)
                                ? Optional.empty()
                                : access.checkLocal(AccessControl.LocalRole.ADMIN, caller),
                        binding,
                        clock),
                uses,
                clientCertificateHash);
        this.channels = channels;
        this.admin = admin;
        this.access = access;
        this.peers = peers;
        this.findings = findings;
        this.peerLists = peerLists;
        this.revocations = revocations;
    }

    private static boolean onlyReads(AdminRequest request) {
        return switch (request.getActionCase()) {
            case PRIVATE_DATA_USE -> !request.getPrivateDataUse().getReconcile();
            case TRANSIENT_STORE_USE -> !request.getTransientStoreUse().getDrop();
            case LEDGER_OPERATION -> request.getLedgerOperation().hasVerify();
            case SHARED_MAP_USE -> request.getSharedMapUse().getChangeCase() == SharedMapUse.ChangeCase.CHANGE_NOT_SET;
            case MEMBER_USE -> onlyReads(request.getMemberUse());
            default -> false;
        };
    }

    private static boolean onlyReads(MemberUse use) {
        return use.hasInOrganisation()
                ? onlyReads(use.getInOrganisation())
                : use.hasList()
                        || use.hasWatch()
                        || (use.hasLease() && use.getLease().getAction() == LeaseUse.Action.SHOW);
    }

    @Override
    protected boolean spansOrganisations() {
        return true;
    }

    @Override
    public void dropRevocations(SignedAdminRequest signed, StreamObserver<DroppedRevocations> client) {
        admit(signed, AdminRequest::hasDropRevocations, "to drop revocations", client)
                .ifPresent(request -> LaterResponses.after(client, revocations.get(), restarts -> {
                    if (restarts.isAccepted()) {
                        client.onNext(DroppedRevocations.newBuilder()
                                .setRestarting(restarts.value())
                                .build());
                        client.onCompleted();
                    } else {
                        refuse(
                                client,
                                Status.FAILED_PRECONDITION,
                                restarts.rejection().detail());
                    }
                }));
    }

    @Override
    public void leaveChannel(SignedAdminRequest signed, StreamObserver<AdminResponse> client) {
        admit(signed, AdminRequest::hasLeaveChannel, "to leave a channel", client)
                .ifPresent(request -> respond(client, request.getLeaveChannel().getChannel(), this::leave));
    }

    @Override
    public void runOperation(SignedAdminRequest signed, StreamObserver<OperationReport> client) {
        admit(signed, AdminRequest::hasLedgerOperation, "for an operation on the ledgers", client)
                .ifPresent(request -> new OperationStream(client).run(admin, request.getLedgerOperation()));
    }

    @Override
    public void usePrivateData(SignedAdminRequest signed, StreamObserver<MissingPrivateData> client) {
        admit(signed, AdminRequest::hasPrivateDataUse, "for missing private data", client)
                .map(AdminRequest::getPrivateDataUse)
                .ifPresent(use -> respond(
                        client,
                        use.getChannel(),
                        channel -> use.getReconcile()
                                ? admin.reconcile(channel, use.getLimit())
                                : admin.missingPrivateData(channel, use.getLimit())));
    }

    @Override
    public void acceptLoss(SignedAdminRequest signed, StreamObserver<AcceptLossResult> client) {
        admit(signed, AdminRequest::hasAcceptLoss, "to accept a loss of private data", client)
                .map(AdminRequest::getAcceptLoss)
                .ifPresent(request -> respond(client, request.getChannel(), channel -> admin.acceptLoss(request)));
    }

    @Override
    public void useTransientStore(SignedAdminRequest signed, StreamObserver<UncommittedSets> client) {
        admit(signed, AdminRequest::hasTransientStoreUse, "for the transient store", client)
                .map(AdminRequest::getTransientStoreUse)
                .ifPresent(use -> respond(
                        client,
                        use.getChannel(),
                        channel -> use.getDrop()
                                ? admin.dropUncommittedPrivateData(channel, use.getFilter(), use.getLimit())
                                : admin.uncommittedPrivateData(channel, use.getFilter(), use.getLimit())));
    }

    private CompletableFuture<AdminResponse> leave(ChannelId channel) {
        return admin.leave(channel).thenApply(left -> {
            if (left.isAccepted()) {
                return AdminResponse.getDefaultInstance();
            }
            throw left.rejection().reason().equals(ChannelAdministration.NOT_JOINED)
                    ? new NotJoinedException(channel.name())
                    : Status.FAILED_PRECONDITION
                            .withDescription(left.rejection().toString())
                            .asRuntimeException();
        });
    }

    @Override
    public void findings(SignedAdminRequest signed, StreamObserver<ReportedFindings> client) {
        Verdict<AdminRequest> admitted = gate().admit(
                        signed,
                        clientCertificateHash(),
                        (request, caller) -> access.checkLocal(AccessControl.LocalRole.MEMBER, caller));
        if (!admitted.isAccepted()) {
            refuse(client, Status.PERMISSION_DENIED, admitted.rejection().toString());
        } else if (!admitted.value().hasFindings()) {
            refuse(client, Status.INVALID_ARGUMENT, "the request is not for the findings");
        } else {
            LaterResponses.send(
                    client,
                    findings.get()
                            .thenApply(all -> ReportedFindings.newBuilder()
                                    .addAllFindings(all.stream()
                                            .map(HealthFinding::toMessage)
                                            .toList())
                                    .build()));
        }
    }

    @Override
    public void listPeers(SignedAdminRequest signed, StreamObserver<PeerList> client) {
        Verdict<AdminRequest> admitted = gate().admit(signed, clientCertificateHash(), this::mayListPeers);
        if (!admitted.isAccepted()) {
            refuse(client, Status.PERMISSION_DENIED, admitted.rejection().toString());
        } else if (!admitted.value().hasPeerQuery()) {
            refuse(client, Status.INVALID_ARGUMENT, "the request is not for the peers");
        } else {
            LaterResponses.send(client, peerLists.apply(admitted.value().getPeerQuery()));
        }
    }

    /** The list has internal endpoints, so the caller must be of this organisation besides having access to service discovery. */
    private Optional<Rejection> mayListPeers(AdminRequest request, SignedData caller) {
        PeerQuery query = request.getPeerQuery();
        if (!query.hasChannel()) {
            return access.isThisPeer(caller)
                    ? Optional.empty()
                    : access.checkLocal(AccessControl.LocalRole.ADMIN, caller);
        }
        return access.checkLocal(AccessControl.LocalRole.MEMBER, caller)
                .or(() -> channels.find(query.getChannel())
                        .map(channel -> access.isThisPeer(caller)
                                ? Optional.<Rejection>empty()
                                : access.checkChannel(channel.id(), "discovery", caller))
                        .orElseGet(() -> Optional.of(
                                new Rejection(ChannelAdministration.NOT_JOINED, "this peer is not in that channel"))));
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
        boolean ours = access.hasRole(
                AccessControl.LocalRole.MEMBER,
                new SignedData(admitted.value().getCreator(), signed.getPayload(), signed.getSignature()));
        respond(client, name, channel -> statusFor(admitted.value().getCreator(), ours, channel));
    }

    /** Only this peer's organisation sees the chaincodes, comparisons and conditions, which name internal addresses and paths. */
    private CompletableFuture<ChannelStatusResponse> statusFor(ByteString caller, boolean ours, ChannelId channel) {
        CompletableFuture<Boolean> seesCaller = peers.inChannel(channel)
                .thenApply(visible -> visible.stream()
                        .anyMatch(peer -> peer.signed().getIdentity().equals(caller)));
        return admin.status(channel)
                .thenApply(ChannelStatusResponse::toBuilder)
                .thenApply(status -> ours
                        ? status
                        : status.clearChaincodes()
                                .clearAgreement()
                                .clearConditions()
                                .clearErasure())
                .thenCombine(
                        seesCaller, (status, sees) -> status.setSeesCaller(sees).build());
    }

    /** Which channels we are in is told to our own members only. */
    private Optional<Rejection> mayAskForStatus(AdminRequest request, SignedData caller) {
        return channels.find(request.getChannelStatus().getChannel())
                .map(channel -> channel.authorise(ServedChannel.BLOCK_EVENTS, caller))
                .orElseGet(() -> access.checkLocal(AccessControl.LocalRole.MEMBER, caller));
    }

    private static <R> void respond(
            StreamObserver<R> client, String channel, Function<ChannelId, CompletableFuture<R>> call) {
        CompletableFuture<R> response = ChannelId.isLegal(channel)
                ? call.apply(new ChannelId(channel))
                : CompletableFuture.failedFuture(new NotJoinedException(channel));
        LaterResponses.send(
                client,
                response.exceptionallyCompose(
                        failure -> CompletableFuture.failedFuture(AdminFailures.ofCall(failure))));
    }
}
