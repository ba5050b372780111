package dev.grapevine.bank.checks;

import java.util.Arrays;
import java.util.stream.Stream;

/**
 * The balances that a call has read are exactly those after one block, and that block was the peer's newest at some moment during the call.
 * This finds lost, repeated and stale transfers, all of which leave the sum intact.
 */
public final class BalancesFollowFromChain implements Check {
    @Override
    public Stream<String> violations(Journal journal, Chain chain) {
        return Stream.of(Book.values()).flatMap(book -> {
            long[] byHeight = fingerprints(chain, book);
            return journal.all(Balances.class).stream()
                    .filter(read -> read.book() == book && read.maxHeight() <= chain.height())
                    .filter(read -> Arrays.stream(byHeight, (int) read.minHeight(), (int) read.maxHeight() + 1)
                            .noneMatch(expected -> expected == read.fingerprint()))
                    .map(read -> "%s has returned %s balances that the chain has at no height from %d to %d, through %s"
                            .formatted(read.peer(), book, read.minHeight(), read.maxHeight(), read.through()));
        });
    }

    private static long[] fingerprints(Chain chain, Book book) {
        long[] byHeight = new long[(int) chain.height() + 1];
        for (Chain.Applied transaction : chain.applied()) {
            for (Posting posting : transaction.intent().postings()) {
                if (posting.book() == book) {
                    byHeight[(int) transaction.block() + 1] += Balances.weight(posting.account()) * posting.amount();
                }
            }
        }
        Arrays.parallelPrefix(byHeight, Long::sum);
        return byHeight;
    }
}
