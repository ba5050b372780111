package dev.grapevine.bank.checks;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Every acknowledged commit is in the block that the acknowledgement named, with the same code, and no transaction is applied twice. */
public final class CommitsAreKept implements Check {
    /** A commit status that a peer has returned. */
    public record Acknowledged(PeerId peer, long block, Chain.Entry entry) {}

    @Override
    public Stream<String> violations(Journal journal, Chain chain) {
        Set<String> seen = new HashSet<>();
        return Stream.concat(
                journal.all(Acknowledged.class).stream()
                        .filter(status -> status.block() < chain.height())
                        .filter(status -> !chain.block(status.block()).entries().contains(status.entry()))
                        .map(status -> "%s has acknowledged %s, which is not in block %d"
                                .formatted(status.peer(), status.entry(), status.block())),
                chain.applied().stream()
                        .filter(transaction -> !seen.add(transaction.intent().transactionId()))
                        .map(transaction -> "transaction %s is valid a second time in block %d"
                                .formatted(transaction.intent().transactionId(), transaction.block())));
    }
}
