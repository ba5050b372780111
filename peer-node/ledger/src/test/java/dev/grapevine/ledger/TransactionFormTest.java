package dev.grapevine.ledger;

import static dev.grapevine.ledger.HandmadeChannel.PEER1;
import static dev.grapevine.ledger.HandmadeChannel.PEER2;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.BAD_COMMON_HEADER;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.BAD_CREATOR_SIGNATURE;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.BAD_HEADER_EXTENSION;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.BAD_PAYLOAD;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.BAD_PROPOSAL_TXID;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.BAD_RESPONSE_PAYLOAD;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.BAD_RWSET;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.DUPLICATE_TXID;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.ILLEGAL_WRITESET;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.INVALID_CHAINCODE;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.INVALID_CONFIG_TRANSACTION;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.INVALID_ENDORSER_TRANSACTION;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.INVALID_OTHER_REASON;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.UNSUPPORTED_TX_PAYLOAD;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.VALID;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.TransactionDraft;
import java.util.List;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.peer.ChaincodeEndorsedAction;
import org.hyperledger.fabric.protos.peer.ChaincodeEvent;
import org.hyperledger.fabric.protos.peer.ChaincodeHeaderExtension;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.ProposalResponsePayload;
import org.hyperledger.fabric.protos.peer.Transaction;
import org.hyperledger.fabric.protos.peer.TransactionAction;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Test;

/** Which code the form of a transaction earns, whoever has signed it. */
class TransactionFormTest {
    private static final ByteString GARBAGE = ByteString.copyFromUtf8("\u0001 no message");

    private final HandmadeChannel channel = new HandmadeChannel().with("shop");

    /** The code of a transaction in good order but for one change, which its signatures cover. */
    private TxValidationCode codeWith(Consumer<TransactionDraft> change) {
        TransactionDraft draft = draft();
        change.accept(draft);
        return code(draft.endorsedBy(List.of(PEER1, PEER2)));
    }

    private TransactionDraft draft() {
        return channel.draft("shop", ChaincodeChanges.of("shop").write("key", "value"));
    }

    private TxValidationCode code(Envelope transaction) {
        return channel.codes(transaction).get(0);
    }

    @Test
    void acceptsWhatIsInGoodOrder() {
        assertThat(codeWith(draft -> {})).isEqualTo(VALID);
    }

    @Test
    void demandsAReadablePayloadWithHeaders() {
        Envelope good = draft().endorsedBy(List.of(PEER1, PEER2));

        assertThat(code(good.toBuilder().setPayload(GARBAGE).build())).isEqualTo(BAD_PAYLOAD);
        assertThat(code(good.toBuilder().clearPayload().build())).isEqualTo(BAD_COMMON_HEADER);
        assertThat(codeWith(draft -> draft.channelHeader().setEpoch(1))).isEqualTo(BAD_COMMON_HEADER);
        assertThat(codeWith(draft -> draft.channelHeader().setType(HeaderType.MESSAGE_VALUE)))
                .isEqualTo(BAD_COMMON_HEADER);
    }

    @Test
    void demandsTheSignatureOfAMemberOfThisChannel() {
        Envelope good = draft().endorsedBy(List.of(PEER1, PEER2));

        assertThat(code(good.toBuilder().clearSignature().build())).isEqualTo(BAD_CREATOR_SIGNATURE);
        assertThat(code(good.toBuilder().setSignature(GARBAGE).build())).isEqualTo(BAD_CREATOR_SIGNATURE);
        assertThat(codeWith(draft -> draft.channelHeader().setChannelId("another")))
                .isEqualTo(BAD_CREATOR_SIGNATURE);
        assertThat(codeWith(draft -> draft.channelHeader().clearChannelId())).isEqualTo(BAD_CREATOR_SIGNATURE);
    }

    @Test
    void knowsNoUpdatesOfConfigurationsNorEmptyConfigurations() {
        assertThat(codeWith(draft -> draft.channelHeader().setType(HeaderType.CONFIG_UPDATE_VALUE)))
                .isEqualTo(UNSUPPORTED_TX_PAYLOAD);

        TransactionDraft configuration = draft();
        configuration.channelHeader().setType(HeaderType.CONFIG_VALUE);
        assertThat(code(configuration.submitted(ByteString.EMPTY))).isEqualTo(INVALID_CONFIG_TRANSACTION);
    }

    @Test
    void demandsTheIdThatNonceAndCreatorMake() {
        assertThat(codeWith(draft -> draft.channelHeader().setTxId("mine"))).isEqualTo(BAD_PROPOSAL_TXID);
        assertThat(codeWith(draft -> draft.channelHeader().clearTxId())).isEqualTo(BAD_PROPOSAL_TXID);
    }

    @Test
    void demandsOneActionThatAnswersTheProposal() throws Exception {
        TransactionDraft draft = draft();
        Transaction good = Transaction.parseFrom(data(draft.endorsedBy(List.of(PEER1, PEER2))));
        TransactionAction action = good.getActions(0);

        assertThat(code(draft().submitted(ByteString.EMPTY))).isEqualTo(INVALID_ENDORSER_TRANSACTION);
        assertThat(code(draft().submitted(GARBAGE))).isEqualTo(INVALID_ENDORSER_TRANSACTION);
        assertThat(code(draft().submitted(
                                good.toBuilder().addActions(action).build().toByteString())))
                .isEqualTo(INVALID_ENDORSER_TRANSACTION);
        assertThat(code(draft().submitted(with(action.toBuilder().clearHeader()))))
                .isEqualTo(INVALID_ENDORSER_TRANSACTION);
        assertThat(code(draft().submitted(with(action.toBuilder().setPayload(GARBAGE)))))
                .isEqualTo(INVALID_ENDORSER_TRANSACTION);
        assertThat(code(draft().submitted(with(action.toBuilder().clearPayload()))))
                .isEqualTo(INVALID_ENDORSER_TRANSACTION);
        assertThat(codeWith(other -> other.setProposal(ByteString.EMPTY))).isEqualTo(INVALID_ENDORSER_TRANSACTION);
        // A hash of another proposal: the action of the first draft under the header of another.
        assertThat(code(draft().submitted(good.toByteString()))).isEqualTo(INVALID_ENDORSER_TRANSACTION);
    }

    private static ByteString with(TransactionAction.Builder action) {
        return Transaction.newBuilder().addActions(action).build().toByteString();
    }

    private static ByteString data(Envelope transaction) throws Exception {
        return org.hyperledger.fabric.protos.common.Payload.parseFrom(transaction.getPayload())
                .getData();
    }

    @Test
    void demandsReadableResultsOfANamedChaincode() {
        assertThat(codeWith(draft -> draft.channelHeader().setExtension(GARBAGE)))
                .isEqualTo(BAD_HEADER_EXTENSION);
        assertThat(codeWith(draft -> draft.action().setResults(GARBAGE))).isEqualTo(BAD_RWSET);
        assertThat(codeWith(draft -> draft.channelHeader().clearExtension())).isEqualTo(INVALID_OTHER_REASON);
        assertThat(codeWith(draft -> draft.action().clearChaincodeId())).isEqualTo(INVALID_OTHER_REASON);
        assertThat(codeWith(draft -> draft.channelHeader().setExtension(extension(""))))
                .isEqualTo(INVALID_CHAINCODE);
        assertThat(codeWith(draft -> draft.channelHeader().setExtension(extension("shed"))))
                .isEqualTo(INVALID_CHAINCODE);
        assertThat(codeWith(draft -> draft.action().getChaincodeIdBuilder().clearVersion()))
                .isEqualTo(INVALID_CHAINCODE);
    }

    private static ByteString extension(String chaincode) {
        return ChaincodeHeaderExtension.newBuilder()
                .setChaincodeId(ChaincodeID.newBuilder().setName(chaincode))
                .build()
                .toByteString();
    }

    @Test
    void demandsAResponseThatSaysWhatTheChaincodeDid() throws Exception {
        TransactionDraft draft = draft();
        ProposalResponsePayload response = ProposalResponsePayload.parseFrom(draft.response());

        assertThat(code(draft.submitted(ChaincodeEndorsedAction.newBuilder()
                        .setProposalResponsePayload(
                                response.toBuilder().clearExtension().build().toByteString())
                        .build())))
                .isEqualTo(BAD_RESPONSE_PAYLOAD);
    }

    @Test
    void acceptsEventsOfTheInvokedChaincodeOnly() {
        assertThat(codeWith(draft -> draft.action().setEvents(event("shop")))).isEqualTo(VALID);
        assertThat(codeWith(draft -> draft.action().setEvents(event("shed")))).isEqualTo(INVALID_OTHER_REASON);
        assertThat(codeWith(draft -> draft.action().setEvents(GARBAGE))).isEqualTo(INVALID_OTHER_REASON);
    }

    private static ByteString event(String chaincode) {
        return ChaincodeEvent.newBuilder()
                .setChaincodeId(chaincode)
                .setEventName("sold")
                .build()
                .toByteString();
    }

    @Test
    void refusesAChaincodeThatIsNamedTwice() {
        assertThat(code(channel.endorsed("shop", ChaincodeChanges.of("shop"), ChaincodeChanges.of("shop"))))
                .isEqualTo(ILLEGAL_WRITESET);
    }

    @Test
    void takesAnIdForUsedWhateverBecameOfTheTransactionInAnEarlierBlock() {
        TransactionDraft draft = draft();
        Envelope unsigned = draft.endorsedBy(List.of());

        assertThat(code(unsigned)).isEqualTo(TxValidationCode.ENDORSEMENT_POLICY_FAILURE);
        assertThat(code(draft.endorsedBy(List.of(PEER1, PEER2)))).isEqualTo(DUPLICATE_TXID);
    }

    @Test
    void takesAnIdForUsedWithinABlockOnceItsEndorsementsSufficed() {
        TransactionDraft draft = draft();
        Envelope good = draft.endorsedBy(List.of(PEER1, PEER2));

        assertThat(channel.codes(draft.endorsedBy(List.of()), good, good))
                .containsExactly(TxValidationCode.ENDORSEMENT_POLICY_FAILURE, VALID, DUPLICATE_TXID);
    }
}
