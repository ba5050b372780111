package dev.grapevine.services.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.cluster.MemberAdmin;
import dev.grapevine.cluster.admin.AdminGate;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.admin.AdminGrpc;
import dev.grapevine.proto.admin.AdminRequest;
import dev.grapevine.proto.admin.BackupRequest;
import dev.grapevine.proto.admin.BackupResult;
import dev.grapevine.proto.admin.ChaincodeStatus;
import dev.grapevine.proto.admin.ChallengeRequest;
import dev.grapevine.proto.admin.ChannelStatus;
import dev.grapevine.proto.admin.ChannelStatusResponse;
import dev.grapevine.proto.admin.LeaveChannel;
import dev.grapevine.proto.admin.LedgerOperation;
import dev.grapevine.proto.admin.ListedPeer;
import dev.grapevine.proto.admin.OperationReport;
import dev.grapevine.proto.admin.PeerList;
import dev.grapevine.proto.admin.PeerQuery;
import dev.grapevine.proto.admin.SharedMapUse;
import dev.grapevine.proto.admin.SignedAdminRequest;
import dev.grapevine.services.Loopback;
import dev.grapevine.services.RecordedLedger;
import dev.grapevine.services.ScriptedPeer;
import dev.grapevine.state.CatchUpProgress;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdminServiceTest {
    private static final Instant NOW = Instant.parse("2026-11-21T10:00:00Z");
    private static final ByteString TLS_HASH = ByteString.copyFromUtf8("hash of the client's certificate");
    private static final ByteString NODE_HASH = ByteString.copyFromUtf8("hash of the node's certificate");
    private static final PeerList PEERS = PeerList.newBuilder()
            .addPeers(ListedPeer.newBuilder().setInternalEndpoint("10.0.0.3:7051"))
            .build();
    private static final OperationReport RESULT = OperationReport.newBuilder()
            .setBackup(BackupResult.getDefaultInstance())
            .build();

    @AutoClose
    private RecordedLedger ledger;

    private volatile LedgerOperations.Work work = (wanted, progress) -> RESULT;

    private final LedgerOperations operations =
            new LedgerOperations((wanted, progress) -> work.run(wanted, progress), task -> new Thread(task).start());

    private Instant now = NOW;
    private Loopback loopback;

    @BeforeEach
    void connect(@TempDir Path folder) throws IOException {
        ledger = new RecordedLedger(folder);
        loopback = start(NODE_HASH);
    }

    /** A node, or the same one after a restart. */
    private Loopback start(ByteString certificateHash) throws IOException {
        InstantSource clock = () -> now;
        return new Loopback(new AdminService(
                ledger.channels,
                ledger.admin(operations),
                ledger.peer,
                ledger.peer,
                () -> CompletableFuture.completedFuture(List.of()),
                query -> CompletableFuture.completedFuture(PEERS),
                () -> CompletableFuture.completedFuture(Verdict.accepted(true)),
                new MemberAdmin.Uses(this::use, (wanted, mayStay, client) -> client.onCompleted()),
                new AdminGate.Binding(true, certificateHash),
                clock.withZone(ZoneOffset.UTC),
                () -> TLS_HASH));
    }

    private CompletableFuture<Map<String, ByteString>> use(SharedMapUse wanted) {
        if (wanted.getMap().equals("routes")) {
            return CompletableFuture.completedFuture(Map.of("billing", wanted.getValue()));
        }
        throw new IllegalArgumentException("no map " + wanted.getMap());
    }

    @AfterEach
    void close() {
        loopback.close();
    }

    @Test
    void anAdministratorHasTheNodeLeaveAChannel() {
        send(request -> request);

        assertThat(ledger.peer.joined).isEmpty();
    }

    @Test
    void anAdministratorUsesSharedMaps() {
        SharedMapUse put = SharedMapUse.newBuilder()
                .setMap("routes")
                .setKey("billing")
                .setValue(NODE_HASH)
                .build();
        AdminGrpc.AdminBlockingStub node = AdminGrpc.newBlockingStub(loopback.channel());

        assertThat(node.useSharedMap(request(each -> each.setSharedMapUse(put))).getValuesMap())
                .containsEntry("billing", NODE_HASH);
        assertThatThrownBy(() -> node.useSharedMap(
                        request(each -> each.setSharedMapUse(put.toBuilder().setMap("other")))))
                .hasMessageContaining("INVALID_ARGUMENT: no map other");
        assertThatThrownBy(() -> node.useSharedMap(
                        request(each -> each.setSharedMapUse(put).setCreator(ByteString.copyFromUtf8("member")))))
                .hasMessageContaining("PERMISSION_DENIED");
    }

    @Test
    void anOperationReportsItsProgressAndThenItsResultToAdministratorsOnly() {
        work = (wanted, progress) -> {
            progress.report("half done");
            return RESULT;
        };

        assertThat(operate("admin"))
                .toIterable()
                .containsExactly(
                        OperationReport.newBuilder().setProgress("half done").build(), RESULT);
        assertThatThrownBy(operate("member")::next).hasMessageContaining("PERMISSION_DENIED");
    }

    @Test
    void aFailedOperationEndsWithItsCauseAndMakesRoomForTheNext() {
        work = (wanted, progress) -> {
            throw new IOException("No space left on device");
        };
        assertThatThrownBy(operate("admin")::next).hasMessage("FAILED_PRECONDITION: No space left on device");

        work = (wanted, progress) -> RESULT;
        assertThat(operate("admin").next()).isEqualTo(RESULT);
    }

    @Test
    void aSecondOperationIsRefusedAndTheFirstEndsWhenThePeerStops() {
        CompletableFuture<Void> ended = workUntilCancelled();
        Iterator<OperationReport> first = operate("admin");
        assertThat(first.next().getProgress()).isEqualTo("working");

        assertThatThrownBy(operate("admin")::next)
                .hasMessageContaining("FAILED_PRECONDITION: another operation is running on this peer: backup");

        operations.close();
        assertThat(ended).isDone();
        assertThatThrownBy(() -> first.forEachRemaining(report -> {})).hasMessage("UNAVAILABLE: the peer is stopping");
    }

    @Test
    void anOperationEndsWhenItsCallerDisconnects() {
        CompletableFuture<Void> ended = workUntilCancelled();
        assertThat(operate("admin").next().getProgress()).isEqualTo("working");

        loopback.close();

        assertThat(ended).succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    void anApplicationSharesTheTurnWithClientsAndCancelsThroughItsFuture() {
        CompletableFuture<Void> ended = workUntilCancelled();
        CompletableFuture<BackupResult> backup = ledger.admin(operations).backup();
        assertThatThrownBy(operate("admin")::next).hasMessageContaining("another operation is running");

        backup.cancel(false);

        assertThat(ended).succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    void aStopEndsTheOperationOfAnApplication() {
        CompletableFuture<Void> ended = workUntilCancelled();
        CompletableFuture<BackupResult> backup = ledger.admin(operations).backup();

        operations.close();

        assertThat(ended).isDone();
        assertThatThrownBy(backup::join).hasRootCauseMessage("the peer is stopping");
    }

    private CompletableFuture<Void> workUntilCancelled() {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        work = (wanted, progress) -> {
            try {
                while (true) {
                    progress.report("working");
                    LockSupport.parkNanos(1_000_000);
                }
            } finally {
                ended.complete(null);
            }
        };
        return ended;
    }

    private Iterator<OperationReport> operate(String caller) {
        return AdminGrpc.newBlockingStub(loopback.channel())
                .runOperation(request(each -> each.setCreator(ByteString.copyFromUtf8(caller))
                        .setLedgerOperation(
                                LedgerOperation.newBuilder().setBackup(BackupRequest.getDefaultInstance()))));
    }

    @Test
    void aRequestCountsOnce() {
        SignedAdminRequest request = request(each -> each);
        send(request);

        assertRefused(request, "PERMISSION_DENIED: replayed-request");
    }

    @Test
    void aChannelThatIsNotHereCannotBeLeft() {
        assertRefused(
                request(each -> each.setLeaveChannel(LeaveChannel.newBuilder().setChannel("other"))), "NOT_FOUND");
    }

    @Test
    void nobodyElseIsLetIn() {
        assertRefused(request(each -> each.setCreator(ByteString.copyFromUtf8("member"))), "PERMISSION_DENIED");
    }

    @Test
    void whoShowsARequestAgainLaterOrAfterARestartIsRefused() throws IOException {
        SignedAdminRequest request = request(each -> each);
        loopback.close();
        loopback = start(NODE_HASH);
        assertRefused(request, "PERMISSION_DENIED: stale-request");

        SignedAdminRequest kept = request(each -> each);
        now = NOW.plusSeconds(60).plusMillis(1);
        assertRefused(kept, "PERMISSION_DENIED: stale-request");
        assertThat(ledger.peer.joined).hasSize(1);
    }

    @Test
    void whoShowsARequestToAnotherNodeOfTheOrganisationIsRefused() throws IOException {
        SignedAdminRequest request = request(each -> each);
        loopback.close();
        loopback = start(ByteString.copyFromUtf8("hash of the other node's certificate"));

        assertRefused(request, "PERMISSION_DENIED: stale-request");
    }

    @Test
    void nobodyBetweenCallerAndNodeCanHaveARequestSignedForAnotherNode() {
        SignedAdminRequest forwarded =
                request(each -> each.setNodeTlsCertHash(ByteString.copyFromUtf8("hash of the one between")));

        assertRefused(forwarded, "PERMISSION_DENIED: misdirected-request");
    }

    @Test
    void aRequestSignedForAnotherTlsCertificateIsRefused() {
        assertRefused(request(each -> each.setTlsCertHash(ByteString.copyFromUtf8("another"))), "unbound-request");
    }

    @Test
    void aForgedChallengeOrGarbageIsRefused() {
        assertRefused(request(each -> each.setChallenge(ByteString.copyFromUtf8("short"))), "stale-request");
        assertRefused(
                SignedAdminRequest.newBuilder()
                        .setPayload(ByteString.copyFromUtf8("\u0001x"))
                        .build(),
                "malformed-request");
        assertRefused(request(AdminRequest.Builder::clearLeaveChannel), "INVALID_ARGUMENT");
        assertThat(ledger.peer.joined).hasSize(1);
    }

    @Test
    void aReaderIsToldHowFarTheNodeIsAndWhoLeadsAsOftenAsItAsks() {
        SignedAdminRequest request = statusRequest("reader", RecordedLedger.NAME);
        var unused = status(request);

        ChannelStatusResponse status = status(request);

        assertThat(status.getHeight()).isEqualTo(1);
        assertThat(status.getMspId()).isEqualTo("Org1MSP");
        assertThat(status.getLeader()).isEqualTo(ScriptedPeer.LEADER.bytes());
        assertThat(status.getIsLeader()).isFalse();
        assertThat(status.hasCatchUp()).isFalse();
    }

    @Test
    void aPeerIsToldWhetherItIsSeenInTheChannel() {
        ledger.peer.inChannel.add(ScriptedPeer.visible("peer", new MspId("Org1MSP"), 1));

        assertThat(status(statusRequest("peer", RecordedLedger.NAME)).getSeesCaller())
                .isTrue();
        ChannelStatusResponse ofOther = status(statusRequest("reader", RecordedLedger.NAME));
        assertThat(ofOther.hasSeesCaller()).isTrue();
        assertThat(ofOther.getSeesCaller()).isFalse();
    }

    @Test
    void onlyTheOwnOrganisationIsToldOfChaincodes() {
        assertThat(status(statusRequest("member", RecordedLedger.NAME)).getChaincodesList())
                .extracting(ChaincodeStatus::getName)
                .containsExactly("shop");
        assertThat(status(statusRequest("foreigner", RecordedLedger.NAME)).getChaincodesList())
                .isEmpty();
    }

    @Test
    void onlyTheOwnOrganisationIsToldWhoAgrees() {
        assertThat(status(statusRequest("member", RecordedLedger.NAME))
                        .getAgreement()
                        .getFork())
                .isEqualTo("B and C agree");
        assertThat(status(statusRequest("foreigner", RecordedLedger.NAME)).hasAgreement())
                .isFalse();
    }

    @Test
    void aReaderIsToldHowCatchingUpGoes() {
        ledger.peer.catchUp = Optional.of(new CatchUpProgress(1, 2001, 500, 5e6));

        ChannelStatusResponse status = status(statusRequest("reader", RecordedLedger.NAME));

        assertThat(status.getCatchUp().getTarget()).isEqualTo(2001);
        assertThat(status.getCatchUp().getBlocksPerSecond()).isEqualTo(500);
        assertThat(status.getCatchUp().getBytesPerSecond()).isEqualTo(5e6);
        assertThat(status.getCatchUp().getSecondsLeft()).isEqualTo(4);
    }

    @Test
    void strangersAreNotToldTheStatusNorWhetherAChannelIsHere() {

        assertStatusRefused(statusRequest("stranger", RecordedLedger.NAME), "PERMISSION_DENIED: not-a-reader");
        assertStatusRefused(statusRequest("stranger", "other"), "PERMISSION_DENIED: not-MEMBER");
        assertStatusRefused(statusRequest("member", "other"), "NOT_FOUND");
    }

    @Test
    void aRequestToLeaveIsNoneForTheStatusAndTheOtherWayRound() {
        assertRefused(statusRequest("admin", RecordedLedger.NAME), "INVALID_ARGUMENT");
        assertStatusRefused(request(each -> each.setCreator(ByteString.copyFromUtf8("member"))), "INVALID_ARGUMENT");
    }

    @Test
    void peersAreListedOnlyForCallersOfThisOrganisationWhoMayDiscoverThem() {
        PeerQuery.Builder all = PeerQuery.newBuilder();
        PeerQuery.Builder joined = PeerQuery.newBuilder().setChannel(RecordedLedger.NAME);

        assertThat(listPeers("admin", all)).isEqualTo(PEERS);
        assertThat(listPeers("member", joined)).isEqualTo(PEERS);
        assertThatThrownBy(() -> listPeers("member", all)).hasMessageContaining("PERMISSION_DENIED: not-ADMIN");
        assertThatThrownBy(() -> listPeers("foreigner", joined)).hasMessageContaining("PERMISSION_DENIED: not-MEMBER");
        assertThatThrownBy(() -> listPeers("admin", PeerQuery.newBuilder().setChannel("No name")))
                .hasMessageContaining("not in that channel");
        ledger.peer.stranger = "member";
        assertThatThrownBy(() -> listPeers("member", joined)).hasMessageContaining("PERMISSION_DENIED: not-a-reader");
    }

    private PeerList listPeers(String caller, PeerQuery.Builder query) {
        return AdminGrpc.newBlockingStub(loopback.channel())
                .listPeers(request(
                        each -> each.setCreator(ByteString.copyFromUtf8(caller)).setPeerQuery(query)));
    }

    private SignedAdminRequest statusRequest(String caller, String channel) {
        return request(each -> each.setCreator(ByteString.copyFromUtf8(caller))
                .setChannelStatus(ChannelStatus.newBuilder().setChannel(channel)));
    }

    private ChannelStatusResponse status(SignedAdminRequest request) {
        return AdminGrpc.newBlockingStub(loopback.channel()).channelStatus(request);
    }

    private void assertStatusRefused(SignedAdminRequest request, String why) {
        assertThatThrownBy(() -> status(request))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageContaining(why);
    }

    private void assertRefused(SignedAdminRequest request, String why) {
        assertThatThrownBy(() -> send(request))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageContaining(why);
    }

    private void send(UnaryOperator<AdminRequest.Builder> change) {
        send(request(change));
    }

    private void send(SignedAdminRequest request) {
        var unused = AdminGrpc.newBlockingStub(loopback.channel()).leaveChannel(request);
    }

    private SignedAdminRequest request(UnaryOperator<AdminRequest.Builder> change) {
        AdminRequest.Builder request = AdminRequest.newBuilder()
                .setCreator(ByteString.copyFromUtf8("admin"))
                .setChallenge(AdminGrpc.newBlockingStub(loopback.channel())
                        .challenge(ChallengeRequest.getDefaultInstance())
                        .getChallenge())
                .setNodeTlsCertHash(NODE_HASH)
                .setTlsCertHash(TLS_HASH)
                .setLeaveChannel(LeaveChannel.newBuilder().setChannel(RecordedLedger.NAME));
        return SignedAdminRequest.newBuilder()
                .setPayload(change.apply(request).build().toByteString())
                .build();
    }
}
