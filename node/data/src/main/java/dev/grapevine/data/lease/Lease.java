package dev.grapevine.data.lease;

import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Backoff;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.data.Scope;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import dev.grapevine.proto.extension.DataLease;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The right to do work that only one member may do at a time. The lease is renewed until it is closed or lost. Its
 * public methods are thread-safe.
 *
 * <p>The holder relies on a lease for 95 % of its duration, counted from before its request. It checks both a monotonic clock and the wall clock,
 * which keeps running during suspend. Each attempt has a random ID, so late responses cannot count for the next attempt. A shell command can
 * outlive the node that holds its lease, so such a lease is not released when the node stops, and can be resumed after a restart.
 */
@PublicApi
public final class Lease implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(1);
    private static final Duration LONGEST_TRY = Duration.ofSeconds(4);
    private static final Backoff PAUSES = Backoff.doubling(Duration.ofMillis(20), Duration.ofMillis(320));

    /** The part of the duration that counts here, since voters' clocks may run faster. */
    private static final double SAFE_PART = 0.95;

    /** How long after its request a new holder waits for the voters beyond the majority, which may veto it. */
    private static final Duration VETO_TIME = Duration.ofMillis(400);

    private static final int RENEWALS = 3;

    private static final Rejection CLOSED = new Rejection("closed", "the application has closed the lease");
    private static final Rejection EXPIRED = new Rejection("expired", "the lease was not renewed in time");

    /**
     * The terms of a lease that is asked for.
     *
     * @param duration for which it is held when this peer dies
     * @param voters the names of the peers that vote about it, the same for all who want it
     */
    @Internal
    public record Terms(Scope scope, String name, Duration duration, List<String> voters) {}

    private final Terms terms;
    private final Leasing leasing;
    private final Scheduler scheduler;
    private final Consumer<Lease> done;
    private final Alarm alarm;
    private final Alarm expiry;
    private final CompletableFuture<Rejection> ended = new CompletableFuture<>();
    private final long begun;
    private Ballot ballot = new Ballot(List.of(), Map.of());
    private boolean isCounting;
    private volatile DataLease question = DataLease.getDefaultInstance();
    private Held asking = Held.NEVER;
    private Rejection lastFailure = EXPIRED;
    private volatile Consumer<Runnable> callbacks = Runnable::run;
    private int tries;
    private boolean isNew = true;
    /** Whether the work that the lease guards runs outside this process, and may outlive it. */
    private volatile boolean lent;

    private volatile Held held = Held.NEVER;

    /**
     * Two clocks have to agree: one never goes back, the other goes on while the machine sleeps.
     *
     * @param since when it was asked for
     */
    private record Held(long since, Instant wall, long token, Duration length) {
        static final Held NEVER = new Held(0, Instant.MIN, 0, Duration.ZERO);

        boolean covers(long nanos, Instant now) {
            return !length.isZero() && nanos - since < length.toNanos() && now.isBefore(wall.plus(length));
        }

        Duration left(long nanos, Instant now) {
            Duration left = length.minusNanos(nanos - since);
            Duration byWall = Duration.between(now, wall.plus(length));
            return byWall.compareTo(left) < 0 ? byWall : left;
        }
    }

    /** @param done told once it is held, or somebody else has it, or it cannot be had */
    Lease(Terms terms, Leasing leasing, Scheduler scheduler, Consumer<Lease> done) {
        this.terms = terms;
        this.leasing = leasing;
        this.scheduler = scheduler;
        this.done = done;
        this.alarm = new Alarm(scheduler);
        this.expiry = new Alarm(scheduler);
        this.begun = scheduler.nanoTime();
    }

    /**
     * Returns whether this member holds the lease now. The lease can be lost at any time, so check before each step,
     * and pass the {@link #token} to any storage that can compare tokens.
     */
    public boolean holds() {
        return !ended.isDone() && held.covers(scheduler.nanoTime(), scheduler.wallTime());
    }

    /**
     * Returns why this member does not hold the lease, or nothing while it does. A lease is refused as {@code taken},
     * {@code no-majority} or {@code foreign-scope}, and ends as {@code expired}, {@code released}, {@code stopped} or {@code closed}.
     */
    public Optional<Rejection> reason() {
        return holds() ? Optional.empty() : Optional.of(ended.getNow(EXPIRED));
    }

    /**
     * Calls a listener once with the {@link #reason} when the lease is lost, or at once if it is already lost or was
     * refused. Closing the lease does not call it. The call may be late, so it does not replace {@link #holds}.
     * The listener runs on a thread of its own, and may block.
     */
    public void onLost(Consumer<Rejection> listener) {
        CompletableFuture<Void> unused = ended.thenAccept(why -> {
            if (!why.equals(CLOSED)) {
                callbacks.accept(() -> listener.accept(why));
            }
        });
    }

    /** Sets the threads that call the listeners, which must not be called on the event loop. */
    @Internal
    public Lease notifyingOn(Consumer<Runnable> threads) {
        callbacks = threads;
        return this;
    }

    /**
     * Returns the fencing token, which is larger than those of all earlier holders, or 0 if this member never held the
     * lease. A storage that refuses tokens below the largest it has seen is safe from a holder that continues after a
     * long pause.
     */
    public long token() {
        return held.token;
    }

    public String name() {
        return terms.name;
    }

    /** How long this peer holds the lease without a further renewal; zero if it does not hold it. */
    public Duration timeLeft() {
        Held now = held;
        return holds() ? now.left(scheduler.nanoTime(), scheduler.wallTime()) : Duration.ZERO;
    }

    /** The number by which voters know it; see {@link Leasing#resume}. */
    @Internal
    public long claimNumber() {
        return question.getClaim();
    }

    /**
     * Lends it to something outside of this process, which may go on when this peer stops or {@linkplain #leave leaves} the lease: then nobody else has it
     * before its time is over.
     */
    @Internal
    public void lend() {
        lent = true;
    }

    /** Renews it no more, without giving it back if it is {@linkplain #lend lent}. */
    @Internal
    public void leave() {
        ended.complete(CLOSED);
        scheduler.execute(() -> end(CLOSED));
    }

    /** Releases the lease, so that another member can take it at once. */
    @Override
    public void close() {
        lent = false;
        leave();
    }

    /** Begins a new claim: what was said about earlier ones says nothing about this one. */
    void claim() {
        question = question(terms, scheduler.random().nextLong(), leasing.newToken(terms));
        ask();
    }

    /** Goes on with an earlier claim. Answers to its former questions have other numbers, most likely. */
    void resume(long claim, long token) {
        lent = true;
        question = question(terms, claim, token).toBuilder()
                .setRound(scheduler.random().nextInt())
                .build();
        ask();
    }

    static DataLease question(Terms terms, long claim, long token) {
        return DataLease.newBuilder()
                .setScope(terms.scope.name())
                .setName(terms.name)
                .setClaim(claim)
                .setToken(token)
                .setDuration(terms.duration.toMillis())
                .build();
    }

    private void ask() {
        question = question.toBuilder().setRound(question.getRound() + 1).build();
        asking = new Held(scheduler.nanoTime(), scheduler.wallTime(), question.getToken(), Duration.ofMillis((long)
                (terms.duration.toMillis() * SAFE_PART)));
        ballot = leasing.ballot(terms);
        isCounting = true;
        alarm.set(PATIENCE, this::failed);
        DataLease request = question.toBuilder()
                .addAllVoters(ballot.names())
                .setRenewal(holds())
                .build();
        ballot.asked().forEach(voter -> leasing.send(request, voter));
    }

    boolean isOf(Scope scope, String name) {
        return terms.scope.equals(scope) && terms.name.equals(name);
    }

    boolean isAbout(DataLease answer) {
        return question.getClaim() == answer.getClaim();
    }

    void receive(DataLease answer, PkiId voter) {
        if (answer.getRound() != question.getRound() || !isCounting || !ballot.add(answer, voter)) {
            return;
        }
        leasing.heard(terms, answer.getToken());
        long granted = ballot.granted();
        if (isNew && answer.getVeto()) {
            failed();
        } else if (isMajority(granted) && isNew && !ballot.haveAllResponded()) {
            long left = VETO_TIME.toNanos() - (scheduler.nanoTime() - asking.since);
            alarm.set(Duration.ofNanos(Math.max(0, left)), this::countAgain);
        } else if (isMajority(granted)) {
            succeeded();
        } else if (!isMajority(ballot.possible())) {
            failed();
        }
    }

    /** A response during the wait for vetoes may have discarded a vote. */
    private void countAgain() {
        if (isMajority(ballot.granted())) {
            succeeded();
        } else {
            failed();
        }
    }

    private boolean isMajority(long votes) {
        return 2 * votes > terms.voters.size();
    }

    private void succeeded() {
        if (isNew ? !asking.covers(scheduler.nanoTime(), scheduler.wallTime()) : !holds()) {
            failed();
            return;
        }
        isCounting = false;
        held = asking;
        lastFailure = EXPIRED;
        expiry.set(timeLeft(), () -> end(lastFailure));
        // The wait for vetoes has used a part of the first term.
        long used = isNew ? scheduler.nanoTime() - asking.since : 0;
        alarm.set(Duration.ofNanos(Math.max(0, terms.duration.toNanos() / RENEWALS - used)), this::ask);
        tell();
    }

    private void tell() {
        if (isNew) {
            isNew = false;
            done.accept(this);
        }
    }

    private void failed() {
        isCounting = false;
        Rejection why = leasing.explain(terms, ballot);
        lastFailure = isNew ? why : new Rejection(EXPIRED.reason(), EXPIRED.detail() + "; " + why.detail());
        if (holds()) {
            alarm.set(PATIENCE, this::ask);
            return;
        }
        boolean isTaken =
                Holder.of(ballot.votes().values(), terms.voters.size()).isPresent();
        if (!isNew || isTaken || scheduler.nanoTime() - begun > LONGEST_TRY.toNanos()) {
            end(lastFailure);
        } else {
            // Peers that ask at once may split the votes so that none has a majority: one peer has to be first.
            long longest = PAUSES.after(tries + 1).toNanos();
            tries++;
            if (!lent) {
                giveBack();
            }
            alarm.set(Duration.ofNanos(scheduler.random().nextLong(longest)), lent ? this::ask : this::claim);
        }
    }

    private void giveBack() {
        DataLease given = question.toBuilder().setDuration(0).build();
        leasing.ballot(terms).asked().forEach(voter -> leasing.send(given, voter));
    }

    void end(Rejection why) {
        ended.complete(why);
        alarm.cancel();
        expiry.cancel();
        isCounting = false;
        leasing.forget(this);
        boolean hasAsked = !question.getName().isEmpty();
        if (hasAsked && !lent) {
            giveBack();
        }
        tell();
    }
}
