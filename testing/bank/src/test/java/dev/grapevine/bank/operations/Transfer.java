package dev.grapevine.bank.operations;

import dev.grapevine.bank.checks.Book;
import dev.grapevine.bank.network.Call;
import dev.grapevine.bank.network.Organisation;
import dev.grapevine.bank.network.Peer;
import java.util.random.RandomGenerator;
import org.hyperledger.fabric.client.GatewayException;

/** Moves money between two accounts of a book. Some transfers are endorsed by both organisations, whose results have to match. */
public record Transfer(Book book) implements Operation {
    /** The first few accounts get half of all transfers, which causes MVCC conflicts and long histories. */
    static final int BUSY_ACCOUNTS = 8;

    /** A transfer between two different accounts. */
    static Call random(Book book, RandomGenerator random) {
        int from = random.nextInt(random.nextBoolean() ? BUSY_ACCOUNTS : Book.ACCOUNTS);
        int to = (from + random.nextInt(1, Book.ACCOUNTS)) % Book.ACCOUNTS;
        return Call.transfer(book, from, to, random.nextInt(1, 100));
    }

    @Override
    public void run(Peer peer, RandomGenerator random) throws GatewayException {
        String[] endorsers = random.nextInt(4) > 0
                ? new String[0]
                : peer.network().organisations().stream()
                        .map(Organisation::mspId)
                        .toArray(String[]::new);
        peer.client().commit(peer.client().endorse(random(book, random), endorsers));
    }

    @Override
    public String name() {
        return "Transfer." + book;
    }
}
