package dev.grapevine.comm.grpc.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.gateway.EndorseRequest;
import org.hyperledger.fabric.protos.gateway.EvaluateRequest;
import org.hyperledger.fabric.protos.peer.ChaincodeHeaderExtension;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.Proposal;
import org.hyperledger.fabric.protos.peer.SignedProposal;
import org.junit.jupiter.api.Test;

class RequestTargetTest {
    private static final String PROPOSAL = "protos.Endorser/ProcessProposal";

    private static SignedProposal proposal() {
        ChaincodeHeaderExtension extension = ChaincodeHeaderExtension.newBuilder()
                .setChaincodeId(ChaincodeID.newBuilder().setPath("path").setName("assets"))
                .build();
        ChannelHeader channel = ChannelHeader.newBuilder()
                .setType(3)
                .setChannelId("c".repeat(249))
                .setExtension(extension.toByteString())
                .build();
        Header header = Header.newBuilder()
                .setChannelHeader(channel.toByteString())
                .setSignatureHeader(ByteString.copyFrom(new byte[4000]))
                .build();
        return SignedProposal.newBuilder()
                .setProposalBytes(Proposal.newBuilder()
                        .setHeader(header.toByteString())
                        .build()
                        .toByteString())
                .build();
    }

    @Test
    void theFirstBytesOfEachKindOfProposalNameItsChannelAndChaincode() {
        Map<String, MessageLite> requests = Map.of(
                PROPOSAL,
                proposal(),
                "gateway.Gateway/Endorse",
                EndorseRequest.newBuilder()
                        .setTransactionId("id")
                        .setProposedTransaction(proposal())
                        .build(),
                "gateway.Gateway/Evaluate",
                EvaluateRequest.newBuilder()
                        .setChannelId("lab")
                        .setProposedTransaction(proposal())
                        .build());

        requests.forEach((method, request) -> assertThat(
                        RequestTarget.of(method, request.toByteString().substring(0, RequestTarget.HEAD)))
                .isEqualTo("c".repeat(249) + "/assets"));
    }

    @Test
    void aRequestThatIsCutOffOrMalformedWaitsUnderItsMethod() {
        for (int length = 0; length < 280; length++) {
            assertThat(RequestTarget.of(PROPOSAL, proposal().toByteString().substring(0, length)))
                    .isEqualTo(PROPOSAL);
        }
        for (int value : List.of(0x00, 0x13, 0x14, 0xff)) {
            byte[] head = new byte[RequestTarget.HEAD];
            Arrays.fill(head, (byte) value);
            assertThat(RequestTarget.of(PROPOSAL, ByteString.copyFrom(head))).isEqualTo(PROPOSAL);
        }
    }
}
