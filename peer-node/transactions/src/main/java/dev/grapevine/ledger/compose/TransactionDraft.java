package dev.grapevine.ledger.compose;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import java.util.List;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.ledger.rwset.TxReadWriteSet;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.ChaincodeActionPayload;
import org.hyperledger.fabric.protos.peer.ChaincodeEndorsedAction;
import org.hyperledger.fabric.protos.peer.ChaincodeHeaderExtension;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.Endorsement;
import org.hyperledger.fabric.protos.peer.ProposalResponsePayload;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.Transaction;
import org.hyperledger.fabric.protos.peer.TransactionAction;

/** A transaction before it is endorsed. Its parts can be changed, also to something that no peer accepts. */
public final class TransactionDraft {
    private static final int OK = 200;

    private final SigningIdentity creator;
    private final ChannelHeader.Builder channelHeader;
    private final ByteString signatureHeader;
    private final ChaincodeAction.Builder action;
    private ByteString proposal = ByteString.copyFromUtf8("made by hand");

    /**
     * A draft in good order.
     *
     * @param chaincode the chaincode that is said to have been invoked
     * @param nonce makes the transaction's id together with its creator; never use one twice
     * @param results what the chaincode is said to have read and written
     */
    public TransactionDraft(
            ChannelId channel, String chaincode, SigningIdentity creator, ByteString nonce, TxReadWriteSet results) {
        ChaincodeID invoked = ChaincodeID.newBuilder().setName(chaincode).build();
        this.creator = creator;
        this.signatureHeader = SignatureHeader.newBuilder()
                .setCreator(creator.serialized())
                .setNonce(nonce)
                .build()
                .toByteString();
        this.channelHeader = ChannelHeader.newBuilder()
                .setType(HeaderType.ENDORSER_TRANSACTION_VALUE)
                .setChannelId(channel.name())
                .setTxId(Hex.of(Sha256.of(nonce, creator.serialized())))
                .setExtension(ChaincodeHeaderExtension.newBuilder()
                        .setChaincodeId(invoked)
                        .build()
                        .toByteString());
        this.action = ChaincodeAction.newBuilder()
                .setChaincodeId(invoked.toBuilder().setVersion("1.0"))
                .setResponse(Response.newBuilder().setStatus(OK))
                .setResults(results.toByteString());
    }

    /** The header that names channel, id and chaincode. */
    public ChannelHeader.Builder channelHeader() {
        return channelHeader;
    }

    /** The action that endorsers sign. */
    public ChaincodeAction.Builder action() {
        return action;
    }

    /** Sets the proposal; peers check only that a proposal exists and that the endorsers have signed its hash. */
    public void setProposal(ByteString payload) {
        this.proposal = payload;
    }

    /** The transaction, endorsed by these in their order, as its creator submits it. */
    public Envelope endorsedBy(List<SigningIdentity> endorsers) {
        ByteString response = response();
        ChaincodeEndorsedAction.Builder endorsed =
                ChaincodeEndorsedAction.newBuilder().setProposalResponsePayload(response);
        for (SigningIdentity endorser : endorsers) {
            ByteString identity = endorser.serialized();
            endorsed.addEndorsements(Endorsement.newBuilder()
                    .setEndorser(identity)
                    .setSignature(endorser.sign(response.concat(identity))));
        }
        return submitted(endorsed.build());
    }

    /** The bytes that endorsers of this draft sign, a serialised protos.ProposalResponsePayload: followed by their own identities. */
    public ByteString response() {
        return ProposalResponsePayload.newBuilder()
                .setProposalHash(Sha256.of(channelHeader.build().toByteString(), signatureHeader, proposal))
                .setExtension(action.build().toByteString())
                .build()
                .toByteString();
    }

    /** The transaction with endorsements of any kind. */
    public Envelope submitted(ChaincodeEndorsedAction endorsed) {
        ChaincodeActionPayload payload = ChaincodeActionPayload.newBuilder()
                .setChaincodeProposalPayload(proposal)
                .setAction(endorsed)
                .build();
        return submitted(Transaction.newBuilder()
                .addActions(TransactionAction.newBuilder()
                        .setHeader(signatureHeader)
                        .setPayload(payload.toByteString()))
                .build()
                .toByteString());
    }

    /** An envelope with these headers around any data, signed by the creator. */
    public Envelope submitted(ByteString data) {
        return creator.envelope(
                Header.newBuilder()
                        .setChannelHeader(channelHeader.build().toByteString())
                        .setSignatureHeader(signatureHeader)
                        .build(),
                data);
    }
}
