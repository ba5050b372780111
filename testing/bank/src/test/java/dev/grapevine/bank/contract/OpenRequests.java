package dev.grapevine.bank.contract;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;

/** Watches one stream between a chaincode and its peer for requests that the peer has not answered yet. Thread-safe. */
final class OpenRequests {
    private record Request(ChaincodeMessage.Type type, String transactionId, CompletableFuture<Void> answered) {}

    private final List<Request> open = new ArrayList<>();
    private boolean ended;

    synchronized void sent(ChaincodeMessage message) {
        switch (message.getType()) {
            case REGISTER, COMPLETED, ERROR, KEEPALIVE -> {}
            default -> {
                if (!ended) {
                    open.add(new Request(message.getType(), message.getTxid(), new CompletableFuture<>()));
                }
            }
        }
    }

    synchronized void received(ChaincodeMessage message) {
        if (message.getType() == ChaincodeMessage.Type.RESPONSE || message.getType() == ChaincodeMessage.Type.ERROR) {
            open.stream()
                    .filter(request -> request.transactionId().equals(message.getTxid()))
                    .findFirst()
                    .ifPresent(request -> {
                        open.remove(request);
                        request.answered().complete(null);
                    });
        }
    }

    /** The end of the stream settles all requests on it. */
    synchronized void end() {
        ended = true;
        open.forEach(request -> request.answered().complete(null));
        open.clear();
    }

    /** Completes when all requests that are open now have been answered. */
    synchronized CompletableFuture<Void> answered() {
        return CompletableFuture.allOf(open.stream().map(Request::answered).toArray(CompletableFuture<?>[]::new));
    }

    @Override
    public synchronized String toString() {
        return open.stream()
                .map(request -> request.type() + " in transaction " + request.transactionId())
                .toList()
                .toString();
    }
}
