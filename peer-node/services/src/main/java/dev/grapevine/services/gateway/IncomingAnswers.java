package dev.grapevine.services.gateway;

import dev.grapevine.comm.FairShare;
import dev.grapevine.proto.memory.Account;
import dev.grapevine.proto.memory.Charge;
import dev.grapevine.services.gateway.failover.RemoteNode;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The answers that other nodes are sending. gRPC buffers a whole answer before delivering it. When the answers together exceed the limit, the
 * largest answer of the node that sends most is given up, as {@link FairShare} says. Safe from any thread.
 */
final class IncomingAnswers {

    private final long limit;
    private final Set<Answer> coming = new LinkedHashSet<>();
    private final Charge held = Account.GATEWAY_RESPONSES.quota().open();

    /** @param limit in bytes */
    IncomingAnswers(long limit) {
        this.limit = limit;
    }

    static IncomingAnswers ofProcess() {
        return new IncomingAnswers(Account.GATEWAY_RESPONSES.quota().limit());
    }

    /**
     * Watches the answer to one call.
     *
     * @param giveUp ends the call
     */
    ClientStreamTracer.Factory watch(RemoteNode node, Runnable giveUp) {
        return new ClientStreamTracer.Factory() {
            @Override
            public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
                return new Answer(node.address(), giveUp);
            }
        };
    }

    private synchronized Optional<Answer> add(Answer answer, long more) {
        coming.add(answer);
        answer.size += more;
        held.add(more);
        if (held.bytes() <= limit && !held.isExcessive()) {
            return Optional.empty();
        }
        held.countRefusal();
        Optional<Answer> greedy = FairShare.greediest(coming, each -> each.address, each -> each.size);
        greedy.ifPresent(this::remove);
        return greedy;
    }

    private synchronized void remove(Answer answer) {
        if (coming.remove(answer)) {
            held.release(answer.size);
            // More of the answer may still arrive before the call has ended.
            answer.size = 0;
        }
    }

    private final class Answer extends ClientStreamTracer {
        private final String address;
        private final Runnable giveUp;
        private long size;

        Answer(String address, Runnable giveUp) {
            this.address = address;
            this.giveUp = giveUp;
        }

        @Override
        public void inboundWireSize(long more) {
            add(this, more).ifPresent(greedy -> greedy.giveUp.run());
        }

        @Override
        public void streamClosed(Status status) {
            remove(this);
        }
    }
}
