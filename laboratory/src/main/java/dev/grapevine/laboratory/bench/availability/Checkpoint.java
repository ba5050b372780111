package dev.grapevine.laboratory.bench.availability;

import dev.grapevine.laboratory.bench.rig.EventStream;
import io.grpc.Status;
import java.util.HashSet;
import java.util.Set;
import org.hyperledger.fabric.protos.gateway.ChaincodeEventsRequest;
import org.hyperledger.fabric.protos.gateway.ChaincodeEventsResponse;
import org.hyperledger.fabric.protos.peer.ChaincodeEvent;

/** The position of one listener across its streams, and the events that it has received. It is thread-safe. */
final class Checkpoint {
    private final Set<String> received = new HashSet<>();
    private long block;
    private String transaction = "";
    private long repeated;
    private boolean stopped;

    Checkpoint(long firstBlock) {
        this.block = firstBlock;
    }

    /** Returns a request that begins after the last received event. */
    synchronized ChaincodeEventsRequest.Builder resumption() {
        return EventStream.eventsFrom(block).setAfterTransactionId(transaction);
    }

    synchronized void receive(ChaincodeEventsResponse response) {
        for (ChaincodeEvent event : response.getEventsList()) {
            block = response.getBlockNumber();
            transaction = event.getTxId();
            if (!received.add(transaction)) {
                repeated++;
            }
        }
    }

    /** Fabric's samples take {@code CANCELLED} for the result of their own {@code close}, so they stop as after an end without an error. */
    synchronized void ended(Status status) {
        stopped = status.isOk() || status.getCode() == Status.Code.CANCELLED;
    }

    synchronized boolean isStopped() {
        return stopped;
    }

    /** Counts the transactions whose events have not been received. */
    synchronized long missed(Set<String> committed) {
        return committed.stream().filter(id -> !received.contains(id)).count();
    }

    synchronized long repeated() {
        return repeated;
    }
}
