package dev.grapevine.bank.checks;

import java.util.stream.Stream;

/** Every sum over all accounts of a book is the total that the book was opened with. */
public final class SumsAreInvariant implements Check {
    @Override
    public Stream<String> violations(Journal journal, Chain chain) {
        return journal.all(Balances.class).stream()
                .filter(read -> read.sum() != Book.TOTAL)
                .map(read -> "%s has returned %s balances that sum to %d instead of %d, through %s"
                        .formatted(read.peer(), read.book(), read.sum(), Book.TOTAL, read.through()));
    }
}
