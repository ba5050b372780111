package dev.grapevine.services.endorser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.crypto.wire.MessageType;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.peer.ProcessedTransaction;
import org.junit.jupiter.api.Test;

class QueryChaincodeTest {
    /** A client can append unknown groups to a valid envelope, nested more deeply than Java's parser accepts. */
    @Test
    void aTransactionIsServedIfGoCanReadIt() {
        ByteString envelope = Envelope.newBuilder()
                .setPayload(ByteString.copyFromUtf8("payload"))
                .build()
                .toByteString()
                .concat(ByteString.fromHex("1b".repeat(200) + "1c".repeat(200)));

        Fields answer = Fields.read(
                MessageType.of(ProcessedTransaction.getDescriptor()), QueryChaincode.processed(envelope, 11));

        assertThat(answer.message(ProcessedTransaction.TRANSACTIONENVELOPE_FIELD_NUMBER)
                        .toByteString())
                .isEqualTo(envelope);
        assertThat(answer.number(ProcessedTransaction.VALIDATIONCODE_FIELD_NUMBER))
                .isEqualTo(11);
    }
}
