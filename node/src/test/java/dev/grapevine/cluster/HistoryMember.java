package dev.grapevine.cluster;

import com.google.protobuf.ByteString;
import dev.grapevine.data.lease.Lease;
import dev.grapevine.node.Await;
import dev.grapevine.node.data.Leases;
import dev.grapevine.node.data.SharedData;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;

/** A process that competes for a lease, changes shared data, and prints what it observes for {@link History}. */
final class HistoryMember {
    static final List<String> VOTERS = List.of("host1", "host2", "host3");
    private static final Duration STEP = Duration.ofMillis(200);

    private HistoryMember() {}

    /** The arguments are the cluster's directory and the host's number. The file {@code finish} ends the writes. */
    public static void main(String[] arguments) {
        Path folder = Path.of(arguments[0]);
        int host = Integer.parseInt(arguments[1]);
        ProcessHandle test = ProcessHandle.current().parent().orElseThrow();
        Cluster cluster = Cluster.of(folder.resolve("peers/host" + host), HistoryHosts.address(host))
                .seeds(HistoryHosts.address(1), HistoryHosts.address(2), HistoryHosts.address(3))
                .storage(folder.resolve("storage" + host))
                .start()
                .join();
        Runtime.getRuntime().addShutdownHook(new Thread(cluster::close));
        print("started " + Cluster.class.getProtectionDomain().getCodeSource().getLocation());
        SharedData data = cluster.data();
        Thread competitor = new Thread(() -> {
            while (test.isAlive()) {
                compete(data.leases(VOTERS));
            }
        });
        competitor.start();
        for (int step = 0; test.isAlive(); step++) {
            if (Files.exists(folder.resolve("finish"))) {
                print("state " + data.counter("count").get() + " "
                        + String.join(" ", data.map("keys").all().keySet()));
            } else {
                write(data, host + "-" + System.nanoTime(), step % 2 == 0);
            }
            Await.pause(STEP);
        }
    }

    private static void write(SharedData data, String key, boolean removes) {
        try {
            data.map("keys").put(key, ByteString.copyFromUtf8(key)).heldBy(3).join();
            if (removes) {
                data.map("keys").remove(key).heldBy(3).join();
            }
            print((removes ? "removed " : "put ") + key);
            print("adding");
            data.counter("count").add(1).heldBy(3).join();
            print("added");
        } catch (CompletionException e) {
            print("unconfirmed " + e.getMessage());
        }
    }

    /** On Linux, all processes share the clock of {@link System#nanoTime}. */
    private static void compete(Leases leases) {
        try (Lease lease = leases.take("work", Duration.ofSeconds(3)).join()) {
            long from = System.nanoTime();
            for (int step = 0; step < 5; step++) {
                long until = System.nanoTime();
                if (!lease.holds()) {
                    break;
                }
                print("held " + lease.token() + " " + from + " " + until);
                Await.pause(STEP);
            }
        }
        Await.pause(STEP);
    }

    @SuppressWarnings("SystemOut")
    private static void print(String line) {
        System.out.println(line);
    }
}
