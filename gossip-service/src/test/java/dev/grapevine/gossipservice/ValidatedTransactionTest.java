package dev.grapevine.gossipservice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import java.time.Instant;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.ChaincodeActionPayload;
import org.hyperledger.fabric.protos.peer.ChaincodeEndorsedAction;
import org.hyperledger.fabric.protos.peer.ChaincodeEvent;
import org.hyperledger.fabric.protos.peer.ProposalResponsePayload;
import org.hyperledger.fabric.protos.peer.Transaction;
import org.hyperledger.fabric.protos.peer.TransactionAction;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Test;

class ValidatedTransactionTest {
    private static final SerializedIdentity CLIENT =
            SerializedIdentity.newBuilder().setMspid("Org1MSP").build();
    private static final ChaincodeEvent EVENT =
            ChaincodeEvent.newBuilder().setEventName("transferred").build();

    private static ValidatedTransaction transaction(ByteString event, TxValidationCode code) {
        ByteString outcome = ProposalResponsePayload.newBuilder()
                .setExtension(
                        ChaincodeAction.newBuilder().setEvents(event).build().toByteString())
                .build()
                .toByteString();
        ByteString action = ChaincodeActionPayload.newBuilder()
                .setAction(ChaincodeEndorsedAction.newBuilder().setProposalResponsePayload(outcome))
                .build()
                .toByteString();
        Header.Builder header = Header.newBuilder()
                .setChannelHeader(ChannelHeader.newBuilder()
                        .setType(HeaderType.ENDORSER_TRANSACTION_VALUE)
                        .setTimestamp(Timestamp.newBuilder().setSeconds(1_000).setNanos(7))
                        .build()
                        .toByteString())
                .setSignatureHeader(SignatureHeader.newBuilder()
                        .setCreator(CLIENT.toByteString())
                        .build()
                        .toByteString());
        Transaction data = Transaction.newBuilder()
                .addActions(TransactionAction.newBuilder().setPayload(action))
                .build();
        Payload payload = Payload.newBuilder()
                .setHeader(header)
                .setData(data.toByteString())
                .build();
        return new ValidatedTransaction(
                0,
                Envelope.newBuilder().setPayload(payload.toByteString()).build().toByteString(),
                code);
    }

    @Test
    void aValidTransactionHasItsEventTimeAndCreator() {
        ValidatedTransaction valid = transaction(EVENT.toByteString(), TxValidationCode.VALID);

        assertThat(valid.event()).contains(EVENT);
        assertThat(valid.timestamp()).isEqualTo(Instant.ofEpochSecond(1_000, 7));
        assertThat(valid.creator()).isEqualTo(CLIENT);
    }

    @Test
    void anInvalidTransactionAndAConfigurationHaveNoEvent() {
        ValidatedTransaction invalid = transaction(EVENT.toByteString(), TxValidationCode.MVCC_READ_CONFLICT);

        assertThat(invalid.event()).isEmpty();
        assertThat(invalid.creator()).isEqualTo(CLIENT);
        assertThat(transaction(ByteString.EMPTY, TxValidationCode.VALID).event())
                .isEmpty();
        assertThat(ValidatedBlock.of(RecordedBlocks.block(0))
                        .transactions()
                        .get(0)
                        .event())
                .isEmpty();
    }

    @Test
    void theMalformedPartsOfATransactionAreEmpty() {
        ByteString garbage = ByteString.copyFromUtf8("garbage");
        ValidatedTransaction malformed = new ValidatedTransaction(0, garbage, TxValidationCode.BAD_PAYLOAD);

        assertThat(malformed.timestamp()).isEqualTo(Instant.EPOCH);
        assertThat(malformed.creator().getMspid()).isEmpty();
        assertThat(transaction(garbage, TxValidationCode.VALID).event()).isEmpty();
        assertThatThrownBy(new ValidatedTransaction(0, garbage, TxValidationCode.VALID)::event)
                .hasMessageContaining("is malformed");
    }
}
