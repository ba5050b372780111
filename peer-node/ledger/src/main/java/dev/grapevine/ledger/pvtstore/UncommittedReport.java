package dev.grapevine.ledger.pvtstore;

import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.state.KeyOrder;
import dev.grapevine.proto.admin.UncommittedFilter;
import dev.grapevine.proto.admin.UncommittedSender;
import dev.grapevine.proto.admin.UncommittedSets;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Gathers the write sets of the transient store that an administrator's filter selects. */
final class UncommittedReport {
    private static final Comparator<TransientStore.Entry> AGE = Comparator.comparing(TransientStore.Entry::arrival)
            .thenComparing(TransientStore.Entry::row, KeyOrder.BYTES);

    private final UncommittedFilter filter;
    private final Set<String> transactions;
    private final Instant now;
    private final int limit;
    private final NavigableSet<TransientStore.Entry> oldest = new TreeSet<>(AGE);
    private final SortedMap<String, UncommittedSender.Builder> senders = new TreeMap<>();

    UncommittedReport(UncommittedFilter filter, Instant now, int limit) {
        this.filter = filter;
        this.transactions = Set.copyOf(filter.getTransactionIdsList());
        this.now = now;
        this.limit = limit;
    }

    /** Adds a write set if the filter selects it, and returns whether it does. */
    boolean offer(TransientStore.Entry set) {
        String sender = TransientStore.name(set.sender());
        long age = Math.max(0, Duration.between(set.arrival(), now).toSeconds());
        boolean isSelected = Long.compareUnsigned(age, filter.getOlderThanSeconds()) >= 0
                && (transactions.isEmpty() || transactions.contains(transaction(set)))
                && allows(filter.getChaincode(), set.collection().namespace().toStringUtf8())
                && allows(filter.getCollection(), set.collection().collection().toStringUtf8())
                && allows(filter.getSender(), sender);
        if (isSelected) {
            UncommittedSender.Builder total = senders.computeIfAbsent(
                    sender, first -> UncommittedSender.newBuilder().setSender(sender));
            total.setCount(total.getCount() + 1).setBytes(total.getBytes() + set.charge());
            if (oldest.add(set) && oldest.size() > limit) {
                oldest.pollLast();
            }
        }
        return isSelected;
    }

    private static boolean allows(String wanted, String actual) {
        return wanted.isEmpty() || wanted.equals(actual);
    }

    private static String transaction(TransientStore.Entry set) {
        return PrivateRows.transactionOfNote(set.row().toByteArray()).toStringUtf8();
    }

    UncommittedSets build() {
        UncommittedSets.Builder report = UncommittedSets.newBuilder();
        senders.values()
                .forEach(sender -> report.addSenders(sender)
                        .setCount(report.getCount() + sender.getCount())
                        .setBytes(report.getBytes() + sender.getBytes()));
        oldest.forEach(set -> report.addSetsBuilder()
                .setTransactionId(transaction(set))
                .setChaincode(set.collection().namespace().toStringUtf8())
                .setCollection(set.collection().collection().toStringUtf8())
                .setSender(TransientStore.name(set.sender()))
                .setBytes(set.charge())
                .setSince(set.arrival().getEpochSecond()));
        return report.build();
    }
}
