package dev.grapevine.bank.operations;

import dev.grapevine.bank.checks.Balances;
import dev.grapevine.bank.checks.Book;
import dev.grapevine.bank.contract.Gate;
import dev.grapevine.bank.network.Call;
import dev.grapevine.bank.network.Peer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.hyperledger.fabric.client.GatewayException;
import org.hyperledger.fabric.client.Transaction;

/** Has a peer endorse the balances of all accounts. Halfway through the range query, a transfer from its first part to its second commits. */
public record RangeSum(Book book) implements Operation {
    /** The query continues after this time even if the transfer has not committed, to stay clear of the chaincode's timeout. */
    private static final Duration LONGEST_HOLD = Peer.EXECUTE_TIMEOUT.dividedBy(3);

    private static final int THIRD = Book.ACCOUNTS / 3;

    @Override
    public void run(Peer peer, RandomGenerator random) throws GatewayException {
        duringTransfer(peer, book, random, gate -> Call.balances(book, gate));
    }

    /** @param query makes the call that returns all balances, and that waits at the named gate */
    static void duringTransfer(Peer peer, Book book, RandomGenerator random, Function<String, Call> query)
            throws GatewayException {
        Transaction transfer = peer.client()
                .endorse(Call.transfer(book, random.nextInt(THIRD), Book.ACCOUNTS - 1 - random.nextInt(THIRD), 1));
        CompletableFuture<Void> sum;
        try (Gate gate = new Gate()) {
            sum = start(peer, book, query.apply(gate.name()));
            gate.awaitArrivalOf(sum);
            gate.releaseAfter(LONGEST_HOLD);
            peer.client().commit(transfer);
        }
        sum.join();
    }

    /** Proposes a call that returns all balances, and records the result. */
    static CompletableFuture<Void> start(Peer peer, Book book, Call call) {
        long minHeight = peer.height();
        return peer.client()
                .propose(call)
                .thenAccept(result -> record(
                        peer,
                        book,
                        call.chaincode(),
                        Stream.of(result.toStringUtf8().split(" ", -1)).filter(word -> !word.isEmpty()),
                        minHeight));
    }

    /** A range query leaves out private values that the peer has not received yet. Such a result counts as a failed call, not as a sum. */
    static void record(Peer peer, Book book, String through, Stream<String> values, long minHeight) {
        long[] balances = values.mapToLong(Long::parseLong).toArray();
        if (book == Book.PRIVATE && balances.length < Book.ACCOUNTS) {
            throw new IllegalStateException("the peer has only " + balances.length + " private balances");
        }
        long maxHeight = peer.network().orderer().height();
        peer.journal().add(Balances.of(peer.id(), book, through, balances, minHeight, maxHeight));
    }

    @Override
    public String name() {
        return "RangeSum." + book;
    }
}
