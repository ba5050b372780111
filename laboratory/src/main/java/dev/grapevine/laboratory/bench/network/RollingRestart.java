package dev.grapevine.laboratory.bench.network;

import dev.grapevine.laboratory.bench.availability.Backend;
import dev.grapevine.laboratory.bench.processes.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** Restarts the peers one after another, behind a load balancer for the two peers of each organisation. */
final class RollingRestart implements AutoCloseable {
    private final List<Member> members = new ArrayList<>();

    private record Member(GatewayPeer peer, AsyncGateway gateway, Backend backend) {}

    RollingRestart(List<GatewayPeer> peers) {
        for (GatewayPeer peer : peers) {
            AsyncGateway gateway = new AsyncGateway(
                    peer.connect("User1"),
                    peers.get((members.size() + 1) % peers.size()).mspId());
            members.add(new Member(peer, gateway, new Backend(gateway.connection(), peer.readiness())));
        }
        members.forEach(RollingRestart::awaitReady);
    }

    /** The peers take turns, and one that has failed its last probe leaves its turn to its sibling. */
    AsyncGateway gateway(long turn) {
        return member(member(turn).backend().isReady() ? turn : turn + members.size() / 2)
                .gateway();
    }

    private Member member(long turn) {
        return members.get((int) (turn % members.size()));
    }

    /** Returns the figures of the load. The calling thread starts the peers, because they end with the thread that has started them. */
    Map<String, Object> run(Load load, Schedule schedule) {
        long start = System.nanoTime();
        AtomicBoolean rolling = new AtomicBoolean(true);
        CompletableFuture<Tally> clients = CompletableFuture.supplyAsync(
                () -> load.offerWhile(schedule.rate, rolling::get), task -> new Thread(task, "clients").start());
        List<Double> readyAt = new ArrayList<>();
        List<Double> restarts = new ArrayList<>();
        try {
            for (Member member : members) {
                long stopped = System.nanoTime();
                long next = stopped + schedule.duration.toNanos();
                restart(member);
                restarts.add((System.nanoTime() - stopped) / 1e9);
                readyAt.add((System.nanoTime() - start) / 1e9);
                Await.moment(next);
            }
            Await.elapse(schedule.duration);
        } finally {
            rolling.set(false);
        }
        Tally tally = clients.join();
        load.close();
        Map<String, Object> figures = tally.figures(Duration.ofNanos(System.nanoTime() - start));
        figures.putAll(load.failures().failureFigures());
        figures.put("ready_at_s", readyAt);
        figures.put("stop_to_ready_s", restarts);
        return figures;
    }

    private static void restart(Member member) {
        member.peer().process().stop();
        Await.until("a stopped peer passes its probe", () -> !member.backend().isReady());
        member.peer().process().start();
        awaitReady(member);
    }

    private static void awaitReady(Member member) {
        Await.until(member.peer().process().name() + " is not ready", () -> {
            member.peer().requireAlive();
            return member.backend().isReady();
        });
    }

    @Override
    public void close() {
        members.forEach(member -> member.backend().close());
    }
}
