package dev.grapevine.services.gateway;

import dev.grapevine.base.BoundedMap;
import dev.grapevine.base.Printable;
import dev.grapevine.base.time.Backoff;
import dev.grapevine.base.time.LogThrottle;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.services.VisiblePeer;
import dev.grapevine.services.gateway.ProposalGate.Proposed;
import dev.grapevine.services.gateway.failover.ClientDeadline;
import dev.grapevine.services.gateway.failover.GatewayClock;
import dev.grapevine.services.plan.Standing;
import io.grpc.Context;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks endorsers, and records which of them fail each chaincode. A failure does not expire, because a client would then wait for the endorser again.
 * It ends when the chaincode responds in time, to a client that needs it or to a probe. Safe from any thread.
 */
final class EndorserHealth {
    private static final Logger log = LoggerFactory.getLogger(EndorserHealth.class);
    private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);
    private static final Backoff PROBES = Backoff.doubling(Duration.ofSeconds(1), Duration.ofSeconds(10));

    /** A failure that takes this long costs a client as a stall does. */
    private static final Duration SLOW = Duration.ofSeconds(1);

    private static final int MAX_RECORDS = 10_000;

    /** Probes outlive the calls that their proposals are charged to. None starts while they hold this much. */
    private static final int MAX_PROBE_BYTES = 1 << 20;

    private record Subject(PkiId peer, ChannelId channel, String chaincode) {
        Subject(VisiblePeer peer, Proposed proposed) {
            this(peer.pkiId(), proposed.channel().id(), proposed.chaincode());
        }
    }

    private static final class Health {
        Standing standing = Standing.UNTRIED;
        boolean isProbed;
        int probes;
        long failedAt;
        long respondedAt;
        final LogThrottle lines = new LogThrottle(1, LOG_INTERVAL);

        Health(long longAgo) {
            respondedAt = longAgo;
        }
    }

    private final ProposalCalls calls;
    private final GatewayClock clock;
    private final Map<Subject, Health> records = BoundedMap.ofLastUsed(MAX_RECORDS);
    private long probeBytes;

    EndorserHealth(ProposalCalls calls) {
        this.calls = calls;
        this.clock = calls.clock();
    }

    /** Returns the standing of an endorser that has not yet been asked for this proposal. */
    synchronized Standing standing(VisiblePeer peer, Proposed proposed) {
        Health health = records.get(new Subject(peer, proposed));
        return health == null ? Standing.UNTRIED : health.standing;
    }

    private synchronized Health of(VisiblePeer peer, Proposed proposed) {
        return records.computeIfAbsent(
                new Subject(peer, proposed), first -> new Health(clock.nanoTime() - SLOW.toNanos()));
    }

    /** Asks as {@link ProposalCalls#ask} does. This peer's own chaincode can stall too. */
    CompletableFuture<EndorserAnswer> ask(VisiblePeer peer, Proposed proposed, Runnable stalled) {
        return new Watched(peer, proposed, stalled).start(calls);
    }

    /**
     * Sends the current client's proposal to those of the peers that have failed and are due. Nobody waits for them. A health check would not do,
     * because a peer responds to it while its chaincode hangs.
     *
     * @param peers endorsers that may see the proposal, and have not been asked
     */
    void probe(List<VisiblePeer> peers, Proposed proposed) {
        int bytes = proposed.proposal().signed().getSerializedSize();
        for (VisiblePeer peer : peers) {
            Health health = of(peer, proposed);
            if (beginProbe(health, bytes)) {
                Duration clientsTime = ClientDeadline.overdue(calls.patience()).multipliedBy(2);
                ProposalCalls detached = new ProposalCalls(calls.calls(), calls.own(), clientsTime, calls.executor());
                CompletableFuture<?> unused = CompletableFuture.completedFuture(detached)
                        .thenComposeAsync(
                                new Watched(peer, proposed, () -> {})::start,
                                Context.ROOT.fixedContextExecutor(calls.executor()))
                        .whenComplete((answer, failure) -> endProbe(health, bytes));
            }
        }
    }

    private synchronized boolean beginProbe(Health health, int bytes) {
        if (health.standing == Standing.UNTRIED
                || health.isProbed
                || probeBytes >= MAX_PROBE_BYTES
                || clock.since(health.failedAt).compareTo(PROBES.after(health.probes + 1)) < 0) {
            return false;
        }
        health.isProbed = true;
        health.probes++;
        probeBytes += bytes;
        return true;
    }

    private synchronized void endProbe(Health health, int bytes) {
        health.isProbed = false;
        health.failedAt = clock.nanoTime();
        probeBytes -= bytes;
    }

    private synchronized void noteResponse(Health health, boolean inTime) {
        health.respondedAt = clock.nanoTime();
        if (inTime) {
            health.standing = Standing.UNTRIED;
            health.probes = 0;
        }
    }

    /** Returns whether the failure is to be logged. */
    private synchronized boolean noteFailure(Health health, Standing standing) {
        health.standing = standing;
        health.failedAt = clock.nanoTime();
        return health.lines.admit(health.failedAt).isPresent();
    }

    private synchronized boolean servesOthers(Health health) {
        return clock.since(health.respondedAt).compareTo(SLOW) < 0;
    }

    /** One proposal at one endorser. */
    private final class Watched {
        private final VisiblePeer peer;
        private final Proposed proposed;
        private final Runnable stalled;
        private final Health health;
        private volatile boolean hasStalled;

        Watched(VisiblePeer peer, Proposed proposed, Runnable stalled) {
            this.peer = peer;
            this.proposed = proposed;
            this.stalled = stalled;
            this.health = of(peer, proposed);
        }

        CompletableFuture<EndorserAnswer> start(ProposalCalls through) {
            Context client = Context.current();
            long began = clock.nanoTime();
            boolean isLocal = through.own().is(peer);
            CompletableFuture<EndorserAnswer> call = through.ask(peer, proposed, this::stall);
            if (isLocal) {
                watchLocal(call, ClientDeadline.overdue(through.patience()));
            }
            return call.thenApply(answer -> {
                if (answer.isFromChaincode()) {
                    noteResponse(health, !hasStalled);
                } else if (clock.since(began).compareTo(SLOW) >= 0 && !servesOthers(health)) {
                    fail(Standing.HUNG_BEFORE, answer.message());
                } else if (!isLocal && !answer.isFinal() && !client.isCancelled()) {
                    // A quick failure of this peer costs the next client nothing, so it stays the first endorser.
                    fail(Standing.FAILED_BEFORE, answer.message());
                }
                return answer;
            });
        }

        /** A chaincode that works through a backlog has not stalled, and further calls would spread the overload. */
        private void watchLocal(CompletableFuture<EndorserAnswer> call, Duration overdue) {
            CompletableFuture<?> unused = clock.orTimeout(call.copy(), overdue).whenComplete((answer, late) -> {
                if (!call.isDone() && !servesOthers(health)) {
                    calls.executor().execute(this::stall);
                }
            });
        }

        private void stall() {
            hasStalled = true;
            fail(Standing.HUNG_BEFORE, "its response is overdue");
            stalled.run();
        }

        private void fail(Standing standing, String why) {
            if (noteFailure(health, standing)) {
                log.info(
                        "The gateway avoids an endorser: peer={} organisation={} channel={} chaincode={} reason={}",
                        Printable.of(peer.address()),
                        peer.organisation(),
                        proposed.channel().id(),
                        Printable.of(proposed.chaincode()),
                        Printable.of(why));
            }
        }
    }
}
