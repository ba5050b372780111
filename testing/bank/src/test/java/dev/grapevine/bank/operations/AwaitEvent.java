package dev.grapevine.bank.operations;

import dev.grapevine.bank.checks.Book;
import dev.grapevine.bank.network.Peer;
import java.util.random.RandomGenerator;
import org.hyperledger.fabric.client.GatewayException;

/** Commits a transfer and waits until the peer's listeners have received it. After that, they must have received all earlier events too. */
public final class AwaitEvent implements Operation {
    @Override
    public void run(Peer peer, RandomGenerator random) throws GatewayException {
        peer.listeners().awaitEventsOf(peer.client().commit(Transfer.random(Book.PUBLIC, random)));
    }
}
