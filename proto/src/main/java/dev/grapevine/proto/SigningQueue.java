package dev.grapevine.proto;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.Pending;
import dev.grapevine.base.time.Scheduler;
import java.util.ArrayDeque;
import java.util.Queue;
import org.hyperledger.fabric.protos.gossip.GossipMessage;

/**
 * Signs for code on the event loop. A key in memory signs at once. A remote key signs several payloads at the same time, and this queue hands
 * over the results in the order of the requests. The key bounds the number of requests, and reports its own failures. On the loop only.
 */
public final class SigningQueue {
    private final Scheduler loop;
    private final PayloadSigner signer;
    private final boolean urgent;
    private final Queue<Request> requests = new ArrayDeque<>();

    private record Request(Pending<ByteString> signature, Pending<ByteString> inOrder) {}

    public SigningQueue(Scheduler loop, PayloadSigner signer) {
        this(loop, signer, true);
    }

    /** A queue whose requests need not be {@linkplain PayloadSigner#signAsync(ByteString, boolean) urgent}. */
    public SigningQueue(Scheduler loop, PayloadSigner signer, boolean urgent) {
        this.urgent = urgent;
        this.loop = loop;
        this.signer = signer;
    }

    public Pending<ByteString> sign(ByteString payload) {
        Pending<ByteString> signature = Pending.of(loop, signer.signAsync(payload, urgent));
        if (signature.hasFailed() || (signature.isSettled() && requests.isEmpty())) {
            return signature;
        }
        Request request = new Request(signature, new Pending<>(loop));
        requests.add(request);
        signature.whenSettled(this::handOver);
        return request.inOrder();
    }

    public Pending<SignedGossipMessage> sign(GossipMessage message) {
        ByteString payload = message.toByteString();
        return sign(payload).map(signature -> SignedGossipMessage.build(payload, message, signature));
    }

    private void handOver() {
        while (!requests.isEmpty() && requests.element().signature().isSettled()) {
            Request first = requests.remove();
            first.inOrder().settleAs(first.signature());
        }
    }

    /** Whether no request is in flight. */
    public boolean isIdle() {
        return requests.isEmpty();
    }

    /** Drops the requests in flight; their results never arrive. */
    public void clear() {
        requests.clear();
    }
}
