package dev.grapevine.cli.client;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.console.CommandFailure;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.gateway.CommitStatusRequest;
import org.hyperledger.fabric.protos.gateway.CommitStatusResponse;
import org.hyperledger.fabric.protos.gateway.EndorseRequest;
import org.hyperledger.fabric.protos.gateway.EvaluateRequest;
import org.hyperledger.fabric.protos.gateway.GatewayGrpc;
import org.hyperledger.fabric.protos.gateway.SignedCommitStatusRequest;
import org.hyperledger.fabric.protos.gateway.SubmitRequest;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.ChaincodeActionPayload;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.hyperledger.fabric.protos.peer.Proposal;
import org.hyperledger.fabric.protos.peer.ProposalResponsePayload;
import org.hyperledger.fabric.protos.peer.SignedProposal;
import org.hyperledger.fabric.protos.peer.Transaction;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/** Calls chaincodes in a channel through a peer's gateway, which finds endorsers and ordering nodes. */
public record GatewayClient(Connection connection, String channel) {
    private static final long TIMEOUT_SECONDS = 60;

    /**
     * The call of a chaincode.
     *
     * @param transientData seen by the endorsers, and no part of the transaction
     */
    public record Call(String chaincode, ChaincodeInput input, Map<String, ByteString> transientData) {
        /** A function with arguments that are text. */
        public static Call of(String chaincode, List<String> words) {
            return new Call(
                    chaincode,
                    ChaincodeInput.newBuilder()
                            .addAllArgs(
                                    words.stream().map(ByteString::copyFromUtf8).toList())
                            .build(),
                    Map.of());
        }
    }

    /** A transaction that is endorsed and signed, and still to be ordered. */
    public record Endorsed(String id, Envelope envelope) {
        /** The result that the chaincode has returned. */
        public ByteString result() {
            Transaction transaction = PeerClient.parse(
                    PeerClient.parse(envelope.getPayload(), Payload.parser()).getData(), Transaction.parser());
            ByteString endorsed = PeerClient.parse(
                            transaction.getActions(0).getPayload(), ChaincodeActionPayload.parser())
                    .getAction()
                    .getProposalResponsePayload();
            return PeerClient.parse(
                            PeerClient.parse(endorsed, ProposalResponsePayload.parser())
                                    .getExtension(),
                            ChaincodeAction.parser())
                    .getResponse()
                    .getPayload();
        }
    }

    /** A signed proposal and its transaction id. */
    public record Proposed(String id, SignedProposal signed) {}

    /** Signs the proposal of a call. */
    public Proposed propose(Call call) {
        Proposal proposal =
                connection.requests().proposal(channel, call.chaincode(), call.input(), call.transientData());
        Header header = PeerClient.parse(proposal.getHeader(), Header.parser());
        return new Proposed(
                PeerClient.parse(header.getChannelHeader(), ChannelHeader.parser())
                        .getTxId(),
                connection.requests().sign(proposal));
    }

    private GatewayGrpc.GatewayBlockingStub gateway() {
        return GatewayGrpc.newBlockingStub(connection.channel()).withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /** Has a peer run a function, and gives its result. Nothing is written. */
    public ByteString evaluate(Call call) {
        return evaluate(propose(call));
    }

    public ByteString evaluate(Proposed proposed) {
        return connection.call(() -> gateway()
                .evaluate(EvaluateRequest.newBuilder()
                        .setTransactionId(proposed.id())
                        .setChannelId(channel)
                        .setProposedTransaction(proposed.signed())
                        .build())
                .getResult()
                .getPayload());
    }

    /**
     * Has a transaction endorsed, and signs it.
     *
     * @param organisations whose peers are to endorse; empty for the peers that the policies demand
     */
    public Endorsed endorse(Call call, List<String> organisations) {
        return endorse(propose(call), organisations);
    }

    public Endorsed endorse(Proposed proposed, List<String> organisations) {
        Envelope prepared = connection.call(() -> gateway()
                .endorse(EndorseRequest.newBuilder()
                        .setTransactionId(proposed.id())
                        .setChannelId(channel)
                        .setProposedTransaction(proposed.signed())
                        .addAllEndorsingOrganizations(organisations)
                        .build())
                .getPreparedTransaction());
        Envelope signed = prepared.toBuilder()
                .setSignature(connection.identity().sign(prepared.getPayload()))
                .build();
        return new Endorsed(proposed.id(), signed);
    }

    /**
     * Has a transaction ordered, and waits until the peer has committed it.
     *
     * @return the number of its block
     * @throws CommandFailure if the transaction is refused, or committed as invalid
     */
    public long commit(Endorsed transaction) {
        CommitStatusResponse status = order(transaction);
        if (status.getResult() != TxValidationCode.VALID) {
            throw new CommandFailure("transaction " + transaction.id() + " is in block "
                    + Long.toUnsignedString(status.getBlockNumber()) + " and has no effect: " + status.getResult()
                    + new ExplanationClient(connection, channel)
                            .reasonIfOffered(transaction.id())
                            .map(". "::concat)
                            .orElse(""));
        }
        return status.getBlockNumber();
    }

    /** Has a transaction ordered, and waits for the peer's verdict on it. */
    public CommitStatusResponse order(Endorsed transaction) {
        submit(transaction);
        return status(transaction.id());
    }

    /** Returns once the ordering service has accepted a transaction. */
    public void submit(Endorsed transaction) {
        connection.call(() -> gateway()
                .submit(SubmitRequest.newBuilder()
                        .setTransactionId(transaction.id())
                        .setChannelId(channel)
                        .setPreparedTransaction(transaction.envelope())
                        .build()));
    }

    /** Waits until the peer has committed a transaction, and gives its verdict. */
    public CommitStatusResponse status(String id) {
        return connection.call(() -> gateway().commitStatus(statusRequest(id)));
    }

    public SignedCommitStatusRequest statusRequest(String id) {
        ByteString request = CommitStatusRequest.newBuilder()
                .setTransactionId(id)
                .setChannelId(channel)
                .setIdentity(connection.identity().serialized())
                .build()
                .toByteString();
        return SignedCommitStatusRequest.newBuilder()
                .setRequest(request)
                .setSignature(connection.identity().sign(request))
                .build();
    }
}
