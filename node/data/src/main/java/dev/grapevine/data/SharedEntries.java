package dev.grapevine.data;

import static dev.grapevine.proto.metrics.GossipMetrics.GOSSIP_DROPPED;

import dev.grapevine.base.time.PeriodicTasks;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.extension.Extension;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.IntConsumer;

/** All shared data of one node. On the loop only, except for reading the stores. */
public final class SharedEntries {
    /** Renewals in the life of an entry: some of its entries each time, so that no turn is long. */
    private static final int TURNS_OF_A_LIFE = 1_000;

    private final DataPorts ports;
    private final Duration renewal;
    private final Map<String, SharedScope> scopes = new ConcurrentSkipListMap<>();
    private final DataLimits limits;
    private final PeriodicTasks periodic;
    private final Map<String, List<Entry>> carried = new HashMap<>();
    private final Map<Watch, Scope> watches = new LinkedHashMap<>();
    private volatile String session;
    private long keys;
    private boolean started;

    /** Follows the stores that a scope has, one after the other. */
    public interface Watch {
        void attach(EntryStore loaded, Scheduler loop);

        void detach();
    }

    public SharedEntries(DataLimits limits, DataPorts ports) {
        this.ports = ports;
        this.limits = limits;
        this.renewal = turn(limits);
        this.periodic = new PeriodicTasks(ports.scheduler());
        this.session = Long.toHexString(ports.scheduler().random().nextLong());
    }

    /** Returns the time between two turns of renewal. */
    static Duration turn(DataLimits limits) {
        return limits.lifetime().dividedBy(TURNS_OF_A_LIFE);
    }

    /** Takes part in a scope. */
    public void join(Scope scope) {
        if (!scopes.containsKey(scope.name())) {
            SharedScope joined = new SharedScope(scope, limits, ports);
            scopes.put(scope.name(), joined);
            joined.whenLoaded(() -> watches.forEach((watch, watched) -> {
                if (watched.equals(scope)) {
                    attach(watch, scope);
                }
            }));
            if (started) {
                begin(joined);
            }
        }
    }

    /** Ends that; nothing happens if it has no part. */
    public void leave(Scope scope) {
        Optional.ofNullable(scopes.remove(scope.name())).ifPresent(SharedScope::leave);
    }

    /** Attaches a watch to a scope's store whenever one has been loaded, until this member stops. */
    public void watch(Scope scope, Watch watch) {
        watches.put(watch, scope);
        attach(watch, scope);
    }

    public void unwatch(Watch watch) {
        watches.remove(watch);
        watch.detach();
    }

    private void attach(Watch watch, Scope scope) {
        if (loaded(scope).isDone()) {
            store(scope).ifPresent(store -> watch.attach(store, ports.scheduler()));
        }
    }

    /** Continues the run of a stopped predecessor with older certificates, so that a renewal adds no shares to the counters. */
    public void succeed(SharedEntries earlier) {
        session = earlier.session;
        keys = earlier.keys;
        carried.putAll(earlier.carried);
        earlier.scopes.forEach((name, scope) -> {
            if (scope.loaded().isDone()) {
                carried.put(
                        name,
                        scope.store().lasting().stream()
                                .filter(entry -> entry.reading() == Reading.COUNTER
                                        && entry.key().startsWith(session))
                                .toList());
            }
        });
    }

    private void begin(SharedScope scope) {
        scope.load(carried.getOrDefault(scope.scope().name(), List.of()));
        scope.look();
    }

    /** A key of this run of this peer alone. Safe from any thread. */
    public String session() {
        return session;
    }

    /** A key that no writer has used; on the loop. */
    public String newKey() {
        return session + "-" + keys++;
    }

    /** Loads the saved entries, and asks the neighbours for theirs. */
    public void start() {
        periodic.every(renewal, () -> scopes.values().forEach(SharedScope::renew));
        started = true;
        scopes.values().forEach(this::begin);
    }

    /** Compares entries with the neighbours, and repeats the incomplete handovers of groups, as after a member has come. */
    public void look() {
        for (SharedScope shared : scopes.values()) {
            shared.look();
            if (shared.keepsEntries()
                    && !belongsTo(shared.scope())
                    && !ports.peers().in(shared.scope()).isEmpty()) {
                CompletableFuture<Integer> unused = shared.handOver(true);
            }
        }
    }

    /**
     * Asks the members that stay to store all entries, because this member is about to stop.
     *
     * @param isFinal false if the member continues with new certificates, so that unconfirmed entries deserve no warning
     * @return completes on the loop with the number of entries that none of them has confirmed
     */
    public CompletableFuture<Integer> handOver(boolean isFinal) {
        return scopes.values().stream()
                .map(shared -> shared.handOver(isFinal))
                .reduce(CompletableFuture.completedFuture(0), (sum, next) -> sum.thenCombine(next, Integer::sum));
    }

    /** Returns the scopes whose last handover has left entries, although another member may stay there. */
    public List<Scope> owing() {
        return scopes.values().stream()
                .filter(SharedScope::owesEntries)
                .map(SharedScope::scope)
                .toList();
    }

    /** Hands a group's entries over if this member has ceased to match its condition, and catches up if it matches again. */
    public void membershipChanged(Scope scope) {
        SharedScope shared = scopes.get(scope.name());
        if (shared != null && belongsTo(scope)) {
            shared.stay();
            shared.look();
        } else if (shared != null) {
            CompletableFuture<Integer> unused = shared.handOver(true);
        }
    }

    private boolean belongsTo(Scope scope) {
        return ports.peers().isIn(scope, ports.self().pkiId());
    }

    /** Whether this member has caught up in a scope. */
    public boolean isComplete(Scope scope) {
        return find(scope).isComplete();
    }

    /** Returns the scopes to which this member belongs, and in which it has not caught up. */
    public List<Scope> incomplete() {
        return scopes.values().stream()
                .filter(shared -> !shared.isComplete())
                .map(SharedScope::scope)
                .filter(this::belongsTo)
                .toList();
    }

    public void stop() {
        periodic.stop();
        List.copyOf(watches.keySet()).forEach(this::unwatch);
        scopes.values().forEach(SharedScope::stop);
    }

    /** The entries of a scope; empty if we do not belong to it. */
    public Optional<EntryStore> store(Scope scope) {
        return Optional.ofNullable(scopes.get(scope.name())).map(SharedScope::store);
    }

    /**
     * Says something to all members of a scope; or gives the reason why not.
     *
     * @param said makes it of what is there
     * @return completes on the loop, and before this method returns unless the key is remote
     */
    public CompletableFuture<Verdict<Entry>> write(Scope scope, Function<EntryStore, Statement> said) {
        SharedScope shared = scopes.get(scope.name());
        return shared == null || !belongsTo(scope)
                ? CompletableFuture.completedFuture(
                        Verdict.rejected("foreign-scope", "this peer does not belong to " + scope))
                : shared.write(said);
    }

    /**
     * Waits until so many peers have an entry, ourselves included; on the loop.
     *
     * @param done told how many have it: enough, or after ten seconds fewer
     */
    public void confirm(Scope scope, Entry entry, int peers, IntConsumer done) {
        find(scope).confirm(entry, peers, done);
    }

    /** Completes on the loop once an entry of this member is on its disk, and fails if the disk does. */
    public CompletableFuture<Void> saved(Scope scope, Entry entry) {
        return find(scope).saved(entry);
    }

    /** Runs something once we have what the other members of a scope have, or nobody else is there; on the loop. */
    public void whenComplete(Scope scope, Runnable task) {
        find(scope).whenComplete(task);
    }

    /** Completes once the saved entries of a scope can be read. Safe from any thread. */
    public CompletableFuture<Void> loaded(Scope scope) {
        SharedScope shared = scopes.get(scope.name());
        return shared == null ? CompletableFuture.completedFuture(null) : shared.loaded();
    }

    /** Runs tasks in their order once the saved entries of a scope can be read; on the loop. */
    public void whenLoaded(Scope scope, Runnable task) {
        find(scope).whenLoaded(task);
    }

    /** Runs a task once the saved entries of all current scopes can be read; on the loop. */
    public void whenLoaded(Runnable task) {
        CompletableFuture<Void> unused = CompletableFuture.allOf(
                        scopes.values().stream().map(SharedScope::loaded).toArray(CompletableFuture<?>[]::new))
                .thenRun(task);
    }

    private SharedScope find(Scope scope) {
        SharedScope found = scopes.get(scope.name());
        if (found == null) {
            throw new IllegalArgumentException("this peer does not belong to " + scope);
        }
        return found;
    }

    /** Stops offering the entries of certificates that are no longer valid, and has them signed again. */
    public void revalidate() {
        scopes.values().forEach(SharedScope::renew);
    }

    /** Whether we have a scope and hear a peer in it; counts it if not. */
    public boolean share(String scope, PkiId peer) {
        boolean shared = scopes.containsKey(scope) && ports.peers().hears(new Scope(scope), peer);
        if (!shared) {
            // No peer is to blame: a peer that joins a scope is not known there at once.
            GOSSIP_DROPPED.in(ports.meters(), "foreign-scope").increment();
        }
        return shared;
    }

    /**
     * Takes a message about shared data.
     *
     * @param done run once the message needs no memory any more
     */
    public void receive(Extension message, PkiId from, Runnable done) {
        SharedScope scope = scopes.get(scopeOf(message));
        boolean asksForEntries = message.hasDataDigest() || message.hasDataRequest();
        if (scope == null
                || !share(scopeOf(message), from)
                || (asksForEntries && !ports.peers().isIn(scope.scope(), from))) {
            done.run();
            return;
        }
        if (message.hasDataEntries()) {
            scope.receive(message.getDataEntries(), from, done);
            return;
        }
        switch (message.getContentCase()) {
            case DATA_NAMES -> scope.receive(message.getDataNames(), from);
            case DATA_REQUEST -> scope.receive(message.getDataRequest(), from);
            default -> scope.receive(message.getDataDigest(), from);
        }
        done.run();
    }

    private static String scopeOf(Extension message) {
        return switch (message.getContentCase()) {
            case DATA_NAMES -> message.getDataNames().getScope();
            case DATA_REQUEST -> message.getDataRequest().getScope();
            case DATA_DIGEST -> message.getDataDigest().getScope();
            case DATA_ENTRIES -> message.getDataEntries().getScope();
            default -> "";
        };
    }
}
