package dev.grapevine.laboratory.bench;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.cli.chaincode.ServicePackage;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import org.hyperledger.fabric.protos.peer.ChaincodeGrpc;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.GetState;
import org.hyperledger.fabric.protos.peer.PutState;
import org.hyperledger.fabric.protos.peer.Response;

/**
 * A chaincode service whose every transaction reads a key that does not exist, and writes keys of its own. It speaks the protocol without a shim,
 * so that it takes little of the processors that the measured peer needs.
 */
final class LoadChaincode extends ChaincodeGrpc.ChaincodeImplBase implements AutoCloseable {
    static final String NAME = "assets";
    static final String COLLECTION = "prices";

    private static final int OK = 200;

    /**
     * The writes of each transaction.
     *
     * @param keys public keys, with values of {@code valueBytes}
     * @param privateBytes of the one value in the collection; 0 for none
     */
    record Writes(int keys, int valueBytes, int privateBytes) {}

    private final Writes writes;
    private final ByteString file;
    private final Server server;

    LoadChaincode(Writes writes, int port) throws IOException {
        this.writes = writes;
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        this.file = ServicePackage.of(NAME, "{\"address\":\"localhost:" + port + "\",\"dial_timeout\":\"10s\"}");
        this.server = NettyServerBuilder.forAddress(address)
                .directExecutor()
                .addService(this)
                .build()
                .start();
    }

    /** The package that tells a peer where this service is. */
    ByteString file() {
        return file;
    }

    String packageId() {
        return PackageId.of(NAME, file).text();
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
    private Queue<ChaincodeMessage> script() {
        Queue<ChaincodeMessage> script = new ArrayDeque<>();
        script.add(message(
                ChaincodeMessage.Type.GET_STATE,
                GetState.newBuilder().setKey(ValidChains.newKey()).build()));
        for (int key = 0; key < writes.keys(); key++) {
            script.add(put("", writes.valueBytes()));
        }
        if (writes.privateBytes() > 0) {
            script.add(put(COLLECTION, writes.privateBytes()));
        }
        script.add(message(
                ChaincodeMessage.Type.COMPLETED,
                Response.newBuilder().setStatus(OK).build()));
        return script;
    }

    private static ChaincodeMessage put(String collection, int bytes) {
        return message(
                ChaincodeMessage.Type.PUT_STATE,
                PutState.newBuilder()
                        .setCollection(collection)
                        .setKey(ValidChains.newKey())
                        .setValue(ValidChains.newValue(bytes))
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
                running.put(said.getTxid(), script());
            }
            Queue<ChaincodeMessage> script = running.remove(said.getTxid());
            if (script == null) {
                return;
            }
            // A request that the peer has refused fails the transaction, with the peer's words.
            ChaincodeMessage next = said.getType() == ChaincodeMessage.Type.ERROR ? said : script.remove();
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
