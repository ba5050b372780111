package dev.grapevine.chaincode.connection;

import dev.grapevine.chaincode.conversation.FairLimit;
import java.util.ArrayDeque;
import java.util.Queue;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;

/** The messages for one chaincode, which wait here within a limit while the chaincode does not read. Safe from any thread. */
public final class Outbox {
    /** The sending side of a gRPC call. It is used by one thread at a time. */
    public interface Call {
        boolean isReady();

        void write(ChaincodeMessage message);

        /** Called once, and last. */
        void finish();
    }

    private final Call call;
    private final FairLimit memory;
    private final Queue<ChaincodeMessage> unsent = new ArrayDeque<>();
    private boolean closed;

    public Outbox(Call call, FairLimit memory) {
        this.call = call;
        this.memory = memory;
    }

    /** False if there is no room for the message. */
    public synchronized boolean offer(ChaincodeMessage message) {
        if (closed) {
            return true;
        }
        if (unsent.isEmpty() && call.isReady()) {
            call.write(message);
            return true;
        }
        return memory.take(this, message.getSerializedSize()) && unsent.add(message);
    }

    /** Sends as many waiting messages as the call accepts. */
    public synchronized void drain() {
        while (!unsent.isEmpty() && call.isReady()) {
            ChaincodeMessage next = unsent.remove();
            memory.give(this, next.getSerializedSize());
            call.write(next);
        }
    }

    public synchronized void close() {
        if (!closed) {
            closed = true;
            unsent.forEach(message -> memory.give(this, message.getSerializedSize()));
            unsent.clear();
            call.finish();
        }
    }
}
