package dev.grapevine.bank.faults;

import dev.grapevine.bank.network.Client;
import dev.grapevine.bank.network.Peer;
import dev.grapevine.node.Await;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Makes the peer's writes fail, through a file size limit on its process, which needs no privileges. Either no write succeeds, or the next
 * record of the write-ahead log is torn. The disk stays full until the health check shows it, and a little longer.
 */
public final class FullDisk implements Fault {
    @Override
    public void inject(Peer peer, RandomGenerator random) throws IOException, InterruptedException {
        synchronized (peer) {
            try {
                if (!fill(peer, random)) {
                    throw new IOException("the health check does not show a full disk");
                }
                Await.pause(Duration.ofMillis(random.nextInt(1500)));
            } finally {
                peer.limitFileSize("unlimited");
            }
        }
    }

    /** Sets the limit, and returns whether the health check has shown it in time. */
    boolean fill(Peer peer, RandomGenerator random) throws IOException, InterruptedException {
        peer.limitFileSize(Long.toString(random.nextBoolean() ? 0 : logSize(peer) + random.nextInt(4096)));
        return Await.within(Client.TIMEOUT, () -> isUnhealthy(peer));
    }

    private static long logSize(Peer peer) throws IOException {
        try (Stream<Path> files = Files.walk(peer.dataDirectory().resolve("ledgers"))) {
            return files.filter(file -> file.toString().endsWith(".log"))
                    .mapToLong(file -> file.toFile().length())
                    .max()
                    .orElse(0);
        }
    }

    private static boolean isUnhealthy(Peer peer) {
        try {
            return peer.operations("GET", "/healthz").status() != 200;
        } catch (IOException unreachable) {
            return false;
        }
    }

    @Override
    public boolean isAvailable() {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, "prlimit")));
    }
}
