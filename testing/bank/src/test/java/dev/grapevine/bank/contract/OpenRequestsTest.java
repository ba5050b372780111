package dev.grapevine.bank.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.junit.jupiter.api.Test;

class OpenRequestsTest {
    private final OpenRequests requests = new OpenRequests();

    private static ChaincodeMessage message(ChaincodeMessage.Type type, String transactionId) {
        return ChaincodeMessage.newBuilder()
                .setType(type)
                .setTxid(transactionId)
                .build();
    }

    @Test
    void aRequestStaysOpenUntilItsOwnTransactionGetsAnAnswer() {
        requests.sent(message(ChaincodeMessage.Type.INVOKE_CHAINCODE, "a"));
        requests.sent(message(ChaincodeMessage.Type.GET_STATE, "b"));
        CompletableFuture<Void> answered = requests.answered();

        requests.received(message(ChaincodeMessage.Type.RESPONSE, "b"));
        requests.received(message(ChaincodeMessage.Type.TRANSACTION, "a"));
        assertThat(answered).isNotDone();
        assertThat(requests).hasToString("[INVOKE_CHAINCODE in transaction a]");

        requests.received(message(ChaincodeMessage.Type.ERROR, "a"));
        assertThat(answered).isDone();
    }

    @Test
    void resultsNeedNoAnswerAndNeitherDoRequestsOnAnEndedStream() {
        requests.sent(message(ChaincodeMessage.Type.COMPLETED, "a"));
        assertThat(requests.answered()).isDone();

        requests.sent(message(ChaincodeMessage.Type.GET_STATE, "b"));
        requests.end();
        requests.sent(message(ChaincodeMessage.Type.GET_STATE, "c"));
        assertThat(requests.answered()).isDone();
    }
}
