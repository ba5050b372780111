package dev.grapevine.bank.faults;

import dev.grapevine.bank.network.Peer;
import java.io.IOException;
import java.util.random.RandomGenerator;

/** Adds a peer of the given peer's organisation, which takes over a Go peer's blocks and pulls the private data. */
public final class Takeover implements Fault {
    @Override
    public void inject(Peer peer, RandomGenerator random) throws IOException {
        peer.network().addSuccessor(peer.organisation(), random.nextBoolean());
    }

    @Override
    public boolean isAvailable() {
        return Fault.isLongRun();
    }
}
