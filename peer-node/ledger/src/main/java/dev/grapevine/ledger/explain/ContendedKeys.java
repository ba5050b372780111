package dev.grapevine.ledger.explain;

import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.reason.Reason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Counts conflicts by key in a table of fixed size. A first pass selects the frequent keys with the algorithm of Misra and Gries, and a
 * second pass counts them exactly. A key can be missed only if it has less than one in {@value #TABLE} of the conflicts.
 */
public final class ContendedKeys {
    /** The most keys of one chaincode that a result may have. */
    public static final int MAX_KEYS = 100;

    /** No further block is read after this many invalid transactions. */
    private static final int ROWS = 100_000;

    private static final int TABLE = 1024;

    private final Map<Reason.Key, Count> table = new HashMap<>();
    private long conflicts;

    private static final class Count {
        private long conflicts;
        private long lastBlock;
    }

    private ContendedKeys() {}

    /** Counts the newest conflicts from a block on, and returns at most {@code limit} keys of each chaincode. */
    public static Contention of(Chain chain, long fromBlock, int limit) {
        return of(chain, fromBlock, limit, ROWS);
    }

    static Contention of(Chain chain, long fromBlock, int limit, int rows) {
        if (fromBlock < 0 || limit < 1 || limit > MAX_KEYS) {
            throw new IllegalArgumentException(
                    "the first block must not be negative, and the number of keys must be between 1 and " + MAX_KEYS);
        }
        ContendedKeys keys = new ContendedKeys();
        long end = chain.height();
        long from = Math.min(end, Math.max(fromBlock, chain.first()));
        long first = chain.reasons().visitNewest(from, end, rows, (reason, block) -> keys.select(reason.contended()));
        keys.table.replaceAll((key, estimate) -> new Count());
        chain.reasons()
                .visitNewest(first, end, Integer.MAX_VALUE, (reason, block) -> keys.count(reason.contended(), block));
        return new Contention(first, keys.conflicts, keys.top(limit));
    }

    private void select(Reason.@Nullable Key key) {
        if (key == null) {
            return;
        }
        if (table.size() < TABLE || table.containsKey(key)) {
            table.computeIfAbsent(key, first -> new Count()).conflicts++;
        } else {
            table.values().forEach(count -> count.conflicts--);
            table.values().removeIf(count -> count.conflicts == 0);
        }
    }

    private void count(Reason.@Nullable Key key, long block) {
        if (key == null) {
            return;
        }
        conflicts++;
        Count count = table.get(key);
        if (count != null) {
            count.conflicts++;
            count.lastBlock = Math.max(count.lastBlock, block);
        }
    }

    private List<Contention.Key> top(int limit) {
        Map<String, List<Contention.Key>> byChaincode = new TreeMap<>();
        new TreeMap<>(table)
                .forEach((key, count) -> byChaincode
                        .computeIfAbsent(key.chaincode(), first -> new ArrayList<>())
                        .add(new Contention.Key(
                                key.chaincode(), key.collection(), key.key(), count.conflicts, count.lastBlock)));
        return byChaincode.values().stream()
                .flatMap(keys -> keys.stream()
                        .filter(key -> key.conflicts() > 0)
                        .sorted(Comparator.comparingLong(Contention.Key::conflicts)
                                .reversed())
                        .limit(limit))
                .toList();
    }
}
