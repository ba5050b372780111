package dev.grapevine.bank.faults;

import dev.grapevine.bank.network.Network;
import dev.grapevine.bank.network.Peer;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.crypto.pkcs11.SoftHsm;
import dev.grapevine.node.Await;
import java.io.IOException;
import java.util.random.RandomGenerator;

/** Closes all sessions of the one peer that signs in SoftHSM, whichever peer was chosen. That peer must log in again by itself. */
public final class ClosedHsmSessions implements Fault {
    @Override
    public void inject(Peer chosen, RandomGenerator random) throws IOException, InterruptedException {
        Peer peer = chosen.network().peers().stream()
                .filter(Peer::usesHsm)
                .findFirst()
                .orElseThrow();
        // SoftHSM rewrites its token file at a login, which a full disk or a kill would destroy.
        synchronized (peer) {
            peer.closeHsmSessions();
            Await.success(
                    "a signed response of " + peer, () -> new PeerClient(peer.admin()).info(Network.CHANNEL.name()));
        }
    }

    @Override
    public boolean isAvailable() {
        return SoftHsm.isInstalled();
    }
}
