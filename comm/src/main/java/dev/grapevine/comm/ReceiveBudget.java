package dev.grapevine.comm;

import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Charge;
import dev.grapevine.base.memory.MemoryBudget;
import java.util.LinkedHashSet;
import java.util.Set;

/** The bytes of received messages that are in work in the whole node, and the links that wait until they are fewer. */
final class ReceiveBudget {
    private final MemoryBudget memory;
    private final Set<Runnable> waiting = new LinkedHashSet<>();
    private final Charge inWork;

    ReceiveBudget(MemoryBudget memory) {
        this.memory = memory;
        this.inWork = memory.open(Account.GOSSIP_RECEIVED);
    }

    void take(int bytes) {
        inWork.add(bytes);
    }

    /** Gives bytes back, and lets those that waited for it try again, in the order in which they came. */
    void release(int bytes) {
        inWork.release(bytes);
        while (hasRoom() && !waiting.isEmpty()) {
            Runnable first = waiting.iterator().next();
            waiting.remove(first);
            first.run();
        }
    }

    boolean hasRoom() {
        return inWork.bytes() < memory.ofEachKind();
    }

    /** Runs {@code resume} once there is room. */
    void await(Runnable resume) {
        if (waiting.add(resume)) {
            inWork.countRefusal();
        }
    }

    void forget(Runnable resume) {
        waiting.remove(resume);
    }
}
