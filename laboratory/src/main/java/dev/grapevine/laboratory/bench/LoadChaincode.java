package dev.grapevine.laboratory.bench;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.cli.chaincode.ServicePackage;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.MspId;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.peer.ChaincodeGrpc;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.GetHistoryForKey;
import org.hyperledger.fabric.protos.peer.GetState;
import org.hyperledger.fabric.protos.peer.PutState;
import org.hyperledger.fabric.protos.peer.QueryResponse;
import org.hyperledger.fabric.protos.peer.QueryStateNext;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;

/**
 * A chaincode service whose every transaction reads a key that does not exist, and writes keys of its own. It speaks the protocol without a shim,
 * so that it takes little of the processors that the measured peer needs. The function {@link #CHANGE} writes one and the same key instead,
 * and {@link #HISTORY} reads that key's history.
 */
public final class LoadChaincode extends ChaincodeGrpc.ChaincodeImplBase implements AutoCloseable {
    public static final String NAME = "assets";
    static final String COLLECTION = "prices";

    static final String CHANGE = "change";
    static final String HISTORY = "history";

    /** This function writes one new public key, and nothing private. */
    public static final String PUBLIC = "public";
    /** This function writes one new key of the collection, and nothing public. */
    public static final String PRIVATE = "private";
    /** This function writes one public value of {@link #LARGE_BYTES}. */
    public static final String LARGE = "large";
    /** A value of this size nearly fills a block of Fabric's preferred size. */
    public static final int LARGE_BYTES = 1_900_000;

    private static final String CHANGED_KEY = "changed";
    private static final int OK = 200;

    /**
     * The writes of each transaction.
     *
     * @param keys public keys, with values of {@code valueBytes}
     * @param privateBytes of the one value in the collection; 0 for none
     */
    public record Writes(int keys, int valueBytes, int privateBytes) {}

    private final Writes writes;
    private final ByteString file;
    private final Server server;
    private final AtomicLong historyResults = new AtomicLong();

    LoadChaincode(Writes writes, int port) throws IOException {
        this(writes, new Endpoint("localhost", port));
    }

    public LoadChaincode(Writes writes, Endpoint address) throws IOException {
        this.writes = writes;
        this.file = ServicePackage.of(NAME, "{\"address\":\"" + address + "\",\"dial_timeout\":\"10s\"}");
        this.server = NettyServerBuilder.forAddress(address.toListen())
                // Fabric's Go shim permits pings at this interval.
                .permitKeepAliveTime(1, TimeUnit.MINUTES)
                .permitKeepAliveWithoutCalls(true)
                .directExecutor()
                .addService(this)
                .build()
                .start();
    }

    /** The package that tells a peer where this service is. */
    public ByteString file() {
        return file;
    }

    public String packageId() {
        return PackageId.of(NAME, file).text();
    }

    /** Returns the definition, with a collection of the given organisations. */
    public ApproveChaincodeDefinitionForMyOrgArgs definition(List<MspId> members, int requiredPeers, int maximumPeers) {
        var definition = ApproveChaincodeDefinitionForMyOrgArgs.newBuilder()
                .setName(NAME)
                .setVersion("1.0")
                .setSequence(1);
        definition.getSourceBuilder().getLocalPackageBuilder().setPackageId(packageId());
        definition
                .getCollectionsBuilder()
                .addConfigBuilder()
                .getStaticCollectionConfigBuilder()
                .setName(COLLECTION)
                .setRequiredPeerCount(requiredPeers)
                .setMaximumPeerCount(maximumPeers)
                .getMemberOrgsPolicyBuilder()
                .setSignaturePolicy(SignaturePolicy.outOf(
                        1,
                        members.stream()
                                .map(member -> SignaturePolicy.role(member.name(), MSPRoleType.MEMBER))
                                .toList()));
        return definition.build();
    }

    @Override
    public StreamObserver<ChaincodeMessage> connect(StreamObserver<ChaincodeMessage> peer) {
        peer.onNext(message(
                ChaincodeMessage.Type.REGISTER,
                ChaincodeID.newBuilder().setName(packageId()).build()));
        return new Transactions(peer);
    }

    private static ChaincodeMessage message(ChaincodeMessage.Type type, MessageLite payload) {
        return ChaincodeMessage.newBuilder()
                .setType(type)
                .setPayload(payload.toByteString())
                .build();
    }

    /** All that the chaincode says in a transaction, in order. */
    private Queue<ChaincodeMessage> script(String txId, String function) {
        Queue<ChaincodeMessage> script = new ArrayDeque<>();
        switch (function) {
            case CHANGE -> script.add(put("", CHANGED_KEY, writes.valueBytes()));
            case PUBLIC -> script.add(putAlike("", txId, writes.valueBytes()));
            case PRIVATE -> script.add(putAlike(COLLECTION, txId, writes.privateBytes()));
            case LARGE -> script.add(putAlike("", txId, LARGE_BYTES));
            case HISTORY ->
                script.add(message(
                        ChaincodeMessage.Type.GET_HISTORY_FOR_KEY,
                        GetHistoryForKey.newBuilder().setKey(CHANGED_KEY).build()));
            default -> addWrites(script);
        }
        script.add(message(
                ChaincodeMessage.Type.COMPLETED,
                Response.newBuilder().setStatus(OK).build()));
        return script;
    }

    private void addWrites(Queue<ChaincodeMessage> script) {
        script.add(message(
                ChaincodeMessage.Type.GET_STATE,
                GetState.newBuilder().setKey(ValidChains.newKey()).build()));
        for (int key = 0; key < writes.keys(); key++) {
            script.add(put("", ValidChains.newKey(), writes.valueBytes()));
        }
        if (writes.privateBytes() > 0) {
            script.add(put(COLLECTION, ValidChains.newKey(), writes.privateBytes()));
        }
    }

    /** The number of history entries that the peer has sent so far. */
    long historyResults() {
        return historyResults.get();
    }

    /** The request for more results, if the message is a batch of results that has more. Only queries get a response with a payload. */
    private Optional<ChaincodeMessage> nextBatch(ChaincodeMessage said) {
        if (said.getType() != ChaincodeMessage.Type.RESPONSE) {
            return Optional.empty();
        }
        QueryResponse batch = parse(said.getPayload(), QueryResponse.parser());
        historyResults.addAndGet(batch.getResultsCount());
        return Optional.of(batch)
                .filter(QueryResponse::getHasMore)
                .map(more -> message(
                        ChaincodeMessage.Type.QUERY_STATE_NEXT,
                        QueryStateNext.newBuilder().setId(more.getId()).build()));
    }

    private static <T> T parse(ByteString payload, Parser<T> parser) {
        try {
            return parser.parseFrom(payload);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("the peer has sent a malformed message", e);
        }
    }

    private static ChaincodeMessage put(String collection, String key, int bytes) {
        return put(collection, key, ValidChains.newValue(bytes));
    }

    /** The random value depends only on the key, so that several endorsers agree. */
    private static ChaincodeMessage putAlike(String collection, String key, int bytes) {
        byte[] value = new byte[bytes];
        new SplittableRandom(key.hashCode()).nextBytes(value);
        return put(collection, key, ByteString.copyFrom(value));
    }

    private static ChaincodeMessage put(String collection, String key, ByteString value) {
        return message(
                ChaincodeMessage.Type.PUT_STATE,
                PutState.newBuilder()
                        .setCollection(collection)
                        .setKey(key)
                        .setValue(value)
                        .build());
    }

    /** The stream of the peer; on its network thread. */
    private final class Transactions implements StreamObserver<ChaincodeMessage> {
        private final StreamObserver<ChaincodeMessage> peer;
        private final Map<String, Queue<ChaincodeMessage>> running = new HashMap<>();

        Transactions(StreamObserver<ChaincodeMessage> peer) {
            this.peer = peer;
        }

        @Override
        public void onNext(ChaincodeMessage said) {
            if (said.getType() == ChaincodeMessage.Type.TRANSACTION) {
                running.put(
                        said.getTxid(),
                        script(
                                said.getTxid(),
                                parse(said.getPayload(), ChaincodeInput.parser())
                                        .getArgs(0)
                                        .toStringUtf8()));
            }
            Queue<ChaincodeMessage> script = running.remove(said.getTxid());
            if (script == null) {
                return;
            }
            // A request that the peer has refused fails the transaction, with the peer's words.
            ChaincodeMessage next = said.getType() == ChaincodeMessage.Type.ERROR
                    ? said
                    : nextBatch(said).orElseGet(script::remove);
            if (next.getType() != ChaincodeMessage.Type.ERROR && !script.isEmpty()) {
                running.put(said.getTxid(), script);
            }
            peer.onNext(next.toBuilder()
                    .setTxid(said.getTxid())
                    .setChannelId(said.getChannelId())
                    .build());
        }

        @Override
        public void onError(Throwable gone) {
            running.clear();
        }

        @Override
        public void onCompleted() {
            peer.onCompleted();
        }
    }

    @Override
    public void close() {
        server.shutdownNow();
    }
}
