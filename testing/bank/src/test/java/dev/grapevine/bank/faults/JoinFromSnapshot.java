package dev.grapevine.bank.faults;

import dev.grapevine.bank.network.Directories;
import dev.grapevine.bank.network.Organisation;
import dev.grapevine.bank.network.Peer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.random.RandomGenerator;

/** Adds a peer of either organisation, which joins the channel from a snapshot of the given peer. */
public final class JoinFromSnapshot implements Fault {
    @Override
    public void inject(Peer peer, RandomGenerator random) throws IOException {
        List<Organisation> organisations = peer.network().organisations();
        Path snapshot = peer.snapshots().take(random);
        peer.network().addPeer(organisations.get(random.nextInt(organisations.size())), random.nextBoolean(), snapshot);
        Directories.delete(snapshot);
    }
}
