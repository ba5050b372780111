package dev.grapevine.bank.operations;

import dev.grapevine.bank.network.Peer;
import java.io.IOException;
import java.util.random.RandomGenerator;

/** Succeeds if the peer reports itself healthy. */
public final class HealthCheck implements Operation {
    @Override
    public void run(Peer peer, RandomGenerator random) throws IOException {
        peer.operations("GET", "/healthz").requireSuccess();
    }
}
