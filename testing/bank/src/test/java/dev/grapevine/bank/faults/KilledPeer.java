package dev.grapevine.bank.faults;

import dev.grapevine.bank.network.Peer;
import dev.grapevine.node.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** Kills the peer with SIGKILL at a random moment, sometimes while its disk is full, and starts it again. */
public final class KilledPeer implements Fault {
    private final FullDisk disk = new FullDisk();

    @Override
    public void inject(Peer peer, RandomGenerator random) throws IOException, InterruptedException {
        synchronized (peer) {
            if (random.nextInt(4) == 0 && disk.isAvailable()) {
                disk.fill(peer, random);
            }
            Await.pause(Duration.ofMillis(random.nextInt(1000)));
            peer.restart(Duration.ofMillis(random.nextInt(500)));
        }
    }

    @Override
    public boolean restarts() {
        return true;
    }
}
