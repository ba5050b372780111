package dev.grapevine.discovery.liveness;

import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.PkiId;
import java.util.LinkedHashMap;
import java.util.Map;

/** Probes a peer on behalf of another one: over the link if there is one or it has just broken, else by the gRPC Ping. */
final class IndirectProber {
    /** Requests in work at a time at most. */
    private static final int MAX_PENDING = 500;

    private final LivenessConfig config;
    private final Scheduler scheduler;
    private final Messenger messenger;
    private final Map<Long, Request> pending = new LinkedHashMap<>();

    private record Request(PkiId asker, long theirNumber, PkiId target) {}

    IndirectProber(LivenessConfig config, Scheduler scheduler, Messenger messenger) {
        this.config = config;
        this.scheduler = scheduler;
        this.messenger = messenger;
    }

    /** @param redialling whether this node is looking for the target itself, so that one more ping would prove nothing */
    void probe(PkiId target, PkiId asker, long theirNumber, boolean redialling) {
        if (pending.size() >= MAX_PENDING) {
            return;
        }
        long number = scheduler.random().nextLong();
        pending.put(number, new Request(asker, theirNumber, target));
        new Alarm(scheduler).set(config.probeTimeout(), () -> settle(number, false));
        if (redialling || messenger.isLinked(target)) {
            messenger.probe(target, number);
        } else {
            messenger.ping(target, answered -> {
                if (answered) {
                    settle(number, true);
                }
            });
        }
    }

    /** Takes a target's answer to a probe of ours. */
    void answered(long number, PkiId sender) {
        Request request = pending.get(number);
        if (request != null && request.target().equals(sender)) {
            settle(number, true);
        }
    }

    private void settle(long number, boolean alive) {
        Request request = pending.remove(number);
        if (request != null) {
            messenger.answer(request.asker(), request.theirNumber(), alive);
        }
    }
}
