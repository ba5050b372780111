package dev.grapevine.comm.grpc.admission;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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

/** Finds the chaincode that a request names in its first bytes. Nothing has verified that name, so it decides only behind which calls the request waits. */
final class RequestTarget {
    /** The name is within so many bytes, because it comes before the creator's certificate and the arguments. */
    static final int HEAD = 2 << 10;

    private static final List<Integer> IN_PROPOSAL = List.of(
            SignedProposal.PROPOSAL_BYTES_FIELD_NUMBER,
            Proposal.HEADER_FIELD_NUMBER,
            Header.CHANNEL_HEADER_FIELD_NUMBER,
            ChannelHeader.EXTENSION_FIELD_NUMBER,
            ChaincodeHeaderExtension.CHAINCODE_ID_FIELD_NUMBER,
            ChaincodeID.NAME_FIELD_NUMBER);

    private static final Map<String, List<Integer>> TO_PROPOSAL = Map.of(
            "protos.Endorser/ProcessProposal", List.of(),
            "gateway.Gateway/Endorse", List.of(EndorseRequest.PROPOSED_TRANSACTION_FIELD_NUMBER),
            "gateway.Gateway/Evaluate", List.of(EvaluateRequest.PROPOSED_TRANSACTION_FIELD_NUMBER));

    private RequestTarget() {}

    /** Returns the chaincode's name, or else the method's full name. */
    static String of(String method, ByteString head) {
        List<Integer> toProposal = TO_PROPOSAL.get(method);
        if (toProposal == null) {
            return method;
        }
        try {
            CodedInputStream input = CodedInputStream.newInstance(head.toByteArray());
            int length = 0;
            for (int field : Iterables.concat(toProposal, IN_PROPOSAL)) {
                for (int tag = input.readTag(); WireFormat.getTagFieldNumber(tag) != field; tag = input.readTag()) {
                    if (tag == 0 || !input.skipField(tag)) {
                        return method;
                    }
                }
                length = input.readRawVarint32();
            }
            return new String(input.readRawBytes(length), StandardCharsets.UTF_8);
        } catch (IOException malformed) {
            return method;
        }
    }
}
