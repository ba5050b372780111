package dev.grapevine.bank.operations;

import dev.grapevine.bank.network.Directories;
import dev.grapevine.bank.network.Peer;
import java.io.IOException;
import java.util.random.RandomGenerator;

/** Takes an immediate or a scheduled snapshot, and discards it once its hashes are in the journal. */
public final class TakeSnapshot implements Operation {
    @Override
    public void run(Peer peer, RandomGenerator random) throws IOException {
        Directories.delete(peer.snapshots().take(random));
    }
}
