package dev.grapevine.comm.grpc.admission;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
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

/** Finds the channel and the chaincode that a request names in its first bytes. Nothing has verified that name, so it decides only behind which calls the request waits. */
final class RequestTarget {
    /** The name is within so many bytes, because it comes before the creator's certificate and the arguments. */
    static final int HEAD = 2 << 10;

    private static final List<Integer> IN_PROPOSAL = List.of(
            SignedProposal.PROPOSAL_BYTES_FIELD_NUMBER,
            Proposal.HEADER_FIELD_NUMBER,
            Header.CHANNEL_HEADER_FIELD_NUMBER);

    private static final List<Integer> TO_NAME = List.of(
            ChannelHeader.EXTENSION_FIELD_NUMBER,
            ChaincodeHeaderExtension.CHAINCODE_ID_FIELD_NUMBER,
            ChaincodeID.NAME_FIELD_NUMBER);

    private static final Map<String, List<Integer>> TO_PROPOSAL = Map.of(
            ProposalRefusal.METHOD,
            List.of(),
            "gateway.Gateway/Endorse",
            List.of(EndorseRequest.PROPOSED_TRANSACTION_FIELD_NUMBER),
            "gateway.Gateway/Evaluate",
            List.of(EvaluateRequest.PROPOSED_TRANSACTION_FIELD_NUMBER));

    private RequestTarget() {}

    /** Returns {@code channel/chaincode}, or else the method's full name. */
    static String of(String method, ByteString head) {
        List<Integer> toProposal = TO_PROPOSAL.get(method);
        if (toProposal == null) {
            return method;
        }
        Iterable<Integer> toHeader = Iterables.concat(toProposal, IN_PROPOSAL);
        try {
            ByteString header = field(head, toHeader);
            return ChannelHeader.parseFrom(header).getChannelId() + "/"
                    + field(header, TO_NAME).toStringUtf8();
        } catch (IOException malformed) {
            return method;
        }
    }

    /** Follows a path of nested fields, of which only the last must be complete. */
    private static ByteString field(ByteString message, Iterable<Integer> path) throws IOException {
        CodedInputStream input = CodedInputStream.newInstance(message.toByteArray());
        int length = 0;
        for (int field : path) {
            for (int tag = input.readTag(); WireFormat.getTagFieldNumber(tag) != field; tag = input.readTag()) {
                if (tag == 0 || !input.skipField(tag)) {
                    throw new IOException("no field " + field);
                }
            }
            length = input.readRawVarint32();
        }
        return ByteString.copyFrom(input.readRawBytes(length));
    }
}
