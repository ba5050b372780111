package dev.grapevine.comm.grpc;

import dev.grapevine.comm.FairShare;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.memory.Account;
import dev.grapevine.proto.memory.Charge;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The answers that a server has sent without a {@code Reservation}, and its clients have not read.
 * gRPC keeps them outside the heap, and tells a service too late that
 * a client takes no more. When they are too many bytes together, the call with most of them is ended, as {@link FairShare} says. Safe from any thread.
 */
final class UnreadAnswers {
    private final long limit;
    private final Map<InboundCall, Answer> all = new LinkedHashMap<>();
    private final Charge held = Account.UNREAD_RESPONSES.quota().open();

    private record Answer(long bytes, long since) {}

    /** @param limit in bytes */
    UnreadAnswers(long limit) {
        this.limit = limit;
    }

    /** A client has so many bytes before it, and takes none at the moment. */
    void add(InboundCall request, long size) {
        synchronized (this) {
            remove(request);
            all.put(request, new Answer(size, System.nanoTime()));
            held.add(size);
        }
        for (Optional<InboundCall> greedy = excess(); greedy.isPresent(); greedy = excess()) {
            greedy.get()
                    .refuse(new Rejection(
                            "unread-answer",
                            "it was the largest consumer of the " + limit + " bytes allowed for unread responses"));
        }
    }

    private synchronized Optional<InboundCall> excess() {
        if (held.bytes() <= limit && !held.isExcessive()) {
            return Optional.empty();
        }
        held.countRefusal();
        Optional<InboundCall> greedy = FairShare.greediest(all.keySet(), InboundCall::host, this::bytesOf);
        greedy.ifPresent(this::remove);
        return greedy;
    }

    private long bytesOf(InboundCall request) {
        Answer answer = all.get(request);
        return answer == null ? 0 : answer.bytes();
    }

    /** The client has read the pending answers, or the call is over. */
    synchronized void remove(InboundCall request) {
        Answer answer = all.remove(request);
        if (answer != null) {
            held.release(answer.bytes());
        }
    }

    /** Ends the calls whose clients have taken nothing for so many nanoseconds. */
    void refuseOverdue(long patience) {
        List<InboundCall> overdue;
        synchronized (this) {
            long now = System.nanoTime();
            overdue = all.entrySet().stream()
                    .filter(each -> now - each.getValue().since() > patience)
                    .map(Map.Entry::getKey)
                    .toList();
            overdue.forEach(this::remove);
        }
        overdue.forEach(
                request -> request.refuse(new Rejection("unread-answer", "it has not read a response for too long")));
    }
}
