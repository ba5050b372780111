package dev.grapevine.bank.operations;

import dev.grapevine.bank.checks.Book;
import dev.grapevine.bank.contract.BankContract;
import dev.grapevine.bank.network.Call;
import dev.grapevine.bank.network.Network;
import dev.grapevine.bank.network.Peer;
import java.util.random.RandomGenerator;
import org.hyperledger.fabric.client.GatewayException;

/** As {@link RangeSum}, with a rich query over an index of the balances. The transfer moves two entries of that index halfway through. */
public record RichQuerySum(Book book) implements Operation {
    @Override
    public void run(Peer peer, RandomGenerator random) throws GatewayException {
        RangeSum.duringTransfer(
                peer, book, random, gate -> Call.of(BankContract.BANK, "statements", book.name(), gate));
    }

    @Override
    public boolean isAvailable(Network network) {
        return network.usesCouchDb();
    }

    @Override
    public String name() {
        return "RichQuerySum." + book;
    }
}
