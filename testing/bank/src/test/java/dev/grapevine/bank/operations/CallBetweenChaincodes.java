package dev.grapevine.bank.operations;

import dev.grapevine.bank.checks.Book;
import dev.grapevine.bank.contract.Gate;
import dev.grapevine.bank.network.Call;
import dev.grapevine.bank.network.Peer;
import java.util.random.RandomGenerator;
import org.hyperledger.fabric.client.GatewayException;

/** Has the teller chaincode call the bank chaincode, for a transfer and for a range sum. */
public final class CallBetweenChaincodes implements Operation {
    @Override
    public void run(Peer peer, RandomGenerator random) throws GatewayException {
        Book book = random.nextBoolean() ? Book.PUBLIC : Book.PRIVATE;
        peer.client().commit(Transfer.random(book, random).throughTeller());
        RangeSum.start(peer, book, Call.balances(book, Gate.NONE).throughTeller())
                .join();
    }
}
