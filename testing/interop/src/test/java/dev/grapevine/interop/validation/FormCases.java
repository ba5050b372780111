package dev.grapevine.interop.validation;

import static dev.grapevine.interop.validation.Cases.GARBAGE;
import static dev.grapevine.interop.validation.Cases.field;
import static dev.grapevine.interop.validation.Cases.hex;
import static dev.grapevine.interop.validation.Cases.shop;
import static dev.grapevine.ledger.HandmadeChannel.CLIENT;
import static dev.grapevine.ledger.HandmadeChannel.PEER1;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.ledger.compose.TransactionDraft;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.ledger.rwset.CollectionHashedReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.NsReadWriteSet;
import org.hyperledger.fabric.protos.peer.ChaincodeEndorsedAction;
import org.hyperledger.fabric.protos.peer.ProposalResponsePayload;
import org.hyperledger.fabric.protos.peer.Transaction;
import org.hyperledger.fabric.protos.peer.TransactionAction;

/** Transactions with one fault in their envelope, headers or action. */
record FormCases(Cases cases) {

    void add() throws InvalidProtocolBufferException {
        envelopes();
        headers();
        actions();
        results();
        identifiers();
        cases.snapshot();
    }

    private TransactionDraft draft() {
        return cases.draft(shop().write("key", "value"));
    }

    private Envelope good() {
        return draft().endorsedBy(List.of(PEER1));
    }

    /** A good transaction comes first, because peers take the channel and the kind of a block from its first entry. */
    private void second(String description, ByteString entry) {
        cases.entries(description, List.of(good().toByteString(), entry));
    }

    private void changed(String description, Consumer<TransactionDraft> change) {
        TransactionDraft draft = draft();
        change.accept(draft);
        second(description, draft.endorsedBy(List.of(PEER1)).toByteString());
    }

    private void envelopes() {
        second(
                "a malformed payload",
                good().toBuilder().setPayload(GARBAGE).build().toByteString());
        second(
                "a malformed signature",
                good().toBuilder().setSignature(GARBAGE).build().toByteString());
    }

    private void header(String description, Consumer<Header.Builder> change) throws InvalidProtocolBufferException {
        Payload payload = Payload.parseFrom(good().getPayload());
        Header.Builder header = payload.getHeader().toBuilder();
        change.accept(header);
        second(description, CLIENT.envelope(header.build(), payload.getData()).toByteString());
    }

    private void headers() throws InvalidProtocolBufferException {
        header("an empty header", Header.Builder::clear);
        header("a malformed channel header", header -> header.setChannelHeader(GARBAGE));
        header("a malformed signature header", header -> header.setSignatureHeader(GARBAGE));
        header(
                "a malformed signature header and no ID",
                header -> header.setSignatureHeader(GARBAGE)
                        .setChannelHeader(header.getChannelHeader().concat(field(ChannelHeader.TX_ID_FIELD_NUMBER))));
        header(
                "a header type with bits beyond 32",
                header -> header.setChannelHeader(header.getChannelHeader().concat(hex("08 8380808010"))));
        changed("an epoch", draft -> draft.channelHeader().setEpoch(1));
        changed("the header type MESSAGE", draft -> draft.channelHeader().setType(HeaderType.MESSAGE_VALUE));
        changed(
                "the header type CONFIG_UPDATE",
                draft -> draft.channelHeader().setType(HeaderType.CONFIG_UPDATE_VALUE));
        changed("another channel", draft -> draft.channelHeader().setChannelId("another"));
        changed(
                "an impossible time",
                draft -> draft.channelHeader()
                        .getTimestampBuilder()
                        .setSeconds(Long.MAX_VALUE)
                        .setNanos(-1));
        changed("a malformed header extension", draft -> draft.channelHeader().setExtension(GARBAGE));
        changed("no header extension", draft -> draft.channelHeader().clearExtension());
    }

    private void action(String description, Consumer<TransactionAction.Builder> change)
            throws InvalidProtocolBufferException {
        TransactionDraft draft = draft();
        ByteString data =
                Payload.parseFrom(draft.endorsedBy(List.of(PEER1)).getPayload()).getData();
        Transaction.Builder transaction = Transaction.parseFrom(data).toBuilder();
        change.accept(transaction.getActionsBuilder(0));
        second(description, draft.submitted(transaction.build().toByteString()).toByteString());
    }

    private void response(String description, UnaryOperator<ByteString> change) {
        TransactionDraft draft = draft();
        ChaincodeEndorsedAction endorsed = ChaincodeEndorsedAction.newBuilder()
                .setProposalResponsePayload(change.apply(draft.response()))
                .build();
        second(description, draft.submitted(endorsed).toByteString());
    }

    private void actions() throws InvalidProtocolBufferException {
        second("malformed data", draft().submitted(GARBAGE).toByteString());
        action("a malformed action header", action -> action.setHeader(GARBAGE));
        action("no action header", TransactionAction.Builder::clearHeader);
        action("a malformed action payload", action -> action.setPayload(GARBAGE));
        changed("an empty proposal", draft -> draft.setProposal(ByteString.EMPTY));
        response("a malformed response", response -> GARBAGE);
        response(
                "a response with an empty extension",
                response -> response.concat(field(ProposalResponsePayload.EXTENSION_FIELD_NUMBER)));
        response(
                "a response with a malformed extension",
                response -> response.concat(field(ProposalResponsePayload.EXTENSION_FIELD_NUMBER, GARBAGE)));
    }

    private void results() {
        changed("malformed results", draft -> draft.action().setResults(GARBAGE));
        changed("no results", draft -> draft.action().clearResults());
        changed("no chaincode in the action", draft -> draft.action().clearChaincodeId());
        changed(
                "another chaincode in the action",
                draft -> draft.action().getChaincodeIdBuilder().setName("shed"));
        changed(
                "no chaincode version",
                draft -> draft.action().getChaincodeIdBuilder().clearVersion());
        changed("a malformed event", draft -> draft.action().setEvents(GARBAGE));
        changed(
                "a response with an error status",
                draft -> draft.action().getResponseBuilder().setStatus(500));
        cases.block("a namespace that occurs twice", cases.byOrg1(shop(), shop()));
        cases.block(
                "malformed hashes of a collection",
                cases.withResults(NsReadWriteSet.newBuilder()
                        .addCollectionHashedRwset(CollectionHashedReadWriteSet.newBuilder()
                                .setCollectionName("secret")
                                .setHashedRwset(GARBAGE))));
    }

    private void identifiers() {
        changed(
                "an ID that does not follow from nonce and creator",
                draft -> draft.channelHeader().setTxId("mine"));
        TransactionDraft draft = draft();
        Envelope good = draft.endorsedBy(List.of(PEER1));
        cases.block("one ID in a block: not endorsed, endorsed, endorsed", draft.endorsedBy(List.of()), good, good);
        TransactionDraft unnamed = draft();
        Envelope named = unnamed.endorsedBy(List.of(PEER1));
        unnamed.channelHeader().clearTxId();
        cases.block("no ID", unnamed.endorsedBy(List.of(PEER1)));
        cases.block("the ID that the peer computed for the transaction without one", named);
    }
}
