package dev.grapevine.services.discovery;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import dev.grapevine.base.Printable;
import dev.grapevine.comm.grpc.admission.CallCharge;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.crypto.wire.FieldSpan;
import dev.grapevine.node.server.LaterResponses;
import dev.grapevine.proto.BoundedParser;
import dev.grapevine.proto.Verdict;
import dev.grapevine.services.AccessControl;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import dev.grapevine.services.UnexpectedFailures;
import dev.grapevine.services.VisiblePeer;
import dev.grapevine.services.VisiblePeers;
import dev.grapevine.services.plan.EndorsementPlan;
import dev.grapevine.services.plan.EndorsementPlanner;
import dev.grapevine.services.plan.SearchBudget;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.discovery.AuthInfo;
import org.hyperledger.fabric.protos.discovery.ChaincodeQuery;
import org.hyperledger.fabric.protos.discovery.ChaincodeQueryResult;
import org.hyperledger.fabric.protos.discovery.DiscoveryGrpc;
import org.hyperledger.fabric.protos.discovery.Error;
import org.hyperledger.fabric.protos.discovery.PeerMembershipResult;
import org.hyperledger.fabric.protos.discovery.Peers;
import org.hyperledger.fabric.protos.discovery.Query;
import org.hyperledger.fabric.protos.discovery.QueryResult;
import org.hyperledger.fabric.protos.discovery.Request;
import org.hyperledger.fabric.protos.discovery.Response;
import org.hyperledger.fabric.protos.discovery.SignedRequest;
import org.hyperledger.fabric.protos.peer.ChaincodeCall;
import org.hyperledger.fabric.protos.peer.ChaincodeInterest;

/** {@code discovery.Discovery}: peers of a channel, peers this node sees, a channel's configuration, whom to ask for endorsements. */
public final class DiscoveryService extends DiscoveryGrpc.DiscoveryImplBase {

    /** In one request, counting each interest. The Java SDK 2.2 sends a query for every chaincode of a channel. */
    static final int MAX_QUERIES = 800;

    /** Fabric's clients accept no larger response, and each result may list every peer. */
    private static final int MAX_RESPONSE_MIB = 100;

    private final ServedChannels channels;
    private final AccessControl access;
    private final VisiblePeers peers;

    private final AccessControl.LocalRole localRole;
    private final boolean boundToTls;
    private final Supplier<ByteString> clientCertificateHash;

    /**
     * Answers service discovery queries.
     *
     * @param localRole who may ask for the peers this node sees, channel or not
     * @param boundToTls whether requests must name the TLS certificate of their client, as Fabric's must where clients have to
     *     present one
     * @param clientCertificateHash the hash of the TLS certificate of the call at hand
     */
    public DiscoveryService(
            ServedChannels channels,
            AccessControl access,
            VisiblePeers peers,
            AccessControl.LocalRole localRole,
            boolean boundToTls,
            Supplier<ByteString> clientCertificateHash) {
        this.channels = channels;
        this.access = access;
        this.peers = peers;

        this.localRole = localRole;
        this.boundToTls = boundToTls;
        this.clientCertificateHash = clientCertificateHash;
    }

    @Override
    public void discover(SignedRequest signed, StreamObserver<Response> client) {
        Answering answering;
        Request request;
        try {
            answering = new Answering(caller(signed));
            request = answering.parse(signed.getPayload());
        } catch (InvalidProtocolBufferException e) {
            refuse(client, "failed parsing request: " + e.getMessage());
            return;
        } catch (StatusRuntimeException refusal) {
            client.onError(refusal);
            return;
        }
        String defect = defect(request);
        if (!defect.isEmpty()) {
            refuse(client, defect);
            return;
        }
        CompletableFuture<Response.Builder> response = completedFuture(Response.newBuilder());
        for (Query query : request.getQueriesList()) {
            response = response.thenCompose(results -> answering.answer(query).thenApply(results::addResults));
        }
        LaterResponses.send(
                client,
                response.thenApply(Response.Builder::build)
                        .whenComplete((sent, failure) -> UnexpectedFailures.log(failure)));
    }

    private static SignedData caller(SignedRequest signed) {
        FieldSpan identity = FieldSpan.of(signed.getPayload())
                .last(Request.AUTHENTICATION_FIELD_NUMBER, AuthInfo.CLIENT_IDENTITY_FIELD_NUMBER);
        return new SignedData(identity.bytes(), signed.getPayload(), signed.getSignature());
    }

    private static void refuse(StreamObserver<Response> client, String why) {
        client.onError(Status.INVALID_ARGUMENT.withDescription(why).asRuntimeException());
    }

    private String defect(Request request) {
        if (request.getAuthentication().getClientIdentity().isEmpty()) {
            return "access denied, client identity wasn't supplied";
        }
        int queries = request.getQueriesList().stream()
                .mapToInt(query -> Math.max(1, query.getCcQuery().getInterestsCount()))
                .sum();
        if (queries > MAX_QUERIES) {
            return queries + " queries in one request; at most " + MAX_QUERIES;
        }
        if (!boundToTls) {
            return "";
        }
        ByteString presented = clientCertificateHash.get();
        if (presented.isEmpty()) {
            return "client didn't send a TLS certificate";
        }
        return presented.equals(request.getAuthentication().getClientTlsCertHash())
                ? ""
                : "client claimed TLS hash doesn't match computed TLS hash from gRPC stream";
    }

    /** Answers the queries of one request, one after another. It checks access and lists peers once for each channel. */
    private final class Answering {
        private final SignedData caller;
        private final Map<String, Boolean> admitted = new HashMap<>();
        private final Map<String, CompletableFuture<List<VisiblePeer>>> visible = new HashMap<>();
        private final SearchBudget budget = SearchBudget.ofRequest();
        private long bytes;

        Answering(SignedData caller) {
            this.caller = caller;
        }

        /** Parses a dense request only for a caller who may ask one of its queries, and charges the call for it. */
        Request parse(ByteString request) throws InvalidProtocolBufferException {
            try {
                return BoundedParser.parse(request, Request.getDefaultInstance());
            } catch (BoundedParser.TooDenseException dense) {
                int[] seen = {0};
                boolean unused = FieldSpan.of(request)
                        .visit(
                                Request.QUERIES_FIELD_NUMBER,
                                query -> !admits(query.last(Query.CHANNEL_FIELD_NUMBER)
                                                .bytes()
                                                .toStringUtf8())
                                        && ++seen[0] < MAX_QUERIES);
                if (!admitted.containsValue(true)) {
                    throw Status.INVALID_ARGUMENT
                            .withDescription("access denied, and " + dense.getMessage())
                            .asRuntimeException();
                }
                return BoundedParser.parse(request, Request.getDefaultInstance(), CallCharge::requireRoom);
            }
        }

        /** Returns whether the caller may ask about a channel, or about this peer if the name is empty. */
        private boolean admits(String channel) {
            return admitted.computeIfAbsent(
                    channel,
                    name -> name.isEmpty()
                            ? access.checkLocal(localRole, caller).isEmpty()
                            : channels.find(name)
                                    .filter(found -> access.checkChannel(found.id(), "discovery", caller)
                                            .isEmpty())
                                    .isPresent());
        }

        CompletableFuture<QueryResult> answer(Query query) {
            if (!admits(query.getChannel())) {
                return completedFuture(error("access denied"));
            }
            if (query.getChannel().isEmpty()) {
                return answerLocal(query);
            }
            return channels.find(query.getChannel())
                    .map(channel -> answerChannel(query, channel))
                    .orElseGet(() -> completedFuture(error("access denied")));
        }

        private CompletableFuture<QueryResult> answerLocal(Query query) {
            return query.getQueryCase() == Query.QueryCase.LOCAL_PEERS
                    ? visible.computeIfAbsent("", none -> peers.all())
                            .thenApply(all -> counted(QueryResult.newBuilder()
                                    .setMembers(listed(all, all))
                                    .build()))
                    : completedFuture(error("unknown or missing request type"));
        }

        private CompletableFuture<QueryResult> answerChannel(Query query, ServedChannel channel) {
            return switch (query.getQueryCase()) {
                case CONFIG_QUERY ->
                    completedFuture(counted(QueryResult.newBuilder()
                            .setConfigResult(DiscoveryConfiguration.of(channel.config()))
                            .build()));
                case PEER_QUERY ->
                    peersOf(channel)
                            .thenApply(
                                    all -> counted(members(query.getPeerQuery().getFilter(), channel, all)));
                case CC_QUERY -> peersOf(channel).thenApply(all -> endorsers(query.getCcQuery(), channel, all));
                default -> completedFuture(error("unknown or missing request type"));
            };
        }

        private CompletableFuture<List<VisiblePeer>> peersOf(ServedChannel channel) {
            return visible.computeIfAbsent(channel.id().name(), name -> peers.inChannel(channel.id()));
        }

        private QueryResult endorsers(ChaincodeQuery query, ServedChannel channel, List<VisiblePeer> visible) {
            String defect = defect(query);
            if (!defect.isEmpty()) {
                return error(defect);
            }
            ChaincodeQueryResult.Builder result = ChaincodeQueryResult.newBuilder();
            for (ChaincodeInterest interest : query.getInterestsList()) {
                Verdict<EndorsementPlan> plan =
                        planner(channel, visible, interest).then(planner -> planner.planWithin(budget));
                if (!plan.isAccepted()) {
                    return error("failed constructing descriptor for " + describe(interest) + ": "
                            + plan.rejection().detail());
                }
                result.addContent(
                        counted(plan.value().describe(interest.getChaincodes(0).getName())));
            }
            return QueryResult.newBuilder().setCcQueryRes(result).build();
        }

        private <M extends MessageLite> M counted(M part) {
            bytes += part.getSerializedSize();
            if (bytes > (long) MAX_RESPONSE_MIB << 20) {
                throw Status.RESOURCE_EXHAUSTED
                        .withDescription(
                                "the response would exceed " + MAX_RESPONSE_MIB + " MiB; send fewer queries at once")
                        .asRuntimeException();
            }
            return part;
        }
    }

    private static QueryResult members(ChaincodeInterest filter, ServedChannel channel, List<VisiblePeer> visible) {
        Verdict<List<VisiblePeer>> members = filter.getChaincodesCount() == 0
                ? Verdict.accepted(visible)
                : planner(channel, visible, filter).map(EndorsementPlanner::endorsers);
        return members.isAccepted()
                ? QueryResult.newBuilder()
                        .setMembers(listed(members.value(), visible))
                        .build()
                : error(members.rejection().detail());
    }

    /** As in Fabric, an organisation has its entry even if none of its peers is listed. */
    private static PeerMembershipResult listed(List<VisiblePeer> selected, List<VisiblePeer> visible) {
        PeerMembershipResult.Builder result = PeerMembershipResult.newBuilder();
        visible.forEach(peer -> result.putPeersByOrg(peer.organisation().name(), Peers.getDefaultInstance()));
        return result.mergeFrom(VisiblePeer.byOrganisation(reachable(selected))).build();
    }

    /** Clients dial peers themselves, so a peer without an external endpoint is in no answer. */
    private static List<VisiblePeer> reachable(List<VisiblePeer> peers) {
        return peers.stream()
                .filter(peer -> peer.member().hasExternalEndpoint())
                .toList();
    }

    private static Verdict<EndorsementPlanner> planner(
            ServedChannel channel, List<VisiblePeer> visible, ChaincodeInterest interest) {
        return EndorsementPlanner.of(channel, reachable(visible), interest);
    }

    private static String defect(ChaincodeQuery query) {
        if (query.getInterestsCount() == 0) {
            return "chaincode query must have at least one chaincode interest";
        }
        if (query.getInterestsList().stream().anyMatch(interest -> interest.getChaincodesCount() == 0)) {
            return "chaincode interest must contain at least one chaincode";
        }
        return query.getInterestsList().stream()
                        .flatMap(interest -> interest.getChaincodesList().stream())
                        .anyMatch(call -> call.getName().isEmpty())
                ? "chaincode name in interest cannot be empty"
                : "";
    }

    /** An interest as Fabric v3.1 prints it, since clients match on the text; without the policies of keys. */
    private static String describe(ChaincodeInterest interest) {
        StringJoiner calls = new StringJoiner(" ");
        for (ChaincodeCall call : interest.getChaincodesList()) {
            StringJoiner fields = new StringJoiner(" ", "chaincodes:{", "}").add("name:\"" + call.getName() + "\"");
            call.getCollectionNamesList().forEach(name -> fields.add("collection_names:\"" + name + "\""));
            calls.add((call.getNoPrivateReads() ? fields.add("no_private_reads:true") : fields).toString());
        }
        return Printable.of(calls.toString());
    }

    private static QueryResult error(String content) {
        return QueryResult.newBuilder()
                .setError(Error.newBuilder().setContent(content))
                .build();
    }
}
