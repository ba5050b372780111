package dev.grapevine.bank.operations;

import dev.grapevine.bank.checks.Book;
import dev.grapevine.bank.network.Peer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.random.RandomGenerator;
import org.hyperledger.fabric.client.GatewayException;
import org.hyperledger.fabric.client.Transaction;

/**
 * Submits a transfer, and an earlier one a second time. All peers have to give the duplicate the same validation code, including those that know
 * its transaction ID only from a snapshot.
 */
public final class Resubmit implements Operation {
    private final List<Transaction> submitted = new CopyOnWriteArrayList<>();

    @Override
    public void run(Peer peer, RandomGenerator random) throws GatewayException {
        Transaction transfer = peer.client().endorse(Transfer.random(Book.PUBLIC, random));
        peer.client().submit(transfer);
        submitted.add(transfer);
        peer.client().submit(submitted.get(random.nextInt(submitted.size())));
    }
}
