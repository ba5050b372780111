package dev.grapevine.bank.checks;

import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The result of reading all accounts of a book.
 *
 * @param through the chaincode that has read them
 * @param fingerprint the sum of the balances, each multiplied by the weight of its account
 * @param minHeight a height that the peer had reached before the call
 * @param maxHeight the orderer's height after the call
 */
public record Balances(
        PeerId peer, Book book, String through, long sum, long fingerprint, long minHeight, long maxHeight) {
    private static final long[] WEIGHTS =
            new SplittableRandom(0).longs(Book.ACCOUNTS).toArray();

    /** Condenses the balances, which are in the order of their accounts. */
    public static Balances of(PeerId peer, Book book, String through, long[] balances, long minHeight, long maxHeight) {
        long fingerprint = IntStream.range(0, balances.length)
                .mapToLong(account -> weight(account) * balances[account])
                .sum();
        return new Balances(peer, book, through, LongStream.of(balances).sum(), fingerprint, minHeight, maxHeight);
    }

    static long weight(int account) {
        return WEIGHTS[account % WEIGHTS.length];
    }
}
