package dev.grapevine.interop.coexistence;

import dev.grapevine.interop.lab.Folders;
import dev.grapevine.node.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Runs seeds side by side, and prints a line for each as it ends. Only a seed that has not held keeps its network's files. */
final class Sweep {
    /** Starting a network takes most of a run's CPU time, so the starts are this far apart. */
    private static final Duration STAGGER = Duration.ofSeconds(15);

    private final Workspace workspace;
    private long nextStart = System.nanoTime();

    Sweep(Workspace workspace) {
        this.workspace = workspace;
    }

    /** Returns the seeds by their results. */
    Map<Outcome.Blame, List<Long>> run(List<Plan> plans, int parallel) {
        ExecutorService threads = Executors.newFixedThreadPool(parallel);
        try {
            Map<Long, CompletableFuture<Outcome.Blame>> running = new TreeMap<>();
            plans.forEach(plan -> running.put(plan.seed(), CompletableFuture.supplyAsync(() -> judge(plan), threads)));
            Map<Outcome.Blame, List<Long>> seeds = new EnumMap<>(Outcome.Blame.class);
            running.forEach((seed, blame) -> seeds.computeIfAbsent(blame.join(), unused -> new ArrayList<>())
                    .add(seed));
            print(seeds.toString());
            return seeds;
        } finally {
            threads.shutdownNow();
        }
    }

    private Outcome.Blame judge(Plan plan) {
        Outcome.Blame blame = runOnce(plan).blame(() -> runOnce(plan.withOnlyGoPeers()));
        if (blame == Outcome.Blame.HELD) {
            Folders.delete(workspace.network(plan));
        } else {
            print("seed " + plan.seed() + " is " + blame + "; see " + workspace.network(plan));
        }
        return blame;
    }

    private Outcome runOnce(Plan plan) {
        Await.pause(reserveStart());
        Namespace.Report report = Namespace.run(plan, workspace);
        print(plan + ": " + report);
        return report.outcome();
    }

    private synchronized Duration reserveStart() {
        long now = System.nanoTime();
        Duration delay = Duration.ofNanos(Math.max(0, nextStart - now));
        nextStart = now + delay.plus(STAGGER).toNanos();
        return delay;
    }

    private static void print(String line) {
        System.out.println("coexistence: " + line);
    }
}
