package dev.grapevine.node.deployment;

import dev.grapevine.data.Scope;
import dev.grapevine.data.lease.Lease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Uses a simulated cluster as an application does, and records the promises that the library breaks. */
final class Promises {
    static final List<String> VOTERS = List.of("web0", "web1", "web2");

    private static final Lease.Terms TERMS = new Lease.Terms(Scope.EVERYBODY, "report", Duration.ofSeconds(5), VOTERS);
    private static final List<Scope> SCOPES = List.of(Scope.EVERYBODY, Host.WORKERS);
    private static final int JOBS = 30;
    private static final int QUIET_SECONDS = 120;

    enum Broken {
        TWO_HOLDERS,
        TOKEN_DOES_NOT_GROW,
        FREE_LEASE_REFUSED,
        WRITE_LOST,
        NOT_HANDED_OVER,
        COMPLETE_WITHOUT_DATA,
        NEVER_COMPLETE,
        JOB_WITHOUT_ONE_MEMBER,
        MEMBERS_STAY_APART,
        VOTER_DOES_NOT_RECOVER
    }

    /** The episode in which each promise was first broken. */
    final Map<Broken, String> broken = new EnumMap<>(Broken.class);

    private final Hosts hosts;
    private final Map<Scope, Set<String>> accepted =
            Map.of(Scope.EVERYBODY, new HashSet<>(), Host.WORKERS, new HashSet<>());
    private final List<Lease> held = new ArrayList<>();
    private Set<String> spread = Set.of();
    private String episode = "start";
    private long token;
    private int writes;

    Promises(Hosts hosts) {
        this.hosts = hosts;
    }

    void begin(String name) {
        episode = name;
    }

    private void check(boolean isKept, Broken promise) {
        if (!isKept) {
            broken.putIfAbsent(promise, episode);
        }
    }

    private void eventually(BooleanSupplier isKept, Broken promise) {
        for (int second = 0; second < QUIET_SECONDS && !isKept.getAsBoolean(); second++) {
            hosts.run(1);
        }
        check(isKept.getAsBoolean(), promise);
    }

    void write(Host writer) {
        for (Scope scope : SCOPES) {
            String key = "key" + writes++;
            if (writer.write(scope, key)) {
                accepted.getOrDefault(scope, new HashSet<>()).add(key);
            }
        }
    }

    /** Closes members at the same moment, while another one stays within their reach. */
    void close(List<Host> closing) {
        closing.stream()
                .map(Host::close)
                .toList()
                .forEach(closed -> check(hosts.await(closed) == 0, Broken.NOT_HANDED_OVER));
    }

    /** Starts a member, and checks its data at the moment at which it is complete. */
    CompletableFuture<Boolean> start(Host host) {
        CompletableFuture<Boolean> complete = new CompletableFuture<>();
        Set<String> expected = spread;
        host.start()
                .execute(member -> member.data().entries().whenComplete(Scope.EVERYBODY, () -> {
                    check(host.keys(Scope.EVERYBODY).containsAll(expected), Broken.COMPLETE_WITHOUT_DATA);
                    complete.complete(true);
                }));
        return complete;
    }

    void await(CompletableFuture<Boolean> complete) {
        hosts.time.runUntil(complete::isDone, Duration.ofSeconds(QUIET_SECONDS));
        check(complete.isDone(), Broken.NEVER_COMPLETE);
    }

    CompletableFuture<Boolean> take(Host taker) {
        CompletableFuture<Boolean> holds = new CompletableFuture<>();
        taker.execute(member -> member.data().leases().take(TERMS, lease -> {
            if (lease.holds()) {
                check(held.stream().noneMatch(Lease::holds), Broken.TWO_HOLDERS);
                check(lease.token() > token, Broken.TOKEN_DOES_NOT_GROW);
                token = lease.token();
                held.add(lease);
            }
            holds.complete(lease.holds());
        }));
        return holds;
    }

    void release() {
        held.forEach(Lease::close);
        held.clear();
    }

    void awaitMembers() {
        eventually(hosts::isWhole, Broken.MEMBERS_STAY_APART);
    }

    void awaitWrites() {
        eventually(() -> hosts.running.stream().allMatch(this::hasAllWrites), Broken.WRITE_LOST);
    }

    private boolean hasAllWrites(Host host) {
        return accepted.entrySet().stream()
                .allMatch(keys -> !host.belongsTo(keys.getKey())
                        || host.keys(keys.getKey()).containsAll(keys.getValue()));
    }

    /** Checks everything that must hold once the cluster is quiet. */
    void checkQuiet() {
        awaitMembers();
        awaitWrites();
        spread = Set.copyOf(hosts.running.get(0).keys(Scope.EVERYBODY));
        eventually(() -> IntStream.range(0, JOBS).allMatch(this::hasOneMember), Broken.JOB_WITHOUT_ONE_MEMBER);
        release();
        Host taker = hosts.running.get(hosts.random.nextInt(hosts.running.size()));
        eventually(() -> held.stream().anyMatch(Lease::holds) || hosts.await(take(taker)), Broken.FREE_LEASE_REFUSED);
        release();
        hosts.run(1);
        eventually(
                () -> hosts.running.stream()
                        .allMatch(
                                host -> host.member().data().leases().findings().isEmpty()),
                Broken.VOTER_DOES_NOT_RECOVER);
    }

    private boolean hasOneMember(int job) {
        return SCOPES.stream().allMatch(scope -> {
            List<Host> responsible = hosts.running.stream()
                    .filter(host -> host.member().data().isResponsible(scope, "job" + job))
                    .toList();
            return responsible.size() == 1 && responsible.get(0).belongsTo(scope);
        });
    }
}
