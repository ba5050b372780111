package dev.grapevine.bank.operations;

import dev.grapevine.bank.network.Network;
import dev.grapevine.bank.network.Peer;
import dev.grapevine.cli.client.DiscoveryClient;
import java.util.random.RandomGenerator;

/** Succeeds if the peer's discovery service lists peers of both organisations. */
public final class Discover implements Operation {
    @Override
    public void run(Peer peer, RandomGenerator random) {
        int listed = new DiscoveryClient(peer.client().connection())
                .peers(Network.CHANNEL.name())
                .getPeersByOrgCount();
        if (listed < peer.network().organisations().size()) {
            throw new IllegalStateException("discovery lists peers of only " + listed + " organisations");
        }
    }
}
