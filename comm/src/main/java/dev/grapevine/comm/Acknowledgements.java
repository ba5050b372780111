package dev.grapevine.comm;

import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.PkiId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Sends that wait for acknowledgements (fabric-protocol.md 4.8), which belong to them by nonce and sender. They are consumed
 * here and never reach the receiver.
 */
final class Acknowledgements {
    /** One message may be sent several times, to different peers. */
    private final Map<Long, List<Waiting>> byNonce = new HashMap<>();

    private final Scheduler scheduler;

    Acknowledgements(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    final class Waiting {
        private final long nonce;
        private final int minimum;
        private final Consumer<Map<RemotePeer, String>> done;
        private final Map<RemotePeer, String> results = new LinkedHashMap<>();
        private final Map<PkiId, RemotePeer> outstanding = new LinkedHashMap<>();
        private final Alarm timeout = new Alarm(scheduler);
        private int successes;
        private boolean sealed;

        private Waiting(long nonce, int minimum, Consumer<Map<RemotePeer, String>> done) {
            this.nonce = nonce;
            this.minimum = minimum;
            this.done = done;
        }

        private void add(RemotePeer peer) {
            if (peer.pkiId() == null) {
                results.put(peer, "its PKI-ID is unknown, so its acknowledgement cannot be recognised");
            } else {
                outstanding.put(peer.pkiId(), peer);
            }
        }

        /** The answer of one peer, or why there will be none. */
        void settle(PkiId from, String error) {
            RemotePeer peer = outstanding.remove(from);
            if (peer == null) {
                return;
            }
            results.put(peer, error);
            if (error.isEmpty()) {
                successes++;
            }
            finishIfDone();
        }

        /** Everything has been handed out for sending; before this, nothing is final. */
        void sealed() {
            sealed = true;
            finishIfDone();
        }

        private void finishIfDone() {
            if (sealed && (outstanding.isEmpty() || successes >= minimum)) {
                finish("not awaited, because enough other peers had acknowledged");
            }
        }

        private void finish(String missing) {
            List<Waiting> sends = byNonce.get(nonce);
            if (sends != null && sends.remove(this)) {
                if (sends.isEmpty()) {
                    byNonce.remove(nonce);
                }
                timeout.cancel();
                outstanding.values().forEach(peer -> results.put(peer, missing));
                done.accept(results);
            }
        }
    }

    /**
     * Begins to wait.
     *
     * @param done told once, always from a task of its own
     */
    Waiting await(
            long nonce,
            Collection<RemotePeer> peers,
            int minimum,
            Duration timeout,
            Consumer<Map<RemotePeer, String>> done) {
        Waiting waiting = new Waiting(nonce, minimum, results -> scheduler.execute(() -> done.accept(results)));
        peers.forEach(waiting::add);
        List<Waiting> others = sendsOf(nonce);
        boolean full = others.isEmpty() && byNonce.size() >= CommLimits.PENDING_ACKNOWLEDGED;
        if (full
                || others.stream()
                        .anyMatch(other ->
                                !Collections.disjoint(other.outstanding.keySet(), waiting.outstanding.keySet()))) {
            waiting.outstanding.clear();
            String why = full
                    ? "too many messages are waiting for acknowledgements"
                    : "another message with this nonce is waiting for an acknowledgement";
            peers.forEach(peer -> waiting.results.put(peer, why));
            waiting.done.accept(waiting.results);
            return waiting;
        }
        byNonce.computeIfAbsent(nonce, first -> new ArrayList<>()).add(waiting);
        waiting.timeout.set(timeout, () -> waiting.finish("no acknowledgement within " + timeout.toMillis() + " ms"));
        return waiting;
    }

    /** An acknowledgement has come; one that nobody waits for is ignored. */
    void received(PkiId from, long nonce, String error) {
        sendsOf(nonce).forEach(waiting -> waiting.settle(from, error));
    }

    private List<Waiting> sendsOf(long nonce) {
        return List.copyOf(byNonce.getOrDefault(nonce, List.of()));
    }

    void stop(String reason) {
        byNonce.values().stream().flatMap(List::stream).toList().forEach(waiting -> waiting.finish(reason));
    }
}
