package com.example;

import com.google.protobuf.ByteString;
import dev.grapevine.cluster.Cluster;
import dev.grapevine.data.lease.Lease;
import dev.grapevine.node.data.Leases;
import dev.grapevine.node.data.SharedMap;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Members that share a list of jobs. Whoever gets a job's lease runs it; if that member dies, another does. Each job runs to its end at least once, and
 * never at two members at the same time.
 */
public final class JobScheduler implements AutoCloseable {
    private static final Duration LEASE = Duration.ofSeconds(5);

    private final ScheduledExecutorService worker = Executors.newSingleThreadScheduledExecutor();
    private final Cluster cluster;
    private final SharedMap jobs;
    private final Leases leases;
    private final BiConsumer<String, Lease> work;

    /**
     * @param voters the names of three or five members, the same everywhere
     * @param work runs a job; asks the lease before each step that only one member may do
     */
    public JobScheduler(Cluster cluster, List<String> voters, BiConsumer<String, Lease> work) {
        this.cluster = cluster;
        this.jobs = cluster.data().map("jobs");
        this.leases = cluster.data().leases(voters);
        this.work = work;
        worker.scheduleWithFixedDelay(this::look, 0, 200, TimeUnit.MILLISECONDS);
    }

    public void add(String job) {
        jobs.put(job, ByteString.EMPTY).join();
    }

    private void look() {
        for (String job : jobs.all().keySet()) {
            try (Lease lease = leases.take(job, LEASE).join()) {
                if (lease.holds() && jobs.get(job).isPresent()) {
                    work.accept(job, lease);
                    finish(job, lease);
                }
            } catch (RuntimeException e) {
                System.err.println("job " + job + " is looked at again: " + e.getMessage());
            }
        }
    }

    /** All members hear that a job is done before anybody else can have its lease. */
    private void finish(String job, Lease lease) {
        if (lease.holds()) {
            int members = cluster.members().join().size() + 1;
            jobs.remove(job).heldBy(members).join();
        }
    }

    @Override
    public void close() {
        worker.shutdownNow();
    }

    /**
     * Takes the folder of the member, and all members as {@code name=host:port}. Each number that is typed is a job: to count the primes up to it.
     */
    public static void main(String[] arguments) throws Exception {
        Path identity = Path.of(arguments[0]);
        Map<String, String> members = Stream.of(arguments)
                .skip(1)
                .map(member -> member.split("="))
                .collect(Collectors.toMap(member -> member[0], member -> member[1]));
        List<String> voters = List.copyOf(members.keySet());
        try (Cluster cluster = Cluster.of(
                                identity, members.get(identity.getFileName().toString()))
                        .seeds(members.values().toArray(String[]::new))
                        .start()
                        .join();
                JobScheduler scheduler = new JobScheduler(cluster, voters, JobScheduler::countPrimes);
                Scanner lines = new Scanner(System.in)) {
            while (lines.hasNextInt()) {
                scheduler.add(Integer.toString(lines.nextInt()));
            }
        }
    }

    private static void countPrimes(String job, Lease lease) {
        System.out.println("begin " + job);
        long primes = IntStream.rangeClosed(2, Integer.parseInt(job))
                .takeWhile(number -> lease.holds())
                .filter(number ->
                        IntStream.rangeClosed(2, (int) Math.sqrt(number)).noneMatch(part -> number % part == 0))
                .count();
        System.out.println(lease.holds() ? primes + " primes, end " + job : "lost " + job);
    }
}
