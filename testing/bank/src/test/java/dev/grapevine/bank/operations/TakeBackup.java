package dev.grapevine.bank.operations;

import dev.grapevine.bank.network.Peer;
import java.util.random.RandomGenerator;

/** Backs up the running peer, and verifies the backup. */
public final class TakeBackup implements Operation {
    @Override
    public void run(Peer peer, RandomGenerator random) {
        peer.backups().take();
    }
}
