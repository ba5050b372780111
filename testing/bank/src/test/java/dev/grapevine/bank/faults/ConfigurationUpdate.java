package dev.grapevine.bank.faults;

import dev.grapevine.bank.network.Organisation;
import dev.grapevine.bank.network.Peer;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.msp.NodeRole;
import java.util.random.RandomGenerator;

/** Changes the channel's batch size, and revokes the certificate of a client that is connected to the peer. */
public final class ConfigurationUpdate implements Fault {
    @Override
    public void inject(Peer peer, RandomGenerator random) {
        Organisation first = peer.network().organisations().get(0);
        IssuedCertificate certificate = first.issue("revoked", NodeRole.CLIENT, first.distantExpiry());
        try (Guest guest = new Guest(peer, certificate, random)) {
            guest.awaitAdmission();
            long block = peer.network().orderer().reconfigure(random.nextInt(2, 20), certificate);
            guest.recordLockout("revoked", block + 1);
        }
    }
}
