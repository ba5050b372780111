package dev.grapevine.bank.checks;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The history of a public account lists the valid transactions that changed it, as of a height that the peer had during the call. */
public final class HistoryFollowsFromChain implements Check {
    /** A query reads at most this many changes. */
    public static final int LIMIT = 20;

    /** The newest changes of an account, the newest first. The heights are as in {@link Balances}. */
    public record History(PeerId peer, int account, List<String> transactionIds, long minHeight, long maxHeight) {}

    @Override
    public Stream<String> violations(Journal journal, Chain chain) {
        Map<Integer, List<Chain.Applied>> newestFirst = new HashMap<>();
        for (int index = chain.applied().size() - 1; index >= 0; index--) {
            Chain.Applied transaction = chain.applied().get(index);
            transaction.intent().postings().stream()
                    .filter(posting -> posting.book() == Book.PUBLIC)
                    .forEach(posting -> newestFirst
                            .computeIfAbsent(posting.account(), account -> new ArrayList<>())
                            .add(transaction));
        }
        return journal.all(History.class).stream()
                .filter(read -> read.maxHeight() <= chain.height())
                .filter(read -> !isExplained(read, newestFirst.getOrDefault(read.account(), List.of())))
                .map(read -> "the chain does not explain " + read);
    }

    private static boolean isExplained(History read, List<Chain.Applied> changes) {
        return LongStream.rangeClosed(read.minHeight(), read.maxHeight())
                .anyMatch(height -> changes.stream()
                        .filter(change -> change.block() < height
                                && change.block() >= read.peer().historyFrom())
                        .limit(LIMIT)
                        .map(change -> change.intent().transactionId())
                        .toList()
                        .equals(read.transactionIds()));
    }
}
