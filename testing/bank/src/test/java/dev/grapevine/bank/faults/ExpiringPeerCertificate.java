package dev.grapevine.bank.faults;

import dev.grapevine.bank.network.Peer;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.node.Await;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.random.RandomGenerator;

/**
 * Gives the peer an enrolment certificate that expires within seconds, and renews it only after it has expired. A peer restarts within its process
 * for each new certificate. It rightly exits if the certificate expires during that restart, and is then started again.
 */
public final class ExpiringPeerCertificate implements Fault {
    @Override
    public void inject(Peer peer, RandomGenerator random) throws IOException {
        synchronized (peer) {
            peer.mayExit(true);
            try {
                Instant expiry = Instant.now().plusSeconds(4);
                replace(peer, expiry);
                peer.operations("PUT", "/certificates").requireSuccess();
                Await.until("the certificate has expired", () -> Instant.now().isAfter(expiry));
            } finally {
                replace(peer, peer.organisation().distantExpiry());
                Await.success("renewing the certificate of " + peer, () -> requireRenewed(peer));
                peer.mayExit(false);
                peer.awaitStarted();
            }
        }
    }

    private static void replace(Peer peer, Instant expiry) throws IOException {
        peer.replaceCertificate(peer.organisation().issue(peer.id().name(), NodeRole.PEER, expiry));
    }

    private static void requireRenewed(Peer peer) throws IOException {
        if (!peer.isRunning()) {
            peer.restart(Duration.ZERO);
        }
        Peer.Reply reply = peer.operations("PUT", "/certificates");
        if (reply.status() != 200) {
            throw new IOException("the peer does not use the new certificate yet: " + reply);
        }
    }

    @Override
    public boolean restarts() {
        return true;
    }
}
