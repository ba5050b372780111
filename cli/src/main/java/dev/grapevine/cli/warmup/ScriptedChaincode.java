package dev.grapevine.cli.warmup;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.grpc.stub.StreamObserver;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.hyperledger.fabric.protos.peer.ChaincodeGrpc;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.GetState;
import org.hyperledger.fabric.protos.peer.PutState;
import org.hyperledger.fabric.protos.peer.Response;

/** A chaincode service whose every transaction reads a key of its own, and writes the transaction's input to it and a short value to another key. */
final class ScriptedChaincode extends ChaincodeGrpc.ChaincodeImplBase {
    private static final int OK = 200;

    private volatile String packageId = "";

    void registerAs(String id) {
        packageId = id;
    }

    private static ChaincodeMessage message(ChaincodeMessage.Type type, MessageLite.Builder payload) {
        return ChaincodeMessage.newBuilder()
                .setType(type)
                .setPayload(payload.build().toByteString())
                .build();
    }

    private static Iterator<ChaincodeMessage> script(ChaincodeMessage transaction) {
        String key = transaction.getTxid();
        ByteString text = ByteString.copyFromUtf8(key);
        return List.of(
                        message(
                                ChaincodeMessage.Type.GET_STATE,
                                GetState.newBuilder().setKey(key)),
                        message(
                                ChaincodeMessage.Type.PUT_STATE,
                                PutState.newBuilder().setKey(key).setValue(transaction.getPayload())),
                        message(
                                ChaincodeMessage.Type.PUT_STATE,
                                PutState.newBuilder().setKey("of" + key).setValue(text)),
                        message(
                                ChaincodeMessage.Type.COMPLETED,
                                Response.newBuilder().setStatus(OK).setPayload(text)))
                .iterator();
    }

    @Override
    public StreamObserver<ChaincodeMessage> connect(StreamObserver<ChaincodeMessage> peer) {
        peer.onNext(
                message(ChaincodeMessage.Type.REGISTER, ChaincodeID.newBuilder().setName(packageId)));
        Map<String, Iterator<ChaincodeMessage>> running = new HashMap<>();
        return new Listener<>(said -> {
            String id = said.getTxid();
            Iterator<ChaincodeMessage> script =
                    said.getType() == ChaincodeMessage.Type.TRANSACTION ? script(said) : running.remove(id);
            if (script != null) {
                ChaincodeMessage next = script.next();
                if (script.hasNext()) {
                    running.put(id, script);
                }
                peer.onNext(next.toBuilder()
                        .setTxid(id)
                        .setChannelId(said.getChannelId())
                        .build());
            }
        });
    }
}
