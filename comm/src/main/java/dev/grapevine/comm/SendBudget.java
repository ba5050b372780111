package dev.grapevine.comm;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Charge;
import dev.grapevine.base.memory.MemoryBudget;
import dev.grapevine.base.memory.SharedBytes;
import dev.grapevine.proto.SignedGossipMessage;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** The bytes that wait in the bulk lanes of all links. A block that waits for several peers is in memory once, and counts once. */
final class SendBudget {
    /** Large frames in transit may take so many times the memory of waiting messages. */
    private static final int TRANSIT = 4;

    private final SharedBytes bytes;
    /** How often a payload waits; with another route it is the same. */
    private final IdentityHashMap<ByteString, Payload> payloads = new IdentityHashMap<>();

    private static final class Payload {
        final int bytes;
        int times;

        Payload(int bytes) {
            this.bytes = bytes;
        }
    }

    private final MemoryBudget memory;
    private final Set<Runnable> waitingLinks = new LinkedHashSet<>();

    /** The bytes of large frames that the transport has not sent yet. It has a copy outside the heap for each link. */
    private final Charge inTransit;

    SendBudget(MemoryBudget memory) {
        this.memory = memory;
        this.bytes = new SharedBytes(memory, Account.GOSSIP_QUEUED);
        this.inTransit = memory.open(Account.DEPARTING_FRAMES);
    }

    /**
     * Returns whether a lane may take one more message, and counts a refusal otherwise.
     *
     * @param held bytes that wait there already
     */
    boolean hasRoom(SignedGossipMessage message, long held) {
        boolean fits = payloads.containsKey(payload(message))
                || held + message.size() + message.compressedSize() <= bytes.limit(held);
        if (!fits) {
            bytes.countRefusal();
        }
        return fits;
    }

    void add(SignedGossipMessage message) {
        Payload charge = payloads.computeIfAbsent(
                payload(message), plain -> new Payload(plain.size() + message.compressedSize()));
        if (charge.times++ == 0) {
            bytes.take(charge.bytes);
        }
    }

    void remove(SignedGossipMessage message) {
        Payload charge = Objects.requireNonNull(payloads.get(payload(message)));
        if (--charge.times == 0) {
            payloads.remove(payload(message));
            bytes.release(charge.bytes);
        }
    }

    /** Charges a large frame before the transport copies it. If there is no room, {@code resume} runs when there may be some. */
    boolean beginTransit(int size, Runnable resume) {
        if (inTransit.bytes() > 0 && inTransit.bytes() + size > TRANSIT * memory.ofEachKind()) {
            waitingLinks.add(resume);
            inTransit.countRefusal();
            return false;
        }
        inTransit.add(size);
        return true;
    }

    void endTransit(int size) {
        inTransit.release(size);
        List<Runnable> resumed = List.copyOf(waitingLinks);
        waitingLinks.clear();
        resumed.forEach(Runnable::run);
    }

    private static ByteString payload(SignedGossipMessage message) {
        return message.envelope().getPayload();
    }
}
