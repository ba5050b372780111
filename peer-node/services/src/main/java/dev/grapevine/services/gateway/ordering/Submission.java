package dev.grapevine.services.gateway.ordering;

import dev.grapevine.services.gateway.failover.Attempts;
import dev.grapevine.services.gateway.failover.ClientDeadline;
import dev.grapevine.services.gateway.failover.GatewayClock;
import dev.grapevine.services.gateway.failover.GatewayErrors;
import dev.grapevine.services.gateway.failover.Refusal;
import dev.grapevine.services.gateway.ordering.RouteTable.Entry;
import dev.grapevine.services.gateway.ordering.RouteTable.State;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;
import org.hyperledger.fabric.protos.gateway.SubmitResponse;
import org.jspecify.annotations.Nullable;

/**
 * Takes one transaction to the ordering service. It begins with the preferred {@link Route}. If that fails or stalls, all other routes are checked at the
 * same time, and those that respond get the transaction one after the other. A copy without a response may still be ordered, so from then on each further
 * copy needs the permission of {@link SecondCopy}, and the transaction's arrival in this peer's ledger also counts as success. {@link Attempts} guards the state.
 *
 * <p>If the orderers fall silent after the transaction was sent and no sibling confirms a route, it waits for up to 10
 * s, or until another submission has been relayed. It reserves the end of its deadline for relays through Go peers: 1.5
 * s for one, 2 s for two, and twice as much for each further one.
 */
final class Submission {
    /** The interval of retries. It is also the head start of orderers over siblings, and of confirmed routes over doubtful ones. */
    private static final Duration TICK = Duration.ofMillis(250);

    /** The head start of a copy in flight over a route that responds at once, which has hardly shared a pause with it. */
    private static final Duration SHORT_HEAD_START = Duration.ofMillis(100);

    /** A check would add little to a response that is this recent. */
    private static final Duration JUST_NOW = Duration.ofMillis(50);

    /** The longest wait for the ledger after all routes have failed. Fabric's usual batch timeout is 2 s. */
    private static final Duration COMMIT_WAIT = Duration.ofSeconds(3);

    /** The longest pause of an orderer that is waited out before a sibling with an unconfirmed route gets a second copy. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

    /** The time that one such sibling needs. It doubles with each further one, because a sibling without a route uses up half. */
    private static final Duration RELAY_TIME = Duration.ofSeconds(1);

    /** The group of attempts during which nothing else is started, unless they stall. */
    private static final String STEP = "step";

    private static final String CHECK = "check";
    private static final String TIMER = "timer";

    /** An orderer's refusal of the sender, which stands unless the next orderer accepts the transaction. */
    private record Denial(OrdererRoute route, String message) {}

    private final Submitted submitted;
    private final RouteTable routes;
    private final Supplier<CompletableFuture<List<Route>>> relays;
    private final Detours detours;
    private final Duration timeout;
    private final Executor executor;
    private final GatewayClock clock;
    private final long began;
    private final CompletableFuture<SubmitResponse> answer = new CompletableFuture<>();
    private final Map<String, ErrorDetail> details = new LinkedHashMap<>();
    private @Nullable Denial denial;
    private boolean hasBegun;
    private boolean hasFailedOver;
    private boolean isWatching;
    private boolean mayHaveArrived;
    private boolean isUnanswered;
    private boolean isCopyForbidden;
    private boolean isCrowded;
    private int ticks;
    private int siblingsAskedAt = -1;

    /** @param timeout the time after which no route is tried again */
    Submission(
            Submitted submitted,
            RouteTable routes,
            Supplier<CompletableFuture<List<Route>>> relays,
            Detours detours,
            Duration timeout,
            Executor executor,
            GatewayClock clock) {
        this.submitted = submitted;
        this.routes = routes;
        this.relays = relays;
        this.detours = detours;
        this.timeout = timeout;
        this.executor = executor;
        this.clock = clock;
        this.began = clock.nanoTime();
    }

    CompletableFuture<SubmitResponse> start() {
        CompletableFuture<?> unused = Attempts.run(this::advance).whenComplete((done, failure) -> {
            if (failure != null) {
                fail(failure);
            }
        });
        return answer;
    }

    private void advance(Attempts<Boolean> attempts) {
        if (answer.isDone()) {
            if (!answer.isCompletedExceptionally()) {
                routes.in(State.SENDING).forEach(entry -> entry.route.withdraw());
            }
            attempts.finish(true);
        } else if (!hasBegun) {
            hasBegun = true;
            begin(attempts, routes.preferred());
        } else if (attempts.expected(STEP) == 0) {
            failOver(attempts);
        }
    }

    /** A transaction that may be sent only once is not entrusted to a connection that may have died silently. */
    private void begin(Attempts<Boolean> attempts, Entry first) {
        if (first.route.wasHeardWithin(JUST_NOW)) {
            send(attempts, first);
        } else if (first.route.isConnected()) {
            attempts.start(STEP, stalled -> submitted.secondCopy().permits(true), repeatable -> {
                if (repeatable) {
                    send(attempts, first);
                } else {
                    check(attempts, first, STEP);
                }
            });
        } else {
            check(attempts, first, STEP);
        }
    }

    private void failOver(Attempts<Boolean> attempts) {
        if (!hasFailedOver) {
            hasFailedOver = true;
            routes.preferred().sibling().ifPresent(sibling -> detours.forget(submitted.channel(), sibling));
        }
        watchLedger();
        boolean maySend = !(isCopyForbidden && isCopyAtLarge());
        if (maySend && tryAnother(attempts)) {
            return;
        }
        if (!routes.has(State.SENDING) && !(maySend && isWorthWaiting())) {
            throw failure();
        }
        if (attempts.inFlight(TIMER) == 0) {
            attempts.start(TIMER, stalled -> clock.after(TICK, executor), due -> tick());
        }
    }

    /** Returns whether a step has begun. */
    private boolean tryAnother(Attempts<Boolean> attempts) {
        routes.in(State.UNCHECKED).forEach(entry -> check(attempts, entry, CHECK));
        confirmByDetour();
        Optional<Entry> next = routes.best(State.READY);
        boolean allChecked = !routes.has(State.CHECKING);
        if (next.isEmpty() && siblingsAskedAt < 0 && (allChecked || ticks > 0) && routes.needsRelay()) {
            siblingsAskedAt = ticks;
            attempts.start(STEP, stalled -> relays.get(), routes::addNew);
            return true;
        }
        if (next.isEmpty() && (allChecked || ticks > Math.max(0, siblingsAskedAt))) {
            next = routes.best(State.DOUBTFUL).filter(entry -> entry.isDirect() || !waitsOutPause());
        }
        next.ifPresent(entry -> send(attempts, entry));
        return next.isPresent();
    }

    /** Another transaction's relay has shown that the orderers work, and a paused one has had a tick to respond here too. */
    private void confirmByDetour() {
        Optional<Sibling> proven = detours.begunBetween(submitted.channel(), began, clock.nanoTime() - TICK.toNanos());
        routes.in(State.DOUBTFUL).stream()
                .filter(entry -> !entry.isDirect() && entry.sibling().equals(proven))
                .forEach(entry -> entry.state = State.READY);
    }

    /** A paused orderer looks like a lost route, and would order both copies. */
    private boolean waitsOutPause() {
        int further = Math.min(routes.in(State.DOUBTFUL).size() - 1, Byte.SIZE);
        Duration reserve =
                Collections.max(List.of(RELAY_TIME.plus(TICK.multipliedBy(2)), RELAY_TIME.multipliedBy(1L << further)));
        return routes.mayAwaitOrderer()
                && clock.since(began).compareTo(LONGEST_PAUSE) < 0
                && ClientDeadline.exceeds(reserve);
    }

    /** Only a client that has set a deadline has said that it will wait out an election. A crowded orderer works, so every client waits for it. */
    private boolean isWorthWaiting() {
        boolean hasTime = ticks == 0 || !ClientDeadline.spare(TICK).isNegative();
        return (routes.has(State.CHECKING) && hasTime)
                || (routes.has(State.BUSY) && (isCrowded || ClientDeadline.isSet()) && mayRetry());
    }

    private boolean mayRetry() {
        return !ClientDeadline.spare(timeout.minus(clock.since(began))).isNegative();
    }

    private void tick() {
        ticks++;
        if (mayRetry()) {
            routes.move(State.BUSY, State.READY);
            if (ticks % 2 == 0) {
                routes.move(State.UNREACHABLE, State.UNCHECKED);
            }
        }
    }

    private void check(Attempts<Boolean> attempts, Entry entry, String group) {
        entry.state = State.CHECKING;
        attempts.start(group, entry.route::check, check -> {
            check.details().forEach(detail -> details.putIfAbsent(detail.getAddress(), detail));
            if (check.reach() == Route.Reach.YES && routes.has(State.SENDING)) {
                // An orderer that resumes responds to the check and to the waiting copy in any order.
                Duration headStart = ticks == 0 ? SHORT_HEAD_START : TICK;
                attempts.start(CHECK, stalled -> clock.after(headStart, executor), due -> entry.state = State.READY);
                return;
            }
            entry.state = switch (check.reach()) {
                case YES -> State.READY;
                case UNKNOWN -> State.DOUBTFUL;
                case NO -> State.UNREACHABLE;
            };
            // A sibling is preferred because it has relayed before, so it needs no confirmation.
            boolean isUsable = entry.state == State.READY || (entry.state == State.DOUBTFUL && !entry.isDirect());
            if (group.equals(STEP) && isUsable && attempts.isIdle()) {
                send(attempts, entry);
            }
        });
    }

    /** Every copy passes here. */
    private void send(Attempts<Boolean> attempts, Entry entry) {
        attempts.start(STEP, stalled -> submitted.secondCopy().permits(isCopyAtLarge()), permitted -> {
            if (!permitted) {
                isCopyForbidden = true;
            } else if (!answer.isDone()) {
                entry.state = State.SENDING;
                attempts.start(STEP, entry.route::send, outcome -> take(entry, outcome));
            }
        });
    }

    private boolean isCopyAtLarge() {
        return mayHaveArrived || routes.has(State.SENDING);
    }

    private void take(Entry entry, Route.Outcome outcome) {
        outcome.details().forEach(detail -> details.put(detail.getAddress(), detail));
        mayHaveArrived |= outcome.arrival() != Route.Arrival.EXCLUDED;
        isUnanswered |= outcome.arrival() == Route.Arrival.UNANSWERED;
        entry.state = State.FAILED;
        if (denial != null && outcome.result() != Broadcast.Result.TAKEN) {
            watchLedger();
            throw failure();
        }
        switch (outcome.result()) {
            case TAKEN, PENDING -> {
                entry.state = State.READY;
                if (denial != null) {
                    denial.route().blame(denial.message());
                }
                remember(entry);
                succeed();
            }
            case REFUSED, DENIED -> {
                if (submitted.service().needsQuorum()) {
                    throw failure();
                }
                String message = outcome.details().get(0).getMessage();
                if (outcome.result() == Broadcast.Result.DENIED
                        && entry.route instanceof OrdererRoute route
                        && routes.hasUntriedConnection()) {
                    denial = new Denial(route, message);
                } else {
                    throw refusal(message);
                }
            }
            case BUSY -> entry.state = State.BUSY;
            case CROWDED -> {
                entry.state = State.BUSY;
                isCrowded = true;
            }
            case BROKEN -> {
                entry.state = entry.hasBroken ? State.FAILED : State.UNCHECKED;
                entry.hasBroken = true;
            }
            case PROCESSED, UNFIT, FAILED -> {
                // The route is not tried again.
            }
        }
    }

    /** A submission that has only followed a detour must not restore it, because the orderers may have returned meanwhile. */
    private void remember(Entry working) {
        if (working.isDirect()) {
            detours.end(submitted.channel());
        } else if (hasFailedOver) {
            detours.begin(submitted.channel(), working.sibling().orElseThrow());
        }
    }

    private static StatusRuntimeException refusal(String message) {
        return Refusal.ORDERER_REFUSED.mark(GatewayErrors.of(Code.ABORTED, message));
    }

    private StatusRuntimeException failure() {
        if (denial != null && !isCopyAtLarge()) {
            return refusal(denial.message());
        }
        if (routes.in(State.CHECKING).stream().anyMatch(Entry::isDirect)) {
            submitted
                    .service()
                    .nodes()
                    .forEach(node ->
                            details.putIfAbsent(node.name(), node.detail("no response before the client's deadline")));
        }
        StatusRuntimeException error = submitted.service().failure(List.copyOf(details.values()));
        return submitted.siblings().isEmpty() && !isCopyAtLarge() ? RelayProtocol.markUnsent(error) : error;
    }

    private void watchLedger() {
        if (!isWatching && isCopyAtLarge()) {
            isWatching = true;
            CompletableFuture<?> committed = submitted.commit().get();
            CompletableFuture<?> unused = committed.thenRun(this::succeed);
            unused = answer.whenComplete((response, failure) -> committed.cancel(false));
        }
    }

    private void succeed() {
        answer.complete(SubmitResponse.getDefaultInstance());
    }

    private void fail(Throwable failure) {
        if (isUnanswered || routes.has(State.SENDING)) {
            CompletableFuture<?> unused = clock.orTimeout(answer.copy(), ClientDeadline.spare(COMMIT_WAIT))
                    .whenComplete((done, late) -> answer.completeExceptionally(failure));
        } else {
            answer.completeExceptionally(failure);
        }
    }
}
