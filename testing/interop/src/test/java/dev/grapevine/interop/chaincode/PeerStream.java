package dev.grapevine.interop.chaincode;

import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;

/** The stream of one peer, over which it makes all its calls at once. */
final class PeerStream implements StreamObserver<ChaincodeMessage> {
    private final StreamObserver<ChaincodeMessage> peer;
    private final Executor threads;
    private final Map<String, Simulation> running = new ConcurrentHashMap<>();

    private PeerStream(StreamObserver<ChaincodeMessage> peer, Executor threads) {
        this.peer = peer;
        this.threads = threads;
    }

    /** Answers a peer that has connected, as the chaincode of this package. */
    static PeerStream open(String packageId, StreamObserver<ChaincodeMessage> peer, Executor threads) {
        PeerStream stream = new PeerStream(peer, threads);
        stream.send(ChaincodeMessage.newBuilder()
                .setType(ChaincodeMessage.Type.REGISTER)
                .setPayload(ChaincodeID.newBuilder().setName(packageId).build().toByteString())
                .build());
        return stream;
    }

    private synchronized void send(ChaincodeMessage message) {
        peer.onNext(message);
    }

    @Override
    public void onNext(ChaincodeMessage message) {
        String call = message.getChannelId() + " " + message.getTxid();
        switch (message.getType()) {
            case INIT, TRANSACTION -> {
                Simulation simulation = new Simulation(message, this::send);
                running.put(call, simulation);
                threads.execute(() -> {
                    SampleContract.run(simulation);
                    running.remove(call, simulation);
                });
            }
            case RESPONSE, ERROR -> {
                Simulation simulation = running.get(call);
                if (simulation != null) {
                    simulation.answered(message);
                }
            }
            default -> {
                // REGISTERED and READY need no answer.
            }
        }
    }

    @Override
    public void onError(Throwable gone) {
        running.clear();
    }

    @Override
    public synchronized void onCompleted() {
        peer.onCompleted();
    }
}
