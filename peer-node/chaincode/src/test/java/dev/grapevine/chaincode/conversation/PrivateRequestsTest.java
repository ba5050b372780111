package dev.grapevine.chaincode.conversation;

import static dev.grapevine.chaincode.OfflineEndorser.message;
import static dev.grapevine.chaincode.OfflineEndorser.proposal;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.grapevine.base.Sha256;
import dev.grapevine.chaincode.OfflineEndorser;
import dev.grapevine.chaincode.endorse.Answer;
import dev.grapevine.ledger.simulator.RetryLaterException;
import dev.grapevine.ledger.state.EntryCursor;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.KeyedEntry;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.PrivateValues;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.GetState;
import org.hyperledger.fabric.protos.peer.GetStateByRange;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryApprovedChaincodeDefinitionArgs;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests for private data that is still being pulled, and the memory of open private range queries. */
class PrivateRequestsTest {
    private static final int MEMORY = 1 << 20;
    private static final String COLLECTION = "_implicit_org_Org1MSP";
    private static final ByteString SECRET = ByteString.copyFromUtf8("secret");
    private static final StateEntry ENTRY = new StateEntry(SECRET, ByteString.EMPTY, new Height(1, 0));
    private static final GetState READ =
            GetState.newBuilder().setCollection(COLLECTION).setKeyBytes(SECRET).build();

    private final OfflineEndorser peer = new OfflineEndorser(MEMORY);
    private final ChaincodeStream shop = peer.deploy("shop", "escc");
    private final CompletableFuture<Boolean> arrival = new CompletableFuture<>();

    /** One value that arrives late, and an endless range whose cursor holds an eighth of the memory. */
    private final class Values implements PrivateValues {
        @Override
        public StateEntry get(Space collection, ByteString key) {
            if (!arrival.isDone()) {
                throw new RetryLaterException("not yet", arrival);
            }
            return ENTRY;
        }

        @Override
        public KeyCursor scan(Space collection, ByteString start, ByteString end) {
            return new EntryCursor() {
                @Override
                protected KeyedEntry fetch() {
                    return new KeyedEntry(SECRET, ENTRY);
                }

                @Override
                public long heldBytes() {
                    return MEMORY / 8;
                }
            };
        }
    }

    @BeforeEach
    void propose() {
        peer.privateValues = new Values();
        peer.put(
                new Space(ByteString.copyFromUtf8("shop"), ByteString.copyFromUtf8(COLLECTION)),
                Sha256.of(SECRET),
                Sha256.of(SECRET));
        CompletableFuture<Answer> unused = peer.propose(proposal("shop"));
        peer.said.clear();
    }

    private void say(ChaincodeMessage.Type type, MessageLite payload) {
        shop.receive(message("shop", type, payload));
        peer.work();
    }

    @Test
    void aReadAndTheRequestsBehindItAreAnsweredInOrderWhenTheValueHasArrived() {
        say(ChaincodeMessage.Type.GET_STATE, READ);
        say(
                ChaincodeMessage.Type.GET_STATE,
                GetState.newBuilder().setKey("absent").build());
        assertThat(peer.said).isEmpty();

        arrival.complete(true);
        peer.work();

        assertThat(peer.said).extracting(ChaincodeMessage::getPayload).containsExactly(SECRET, ByteString.EMPTY);
    }

    @Test
    void aReadThatOutlastsItsTransactionIsAnsweredOnce() {
        say(ChaincodeMessage.Type.GET_STATE, READ);

        peer.deadlines.get(0).run();
        arrival.complete(true);
        peer.work();

        assertThat(peer.said).extracting(ChaincodeMessage::getType).containsExactly(ChaincodeMessage.Type.ERROR);
        assertThat(peer.openMoments).isZero();
    }

    @Test
    void aQueryOfTheLifecycleWaitsForAnApproval() {
        CompletableFuture<Answer> answer = peer.propose(proposal(
                "_lifecycle",
                ByteString.copyFromUtf8("QueryApprovedChaincodeDefinition"),
                QueryApprovedChaincodeDefinitionArgs.newBuilder()
                        .setName("shop")
                        .setSequence(1)
                        .build()
                        .toByteString()));
        assertThat(answer).isNotDone();

        arrival.complete(true);
        peer.work();

        assertThat(answer).isCompleted();
        assertThat(answer.join().response().getMessage()).doesNotContain("not yet");
    }

    @Test
    void theKeysOfOpenQueriesCountTowardsTheMemoryOfTheChaincode() {
        for (int query = 0; query < 8; query++) {
            say(
                    ChaincodeMessage.Type.GET_STATE_BY_RANGE,
                    GetStateByRange.newBuilder().setCollection(COLLECTION).build());
        }

        assertThat(peer.said.get(0).getType()).isEqualTo(ChaincodeMessage.Type.RESPONSE);
        assertThat(peer.said)
                .anyMatch(said -> said.getPayload().toStringUtf8().contains("exceed this peer's memory quota"));
    }
}
