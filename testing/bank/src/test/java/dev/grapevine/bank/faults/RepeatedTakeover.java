package dev.grapevine.bank.faults;

import dev.grapevine.bank.network.GoPeerFiles;
import dev.grapevine.bank.network.Peer;
import dev.grapevine.node.Await;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** Lets a Go peer have a peer's directory for a while, so that the next start finds newer blocks there than in its own ledger. */
public final class RepeatedTakeover implements Fault {
    @Override
    public void inject(Peer chosen, RandomGenerator random) throws Exception {
        // The Go peer's blocks come from the first founder.
        Peer peer = chosen.equals(chosen.network().keeper())
                ? chosen.network().peers().get(1)
                : chosen;
        peer.whileStopped(() -> {
            Await.pause(Duration.ofMillis(random.nextInt(1000, 3000)));
            GoPeerFiles.write(peer);
        });
    }

    @Override
    public boolean restarts() {
        return true;
    }

    @Override
    public boolean isAvailable() {
        return Fault.isLongRun();
    }
}
