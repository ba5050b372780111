package dev.grapevine.ledger.commit;

import dev.grapevine.base.files.DurableFile;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.rocks.LedgerFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Stores from which height on a ledger has applied which release's rules, so that a block gets the same codes whenever it is validated again.
 * The file lies beside the database, so it outlasts a rollback and a repair. Each line has a height and the name of the rules. Any thread may read it, and one at a time may change it.
 */
public final class RuleHistory {
    private static final String UNNAMED = "UNNAMED";

    private final DurableFile file;

    /** Blocks below the first height are from before the file. Only the last entry is empty, and means that no release is named. */
    private volatile NavigableMap<Long, Optional<FabricRules>> spans = new TreeMap<>();

    private RuleHistory(Path database) {
        this.file = new DurableFile(LedgerFile.RULES.beside(database));
    }

    /** Reads the history of the ledger that has this database. */
    public static RuleHistory of(Path database) throws IOException {
        RuleHistory history = new RuleHistory(database);
        Optional<byte[]> content = history.file.read();
        if (content.isPresent()) {
            for (String line :
                    new String(content.get(), StandardCharsets.UTF_8).strip().split("\\R", -1)) {
                history.add(line.strip());
            }
        }
        return history;
    }

    /** Reads the history of a ledger that is about to validate new blocks, and has the named rules apply to those. */
    public static RuleHistory resume(BlockStore store, Optional<FabricRules> named) throws IOException {
        RuleHistory history = of(store.directory());
        Map.Entry<Long, Optional<FabricRules>> last = history.spans.lastEntry();
        if (last == null || !last.getValue().equals(named)) {
            // A rollback has removed blocks that had their rules. Without a release, they may have been waiting for
            // one.
            long former = last == null || last.getValue().isPresent() ? store.preResetHeight() : 0;
            history.apply(named, Math.max(Math.max(store.judgedHeight(), former), last == null ? 0 : last.getKey()));
        }
        return history;
    }

    private void add(String line) throws IOException {
        int space = line.indexOf(' ');
        try {
            String name = line.substring(space + 1);
            spans.put(
                    Long.parseUnsignedLong(line.substring(0, Math.max(0, space))),
                    name.equals(UNNAMED) ? Optional.empty() : Optional.of(FabricRules.valueOf(name)));
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    file + " is damaged, or a newer version has written it. Each line must have a height and the rules"
                            + " that apply from there, such as '0 " + FabricRules.NEWEST.name()
                            + "'; copy the file from a backup",
                    e);
        }
    }

    /** Returns the rules of a block; empty if no release is named for it. */
    public Optional<FabricRules> at(long block) {
        Map.Entry<Long, Optional<FabricRules>> span = spans.floorEntry(block);
        return span == null ? Optional.of(FabricRules.ORIGINAL) : span.getValue();
    }

    /** Takes the rules of the blocks from a height on from the ledger that this one is about to replace. */
    public void continueWith(RuleHistory replaced, long height) throws IOException {
        Long first = replaced.spans.floorKey(height);
        for (var span : replaced.spans.tailMap(first == null ? height : first).entrySet()) {
            apply(span.getValue(), Math.max(height, span.getKey()));
        }
    }

    /** Durably replaces the rules of all blocks from a height on. */
    void apply(Optional<FabricRules> named, long height) throws IOException {
        NavigableMap<Long, Optional<FabricRules>> next = new TreeMap<>();
        // Blocks without a named release were validated under the original rules, and were not disputed.
        spans.headMap(height)
                .forEach((from, rules) -> next.put(from, rules.or(() -> Optional.of(FabricRules.ORIGINAL))));
        next.put(height, named);
        file.replace(next.entrySet().stream()
                .map(span ->
                        span.getKey() + " " + span.getValue().map(Enum::name).orElse(UNNAMED) + "\n")
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8));
        spans = next;
    }
}
