package dev.grapevine.bank.faults;

import dev.grapevine.bank.network.Peer;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.node.Await;
import java.time.Instant;
import java.util.random.RandomGenerator;

/** Lets the certificate of a client expire while the client is connected to the peer. */
public final class ExpiringClientCertificate implements Fault {
    @Override
    public void inject(Peer peer, RandomGenerator random) {
        Instant expiry = Instant.now().plusSeconds(3);
        IssuedCertificate certificate =
                peer.network().organisations().get(0).issue("expiring", NodeRole.CLIENT, expiry);
        try (Guest guest = new Guest(peer, certificate, random)) {
            guest.awaitAdmission();
            Await.until("the certificate has expired", () -> Instant.now().isAfter(expiry));
            guest.recordLockout("expired", peer.network().orderer().height());
        }
    }
}
