package dev.grapevine.devnet.contract;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.devnet.support.Outcomes;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.Response;

/** Calls a contract's process without a peer. The call has no ledger, so it fails at its first read or write. */
final class DetachedCall implements ChaincodeStream.Transaction {
    private static final Response FAILED =
            Response.newBuilder().setStatus(Status.INTERNAL_SERVER_ERROR_VALUE).build();

    private final CompletableFuture<ByteString> response = new CompletableFuture<>();

    private DetachedCall() {}

    static Response run(ChaincodeStream stream, UnpackedProposal proposal) throws IOException {
        DetachedCall call = new DetachedCall();
        stream.begin(proposal.channel(), proposal.transactionId(), call);
        try {
            stream.send(ChaincodeMessage.newBuilder()
                    .setType(ChaincodeMessage.Type.TRANSACTION)
                    .setChannelId(proposal.channel())
                    .setTxid(proposal.transactionId())
                    .setPayload(proposal.input().toByteString())
                    .setProposal(proposal.signed())
                    .build());
            return Response.parseFrom(Outcomes.await(call.response, "the contract"));
        } finally {
            stream.finish(proposal.channel(), proposal.transactionId());
        }
    }

    @Override
    public void receive(ChaincodeMessage message) {
        response.complete(
                message.getType() == ChaincodeMessage.Type.COMPLETED ? message.getPayload() : FAILED.toByteString());
    }

    @Override
    public void lost() {
        response.complete(FAILED.toByteString());
    }
}
