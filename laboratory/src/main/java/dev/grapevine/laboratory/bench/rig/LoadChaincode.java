package dev.grapevine.laboratory.bench.rig;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.script.Invocation;
import dev.grapevine.chaincode.script.ScriptedShim;
import dev.grapevine.cli.chaincode.ServicePackage;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.LifecycleClient;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.MspId;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.GetHistoryForKey;
import org.hyperledger.fabric.protos.peer.GetQueryResult;
import org.hyperledger.fabric.protos.peer.QueryResponse;
import org.hyperledger.fabric.protos.peer.QueryStateNext;
import org.hyperledger.fabric.protos.peer.WriteBatchState;
import org.hyperledger.fabric.protos.peer.WriteRecord;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;
import org.jspecify.annotations.Nullable;

/**
 * A chaincode service whose every transaction reads a key that does not exist, and writes keys of its own. It runs on a scripted shim,
 * so that it takes little of the processors that the measured peer needs. The function {@link #CHANGE} writes one and the same key instead,
 * and {@link #HISTORY} reads that key's history.
 */
public final class LoadChaincode implements AutoCloseable {
    public static final String NAME = "assets";
    public static final String COLLECTION = "prices";

    public static final String CHANGE = "change";
    public static final String HISTORY = "history";

    /** This function writes one new public key, and nothing private. */
    public static final String PUBLIC = "public";
    /** This function writes one new key of the collection, and nothing public. */
    public static final String PRIVATE = "private";
    /** This function writes one public value of {@link #LARGE_BYTES}. */
    public static final String LARGE = "large";
    /** A value of this size nearly fills a block of Fabric's preferred size. */
    public static final int LARGE_BYTES = 1_900_000;

    /** This function reads the key in its argument, and writes a new value to it. */
    public static final String UPDATE = "update";

    /** This function returns the value of the key in its argument. */
    public static final String READ = "read";

    /** This function writes the page of {@link #PAGE_DOCUMENTS} JSON documents whose number is its argument. */
    public static final String DOCUMENTS = "documents";

    public static final int PAGE_DOCUMENTS = 1000;

    /** This function searches all documents for one of them, without an index. It needs rich queries. */
    public static final String SCAN = "scan";

    /** After this function, the calling peer gets no response to any further transaction. */
    public static final String HANG = "hang";

    private static final String CHANGED_KEY = "changed";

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

    public LoadChaincode(Writes writes, Endpoint address) throws IOException {
        this(writes, null, address, new TreeMap<>());
    }

    /** Serves another script under the same name, with index definitions by their paths below {@code META-INF}. */
    public LoadChaincode(ScriptedShim.Script script, Endpoint address, SortedMap<String, ByteString> indexes)
            throws IOException {
        this(new Writes(0, 0, 0), script, address, indexes);
    }

    private LoadChaincode(
            Writes writes,
            ScriptedShim.@Nullable Script script,
            Endpoint address,
            SortedMap<String, ByteString> indexes)
            throws IOException {
        this.writes = writes;
        this.file = ServicePackage.of(NAME, "{\"address\":\"" + address + "\",\"dial_timeout\":\"10s\"}", indexes);
        String id = PackageId.of(NAME, file).text();
        this.server = NettyServerBuilder.forAddress(address.toListen())
                // Fabric's Go shim permits pings at this interval.
                .permitKeepAliveTime(1, TimeUnit.MINUTES)
                .permitKeepAliveWithoutCalls(true)
                .directExecutor()
                .addService(ScriptedShim.service(peer -> connect(id, script == null ? ownScript() : script, peer)))
                .build()
                .start();
    }

    /** Installs the package that tells a peer where this service is. */
    public void installOn(Peer peer) {
        try (Connection admin = peer.connect("Admin")) {
            boolean unused = new LifecycleClient(admin, "").install(packageId(), file);
        }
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
        return definition
                .setCollections(collection(members, requiredPeers, maximumPeers))
                .build();
    }

    static CollectionConfigPackage collection(List<MspId> members, int requiredPeers, int maximumPeers) {
        CollectionConfigPackage.Builder collections = CollectionConfigPackage.newBuilder();
        collections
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
        return collections.build();
    }

    private ScriptedShim.Script ownScript() {
        AtomicBoolean hangs = new AtomicBoolean();
        return call -> {
            if (hangs.get()) {
                return new CompletableFuture<>();
            }
            hangs.set(call.argument(0).equals(HANG));
            return run(call)
                    .thenApply(last -> Invocation.success(call.argument(0).equals(READ) ? last : ByteString.EMPTY));
        };
    }

    private static ScriptedShim connect(String id, ScriptedShim.Script script, StreamObserver<ChaincodeMessage> peer) {
        ScriptedShim shim = new ScriptedShim(script);
        CompletableFuture<Void> unused = shim.ended().thenAccept(status -> {
            if (status.isOk()) {
                peer.onCompleted();
            }
        });
        return shim.register(id, peer);
    }

    private CompletableFuture<ByteString> run(Invocation call) {
        return switch (call.argument(0)) {
            case CHANGE -> call.put(Invocation.PUBLIC, CHANGED_KEY, ValidChains.newValue(writes.valueBytes()));
            case PUBLIC -> putAlike(call, Invocation.PUBLIC, writes.valueBytes());
            case PRIVATE -> putAlike(call, COLLECTION, writes.privateBytes());
            case LARGE -> putAlike(call, Invocation.PUBLIC, LARGE_BYTES);
            case READ -> call.get(call.argument(1));
            case UPDATE ->
                call.get(call.argument(1))
                        .thenCompose(old ->
                                call.put(Invocation.PUBLIC, call.argument(1), valueOf(call, writes.valueBytes())));
            case DOCUMENTS -> putDocuments(call, Integer.parseInt(call.argument(1)) * PAGE_DOCUMENTS);
            case SCAN ->
                call.request(
                        ChaincodeMessage.Type.GET_QUERY_RESULT,
                        GetQueryResult.newBuilder().setQuery("{\"selector\":{\"serial\":7}}"));
            case HISTORY ->
                readHistory(
                        call,
                        ChaincodeMessage.Type.GET_HISTORY_FOR_KEY,
                        GetHistoryForKey.newBuilder().setKey(CHANGED_KEY));
            default -> readAndWrite(call);
        };
    }

    private CompletableFuture<ByteString> readAndWrite(Invocation call) {
        CompletableFuture<ByteString> last = call.get(ValidChains.newKey());
        for (int key = 0; key < writes.keys(); key++) {
            last = last.thenCompose(done -> putNew(call, Invocation.PUBLIC, writes.valueBytes()));
        }
        return writes.privateBytes() > 0
                ? last.thenCompose(done -> putNew(call, COLLECTION, writes.privateBytes()))
                : last;
    }

    private CompletableFuture<ByteString> putDocuments(Invocation call, int first) {
        WriteBatchState.Builder batch = WriteBatchState.newBuilder();
        for (int serial = first; serial < first + PAGE_DOCUMENTS; serial++) {
            String document = "{\"note\":\"" + "n".repeat(writes.valueBytes()) + "\",\"serial\":" + serial + "}";
            batch.addRecBuilder()
                    .setType(WriteRecord.Type.PUT_STATE)
                    .setKey("document" + serial)
                    .setValue(ByteString.copyFromUtf8(document));
        }
        return call.request(ChaincodeMessage.Type.WRITE_BATCH_STATE, batch);
    }

    private static CompletableFuture<ByteString> putNew(Invocation call, String collection, int bytes) {
        return call.put(collection, ValidChains.newKey(), ValidChains.newValue(bytes));
    }

    /** The key is the transaction ID. Each write emits an event. */
    private static CompletableFuture<ByteString> putAlike(Invocation call, String collection, int bytes) {
        call.emit("written");
        return call.put(collection, call.call().getTxid(), valueOf(call, bytes));
    }

    /** The random value depends only on the transaction ID, so that several endorsers agree. */
    private static ByteString valueOf(Invocation call, int bytes) {
        byte[] value = new byte[bytes];
        new SplittableRandom(call.call().getTxid().hashCode()).nextBytes(value);
        return ByteString.copyFrom(value);
    }

    /** Requests one batch of results after the other. */
    private CompletableFuture<ByteString> readHistory(
            Invocation call, ChaincodeMessage.Type type, MessageLite.Builder request) {
        return call.request(type, request).thenCompose(payload -> {
            QueryResponse batch = Invocation.parse(payload, QueryResponse.parser());
            historyResults.addAndGet(batch.getResultsCount());
            return batch.getHasMore()
                    ? readHistory(
                            call,
                            ChaincodeMessage.Type.QUERY_STATE_NEXT,
                            QueryStateNext.newBuilder().setId(batch.getId()))
                    : CompletableFuture.completedFuture(payload);
        });
    }

    /** The number of history entries that the peer has sent so far. */
    public long historyResults() {
        return historyResults.get();
    }

    @Override
    public void close() {
        server.shutdownNow();
    }
}
