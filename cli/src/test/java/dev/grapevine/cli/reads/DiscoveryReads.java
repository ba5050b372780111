package dev.grapevine.cli.reads;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.reads.Outcome.Refusal;
import java.util.List;
import java.util.Set;
import org.hyperledger.fabric.protos.discovery.AuthInfo;
import org.hyperledger.fabric.protos.discovery.ConfigQuery;
import org.hyperledger.fabric.protos.discovery.DiscoveryGrpc;
import org.hyperledger.fabric.protos.discovery.Layout;
import org.hyperledger.fabric.protos.discovery.Query;
import org.hyperledger.fabric.protos.discovery.QueryResult;
import org.hyperledger.fabric.protos.discovery.Request;
import org.hyperledger.fabric.protos.discovery.SignedRequest;

/** The queries of service discovery that read the channel's configuration or a chaincode's definition. */
final class DiscoveryReads {
    /** It is answered once a peer has announced the chaincode. */
    static final Read PLAN =
            Read.of("discovery cc_query", "", Set.of(Need.STATE, Need.APPROVAL, Need.ANY_PEER), DiscoveryReads::plan);

    private DiscoveryReads() {}

    static List<Read> all() {
        return List.of(
                PLAN,
                Read.of(
                        "discovery config_query",
                        "",
                        Set.of(Need.CHAIN),
                        node -> ask(node, Query.newBuilder().setConfigQuery(ConfigQuery.getDefaultInstance()))
                                .getConfigResult()
                                .hashCode()));
    }

    /** Returns the layouts without their peers, which come from gossip. */
    private static List<Layout> plan(Node node) throws Refusal {
        Query.Builder query = Query.newBuilder();
        query.getCcQueryBuilder()
                .addInterestsBuilder()
                .addChaincodesBuilder()
                .setName(RelayChaincode.NAME)
                .addCollectionNames(Workload.SECRET);
        return ask(node, query).getCcQueryRes().getContent(0).getLayoutsList();
    }

    private static QueryResult ask(Node node, Query.Builder query) throws Refusal {
        ByteString payload = Request.newBuilder()
                .setAuthentication(AuthInfo.newBuilder().setClientIdentity(node.testbed.admin.serialized()))
                .addQueries(query.setChannel(Testbed.CHANNEL.name()))
                .build()
                .toByteString();
        QueryResult result = Node.withDeadline(DiscoveryGrpc.newBlockingStub(node.connection.channel()))
                .discover(SignedRequest.newBuilder()
                        .setPayload(payload)
                        .setSignature(node.testbed.admin.sign(payload))
                        .build())
                .getResults(0);
        if (result.hasError()) {
            throw new Refusal(result.getError().getContent());
        }
        return result;
    }
}
