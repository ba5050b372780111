package dev.grapevine.services.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.archive.FaultyStore;
import dev.grapevine.proto.Progress;
import dev.grapevine.services.Received;
import dev.grapevine.services.RecordedLedger;
import io.grpc.Status.Code;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.gateway.ChaincodeEventsRequest;
import org.hyperledger.fabric.protos.gateway.ChaincodeEventsResponse;
import org.hyperledger.fabric.protos.gateway.SignedChaincodeEventsRequest;
import org.hyperledger.fabric.protos.orderer.SeekNewest;
import org.hyperledger.fabric.protos.orderer.SeekPosition;
import org.hyperledger.fabric.protos.orderer.SeekSpecified;
import org.hyperledger.fabric.protos.peer.ChaincodeEvent;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The recorded channel has events of kvstore in block 134, of its transactions 0 and 2, and in block 150, of 10 and 11. */
class ChaincodeEventsTest {
    private static final int FIRST = 134;
    private static final int SECOND = 150;

    @AutoClose
    private final TestGateway gateway;

    private final RecordedLedger ledger;

    ChaincodeEventsTest(@TempDir Path folder) throws IOException {
        gateway = new TestGateway(folder);
        ledger = gateway.ledger;
    }

    private static ChaincodeEventsRequest.Builder request() {
        return ChaincodeEventsRequest.newBuilder()
                .setChannelId("ledgerlab")
                .setIdentity(ByteString.copyFromUtf8("a reader"))
                .setChaincodeId("kvstore");
    }

    private static SeekPosition position(long block) {
        return SeekPosition.newBuilder()
                .setSpecified(SeekSpecified.newBuilder().setNumber(block))
                .build();
    }

    private Received<ChaincodeEventsResponse> listen(ChaincodeEventsRequest.Builder request) {
        return listen(gateway, request);
    }

    private static Received<ChaincodeEventsResponse> listen(
            TestGateway gateway, ChaincodeEventsRequest.Builder request) {
        Received<ChaincodeEventsResponse> answer = new Received<>();
        gateway.listener()
                .chaincodeEvents(
                        SignedChaincodeEventsRequest.newBuilder()
                                .setRequest(request.build().toByteString())
                                .build(),
                        answer);
        return answer;
    }

    private static void assertEvents(Object response, int block, Integer... transactions) {
        assertThat(response).isInstanceOfSatisfying(ChaincodeEventsResponse.class, events -> {
            assertThat(events.getBlockNumber()).isEqualTo(block);
            assertThat(events.getEventsList())
                    .extracting(ChaincodeEvent::getTxId)
                    .isEqualTo(List.of(transactions).stream()
                            .map(index -> RecordedLedger.id(block, index))
                            .toList());
        });
    }

    @Test
    void tellsTheEventsOfValidTransactionsBlockByBlockAsTheyAreAndAsTheyCome() {
        ledger.commit(FIRST + 1);

        Received<ChaincodeEventsResponse> events = listen(request().setStartPosition(position(120)));

        Object first = events.next();
        assertEvents(first, FIRST, 0, 2);
        assertThat(((ChaincodeEventsResponse) first).getEvents(1).getEventName())
                .isEqualTo("empty");
        ledger.commit(SECOND + 1);
        assertEvents(events.next(), SECOND, 10, 11);
    }

    @Test
    void goesOnBehindTheLastTransactionThatTheClientHasSeenWhereverThatIs() {
        ledger.commit(SECOND);
        Received<ChaincodeEventsResponse> seen =
                listen(request().setStartPosition(position(1)).setAfterTransactionId(RecordedLedger.id(FIRST, 0)));
        Received<ChaincodeEventsResponse> withoutEvent =
                listen(request().setAfterTransactionId(RecordedLedger.id(FIRST, 1)));
        Received<ChaincodeEventsResponse> toCome =
                listen(request().setStartPosition(position(1)).setAfterTransactionId(RecordedLedger.id(SECOND, 10)));

        assertEvents(seen.next(), FIRST, 2);
        assertEvents(withoutEvent.next(), FIRST, 2);
        ledger.commit(SECOND + 1);
        assertEvents(toCome.next(), SECOND, 11);
    }

    @Test
    @Tag("full")
    void failsRatherThanSkipEventsIfTheClientsLastTransactionWasPruned() throws IOException {
        ledger.commit(FIRST + 2);
        ledger.channels.all().iterator().next().ledger().pruner().prune(FIRST + 1, Optional.empty(), Progress.NONE);

        Received<ChaincodeEventsResponse> events = listen(request().setAfterTransactionId(RecordedLedger.id(FIRST, 0)));

        assertThat(events.next()).isInstanceOf(io.grpc.Status.Code.class).isNotEqualTo(io.grpc.Status.Code.OK);
    }

    @Test
    @Tag("full")
    void replaysArchivedEventsAndIsUnavailableWithoutTheArchive(@TempDir Path other) throws IOException {
        FaultyStore store = new FaultyStore(other.resolve("archive"));
        try (TestGateway pruned = new TestGateway(RecordedLedger.archived(other.resolve("peer"), store, SECOND + 1))) {
            Received<ChaincodeEventsResponse> events = listen(pruned, request().setStartPosition(position(120)));
            assertEvents(events.next(), FIRST, 0, 2);
            assertEvents(events.next(), SECOND, 10, 11);

            store.isAway = true;

            assertThat(listen(pruned, request().setStartPosition(position(0))).next())
                    .isEqualTo(Code.UNAVAILABLE);
        }
    }

    @Test
    void endsWhenTheClientMayNoLongerRead() {
        ledger.commit(FIRST + 1);
        Received<ChaincodeEventsResponse> events = listen(request().setStartPosition(position(FIRST)));
        assertEvents(events.next(), FIRST, 0, 2);

        ledger.peer.stranger = "a reader";
        ledger.reconfigure();
        ledger.commit(SECOND + 1);

        assertThat(events.next()).isEqualTo(Code.PERMISSION_DENIED);
    }

    @Test
    void refusesWhatCannotBeAnswered() {
        assertThat(listen(ChaincodeEventsRequest.newBuilder()).next()).isEqualTo(Code.INVALID_ARGUMENT);
        assertThat(listen(request().clearChaincodeId()).next()).isEqualTo(Code.INVALID_ARGUMENT);
        assertThat(listen(request().setChannelId("elsewhere")).next()).isEqualTo(Code.PERMISSION_DENIED);
        assertThat(listen(request().setStartPosition(SeekPosition.newBuilder().setNewest(SeekNewest.newBuilder())))
                        .next())
                .isEqualTo(Code.INVALID_ARGUMENT);
    }
}
