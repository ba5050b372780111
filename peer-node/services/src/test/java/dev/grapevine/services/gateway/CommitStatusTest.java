package dev.grapevine.services.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.services.Received;
import dev.grapevine.services.RecordedLedger;
import io.grpc.Status.Code;
import java.io.IOException;
import java.nio.file.Path;
import org.hyperledger.fabric.protos.gateway.CommitStatusRequest;
import org.hyperledger.fabric.protos.gateway.CommitStatusResponse;
import org.hyperledger.fabric.protos.gateway.SignedCommitStatusRequest;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommitStatusTest {
    @AutoClose
    private final TestGateway gateway;

    private final RecordedLedger ledger;

    CommitStatusTest(@TempDir Path folder) throws IOException {
        gateway = new TestGateway(folder);
        ledger = gateway.ledger;
    }

    private static CommitStatusRequest.Builder request(String transaction) {
        return CommitStatusRequest.newBuilder()
                .setChannelId("ledgerlab")
                .setIdentity(ByteString.copyFromUtf8("a reader"))
                .setTransactionId(transaction);
    }

    private Received<CommitStatusResponse> ask(CommitStatusRequest.Builder request) {
        Received<CommitStatusResponse> answer = new Received<>();
        gateway.listener()
                .commitStatus(
                        SignedCommitStatusRequest.newBuilder()
                                .setRequest(request.build().toByteString())
                                .build(),
                        answer);
        return answer;
    }

    @Test
    void tellsTheVerdictOnATransactionThatIsCommittedAndOnOneThatIsStillToCome() {
        ledger.commit(20);

        Received<CommitStatusResponse> early = ask(request(RecordedLedger.id(25, 0)));
        assertThat(ask(request(RecordedLedger.id(1, 0))).next())
                .isEqualTo(CommitStatusResponse.newBuilder()
                        .setResult(TxValidationCode.VALID)
                        .setBlockNumber(1)
                        .build());
        ledger.commit(30);

        assertThat(early.next())
                .isInstanceOfSatisfying(
                        CommitStatusResponse.class,
                        status -> assertThat(status.getBlockNumber()).isEqualTo(25));
        assertThat(early.next()).isEqualTo(Code.OK);
    }

    @Test
    void refusesWhoMayNotReadAndWhatCannotBeAnswered() {
        assertThat(ask(CommitStatusRequest.newBuilder()).next()).isEqualTo(Code.INVALID_ARGUMENT);
        assertThat(ask(request("")).next()).isEqualTo(Code.INVALID_ARGUMENT);
        assertThat(ask(request("x").clearIdentity()).next()).isEqualTo(Code.INVALID_ARGUMENT);
        assertThat(ask(request("x").clearChannelId()).next()).isEqualTo(Code.INVALID_ARGUMENT);
        assertThat(ask(request("x").setChannelId("elsewhere")).next()).isEqualTo(Code.PERMISSION_DENIED);
        assertThat(ask(request("x").setIdentity(ByteString.copyFromUtf8("stranger")))
                        .next())
                .isEqualTo(Code.PERMISSION_DENIED);
    }
}
