package dev.grapevine.cli.reads;

import static dev.grapevine.chaincode.script.Invocation.PUBLIC;
import static dev.grapevine.cli.reads.Workload.BRIEF;
import static dev.grapevine.cli.reads.Workload.FOREIGN;
import static dev.grapevine.cli.reads.Workload.KEY;
import static dev.grapevine.cli.reads.Workload.SECRET;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.grapevine.chaincode.script.Invocation;
import dev.grapevine.cli.reads.Outcome.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.ChaincodeSpec;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.hyperledger.fabric.protos.peer.GetHistoryForKey;
import org.hyperledger.fabric.protos.peer.GetQueryResult;
import org.hyperledger.fabric.protos.peer.GetState;
import org.hyperledger.fabric.protos.peer.GetStateByRange;
import org.hyperledger.fabric.protos.peer.GetStateMetadata;
import org.hyperledger.fabric.protos.peer.GetStateMultiple;
import org.hyperledger.fabric.protos.peer.ProposalResponsePayload;
import org.hyperledger.fabric.protos.peer.QueryMetadata;

/** The requests of a chaincode. An answer includes the versions in the read set. */
final class ShimReads {
    private static final Set<Need> OF_STATE = Set.of(Need.STATE, Need.APPROVAL);
    private static final Set<Need> OF_PRIVATE_DATA = Set.of(Need.STATE, Need.APPROVAL, Need.PRIVATE_DATA);

    private ShimReads() {}

    static List<Read> all() {
        List<Read> reads = new ArrayList<>();
        for (String collection : List.of(PUBLIC, SECRET)) {
            Set<Need> needs = collection.isEmpty() ? OF_STATE : OF_PRIVATE_DATA;
            GetStateMultiple.Builder keys = GetStateMultiple.newBuilder().addAllKeys(List.of(KEY, "k1", "k2", "k3"));
            reads.addAll(List.of(
                    read(ChaincodeMessage.Type.GET_STATE, collection, needs, get(collection)),
                    read(ChaincodeMessage.Type.GET_STATE_MULTIPLE, collection, needs, keys.setCollection(collection)),
                    read(
                            ChaincodeMessage.Type.GET_STATE_METADATA,
                            collection,
                            needs,
                            GetStateMetadata.newBuilder()
                                    .setCollection(collection)
                                    .setKey(KEY)),
                    read(ChaincodeMessage.Type.GET_STATE_BY_RANGE, collection, needs, range(collection)),
                    read(ChaincodeMessage.Type.GET_QUERY_RESULT, collection, needs, query(collection))));
        }
        ByteString page = QueryMetadata.newBuilder().setPageSize(2).build().toByteString();
        ChaincodeSpec.Builder lifecycle = ChaincodeSpec.newBuilder()
                .setChaincodeId(ChaincodeID.newBuilder().setName("_lifecycle"))
                .setInput(ChaincodeInput.newBuilder()
                        .addArgs(Texts.bytes("QueryChaincodeDefinitions"))
                        .addArgs(ByteString.EMPTY));
        ByteString many = RelayChaincode.request(
                ChaincodeMessage.Type.GET_STATE_BY_RANGE,
                range(PUBLIC).setStartKey(Workload.MANY).setEndKey("n"));
        reads.addAll(List.of(
                read(ChaincodeMessage.Type.GET_STATE_BY_RANGE, BRIEF, OF_PRIVATE_DATA, range(BRIEF)),
                read(
                        ChaincodeMessage.Type.GET_STATE_BY_RANGE,
                        "a page",
                        OF_STATE,
                        range(PUBLIC).setMetadata(page)),
                read(
                        ChaincodeMessage.Type.GET_QUERY_RESULT,
                        "a page",
                        OF_STATE,
                        query(PUBLIC).setMetadata(page)),
                read(ChaincodeMessage.Type.GET_PRIVATE_DATA_HASH, SECRET, OF_STATE, get(SECRET)),
                read(ChaincodeMessage.Type.GET_PRIVATE_DATA_HASH, FOREIGN, OF_STATE, get(FOREIGN)),
                read(
                        ChaincodeMessage.Type.GET_HISTORY_FOR_KEY,
                        "",
                        Set.of(Need.STATE, Need.APPROVAL, Need.HISTORY),
                        GetHistoryForKey.newBuilder().setKey(KEY)),
                read(ChaincodeMessage.Type.INVOKE_CHAINCODE, "", OF_STATE, lifecycle),
                Read.of(Ways.shim(ChaincodeMessage.Type.QUERY_STATE_NEXT), "", OF_STATE, node -> simulate(node, many)),
                Read.of(
                        Ways.grpc(EndorserGrpc.getProcessProposalMethod()),
                        "",
                        OF_STATE,
                        node -> simulate(node, Texts.bytes(KEY)))));
        return reads;
    }

    static GetStateByRange.Builder range(String collection) {
        return GetStateByRange.newBuilder()
                .setCollection(collection)
                .setStartKey("a")
                .setEndKey(Workload.END);
    }

    /** Returns the response and the read-write set that an endorser has signed. */
    static List<ByteString> results(ByteString signed) {
        ChaincodeAction action = Invocation.parse(
                Invocation.parse(signed, ProposalResponsePayload.parser()).getExtension(), ChaincodeAction.parser());
        return List.of(action.getResponse().getPayload(), action.getResults());
    }

    private static GetState.Builder get(String collection) {
        return GetState.newBuilder().setCollection(collection).setKey(KEY);
    }

    private static GetQueryResult.Builder query(String collection) {
        return GetQueryResult.newBuilder().setCollection(collection).setQuery(Workload.SELECTOR);
    }

    private static Read read(ChaincodeMessage.Type type, String detail, Set<Need> needs, MessageLite.Builder payload) {
        ByteString request = RelayChaincode.request(type, payload);
        return Read.of(Ways.shim(type), detail, needs, node -> simulate(node, request));
    }

    private static List<ByteString> simulate(Node node, ByteString request) throws Refusal {
        return results(node.endorse(node.proposal(RelayChaincode.NAME, List.of(request)))
                .getPayload());
    }
}
