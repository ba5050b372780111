package dev.grapevine.cli.client;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.grpc.tls.Certificates;
import dev.grapevine.data.Scope;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.AcceptLossRequest;
import dev.grapevine.proto.admin.AcceptLossResult;
import dev.grapevine.proto.admin.AdminGrpc;
import dev.grapevine.proto.admin.AdminRequest;
import dev.grapevine.proto.admin.ChallengeRequest;
import dev.grapevine.proto.admin.ChallengeResponse;
import dev.grapevine.proto.admin.ChannelStatus;
import dev.grapevine.proto.admin.ChannelStatusResponse;
import dev.grapevine.proto.admin.LeaveChannel;
import dev.grapevine.proto.admin.LedgerOperation;
import dev.grapevine.proto.admin.MemberUse;
import dev.grapevine.proto.admin.MemberWord;
import dev.grapevine.proto.admin.MissingPrivateData;
import dev.grapevine.proto.admin.OperationReport;
import dev.grapevine.proto.admin.PeerList;
import dev.grapevine.proto.admin.PeerQuery;
import dev.grapevine.proto.admin.PrivateDataUse;
import dev.grapevine.proto.admin.RebuildLedger;
import dev.grapevine.proto.admin.SharedMapUse;
import dev.grapevine.proto.admin.SignedAdminRequest;
import dev.grapevine.proto.admin.TransientStoreUse;
import dev.grapevine.proto.admin.TrustedRange;
import dev.grapevine.proto.admin.UncommittedSets;
import dev.grapevine.proto.health.HealthFinding;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Calls of a node's Admin service, which only Grapevine nodes have. */
public record AdminClient(Connection connection) {
    private static final long TIMEOUT_SECONDS = 60;

    public void leave(String channel) {
        connection.call(() -> stub().leaveChannel(signed(AdminRequest.newBuilder()
                .setLeaveChannel(LeaveChannel.newBuilder().setChannel(channel)))));
    }

    /**
     * Has the node check a ledger and schedule its rebuild. There is no deadline, because the check may take hours.
     *
     * @param from number of the first block whose transactions are checked again
     */
    public void rebuild(String channel, long from, boolean appliesRelease, Progress progress) {
        RebuildLedger.Builder wanted =
                RebuildLedger.newBuilder().setChannel(channel).setFrom(from).setApplyRelease(appliesRelease);
        operate(LedgerOperation.newBuilder().setRebuild(wanted), progress);
    }

    /** Runs an operation on the peer's ledgers and returns its result. There is no deadline, and the operation ends with the connection. */
    public OperationReport operate(LedgerOperation.Builder wanted, Progress progress) {
        return connection.call(() -> await(wanted, progress));
    }

    private OperationReport await(LedgerOperation.Builder wanted, Progress progress) {
        Iterator<OperationReport> reports = AdminGrpc.newBlockingStub(connection.channel())
                .runOperation(signed(AdminRequest.newBuilder().setLedgerOperation(wanted)));
        while (reports.hasNext()) {
            OperationReport report = reports.next();
            switch (report.getContentCase()) {
                case PROGRESS -> progress.report(report.getProgress());
                case ANNOUNCEMENT -> progress.announce(report.getAnnouncement());
                default -> {
                    return report;
                }
            }
        }
        throw Status.INTERNAL
                .withDescription("the operation has ended without a result")
                .asRuntimeException();
    }

    /**
     * How far the node is in a channel and who leads its organisation there; empty if it is a plain Fabric peer, or does not
     * tell us.
     *
     * @param onRefusal gets the node's words if the node refuses to tell
     */
    public Optional<ChannelStatusResponse> status(String channel, Consumer<String> onRefusal) {
        AdminRequest.Builder question = AdminRequest.newBuilder()
                .setChannelStatus(ChannelStatus.newBuilder().setChannel(channel));
        return ifTold(() -> stub().channelStatus(signed(question)), onRefusal);
    }

    /** The peers that the node sees or has lost; empty if it is a Go peer, or if the caller may not ask. */
    public Optional<PeerList> peers(PeerQuery.Builder query) {
        return ifTold(() -> stub().listPeers(signed(AdminRequest.newBuilder().setPeerQuery(query))), refusal -> {});
    }

    /** The node's findings; empty if it is a Go peer, or if the caller is of another organisation. */
    public Optional<List<HealthFinding>> findings() {
        return ifTold(() -> stub().findings(signed(AdminRequest.newBuilder().setFindings(true))), refusal -> {})
                .map(reported -> reported.getFindingsList().stream()
                        .map(HealthFinding::of)
                        .toList());
    }

    /**
     * The private data that the node lacks in a channel.
     *
     * @param reconcile whether the node is to ask other peers for all of it again now
     * @param limit most sets that are listed one by one
     */
    public MissingPrivateData privateData(String channel, boolean reconcile, int limit) {
        return connection.call(() -> stub().usePrivateData(signed(AdminRequest.newBuilder()
                .setPrivateDataUse(PrivateDataUse.newBuilder()
                        .setChannel(channel)
                        .setReconcile(reconcile)
                        .setLimit(limit)))));
    }

    public AcceptLossResult acceptLoss(AcceptLossRequest.Builder request) {
        return connection.call(
                () -> stub().acceptLoss(signed(AdminRequest.newBuilder().setAcceptLoss(request))));
    }

    public UncommittedSets transientStore(TransientStoreUse.Builder use) {
        return connection.call(
                () -> stub().useTransientStore(signed(AdminRequest.newBuilder().setTransientStoreUse(use))));
    }

    /** The answer to a question that plain Fabric peers do not know, and that not everybody may ask. */
    private <T> Optional<T> ifTold(Supplier<T> question, Consumer<String> onRefusal) {
        return connection.call(() -> {
            try {
                return Optional.of(question.get());
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() == Status.Code.PERMISSION_DENIED) {
                    onRefusal.accept(String.valueOf(e.getStatus().getDescription()));
                } else if (e.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
                    throw e;
                }
                return Optional.empty();
            }
        });
    }

    /**
     * Reads or changes a map that the node shares with others; returns what the wanted keys have then.
     */
    public Map<String, ByteString> useSharedMap(ScopeOption chosen, SharedMapUse.Builder wanted) {
        Scope scope = chosen.isOrganisation()
                ? Scope.organisation(connection.identity().mspId())
                : Scope.EVERYBODY;
        return connection.call(() -> stub().useSharedMap(signed(AdminRequest.newBuilder()
                        .setScopeUnchosen(!chosen.isChosen())
                        .setSharedMapUse(wanted.setScope(scope.name()))))
                .getValuesMap());
    }

    /** Has the node tell of its members, or say something to them. Ends when the node has no more to tell. */
    public void useMembers(ScopeOption chosen, MemberUse.Builder wanted, Consumer<MemberWord> told) {
        AdminRequest.Builder request = AdminRequest.newBuilder()
                .setScopeUnchosen(!chosen.isChosen() && !wanted.hasList())
                .setMemberUse(chosen.isOrganisation() ? MemberUse.newBuilder().setInOrganisation(wanted) : wanted);
        connection.call(() -> {
            members(request, told);
            return true;
        });
    }

    private void members(AdminRequest.Builder request, Consumer<MemberWord> told) {
        AdminGrpc.newBlockingStub(connection.channel())
                .useMembers(signed(request))
                .forEachRemaining(told);
    }

    /** Returns whether the peer restarts, because it has enforced a revocation that its files lack. */
    public boolean dropRevocations() {
        return connection
                .call(() ->
                        stub().dropRevocations(signed(AdminRequest.newBuilder().setDropRevocations(true))))
                .getRestarting();
    }

    private AdminGrpc.AdminBlockingStub stub() {
        return AdminGrpc.newBlockingStub(connection.channel()).withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /** Signs a request for the node at the other end of this very connection. */
    private SignedAdminRequest signed(AdminRequest.Builder request) {
        ClientCall<ChallengeRequest, ChallengeResponse> call = connection
                .channel()
                .newCall(
                        AdminGrpc.getChallengeMethod(),
                        CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS));
        ByteString challenge = ClientCalls.blockingUnaryCall(call, ChallengeRequest.getDefaultInstance())
                .getChallenge();
        ByteString payload = request.setCreator(connection.identity().serialized())
                .setChallenge(challenge)
                .setNodeTlsCertHash(Certificates.presentedHash(call.getAttributes()))
                .setTlsCertHash(connection.tlsHash())
                .build()
                .toByteString();
        return SignedAdminRequest.newBuilder()
                .setPayload(payload)
                .setSignature(connection.identity().sign(payload))
                .build();
    }

    /** Says which blocks a peer has not validated itself. */
    public static String describe(TrustedRange trusted) {
        return "the replaced Go peer's validation codes stand for " + trusted.getCount() + " of the blocks "
                + trusted.getFirst() + " to " + trusted.getLast();
    }
}
