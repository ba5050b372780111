package dev.grapevine.bank.faults;

import dev.grapevine.bank.network.Peer;
import java.io.IOException;
import java.util.random.RandomGenerator;

/** Backs up the given peer, and adds a peer of the same organisation that starts on the restored directory and catches up. */
public final class RestoreFromBackup implements Fault {
    @Override
    public void inject(Peer peer, RandomGenerator random) throws IOException {
        peer.backups().take();
        peer.network().addRestoredPeer(peer, random.nextBoolean());
    }

    /** A fourth peer process is too expensive for the short run, which checks each backup's commit hash without starting a peer on it. */
    @Override
    public boolean isAvailable() {
        return Fault.isLongRun();
    }
}
