package dev.grapevine.ledger.commit;

import dev.grapevine.base.files.DurableFile;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.ChainKeys;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.ledger.rocks.Table;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Stores from which height on a ledger has applied which release's rules, so that a block gets the same codes whenever it is validated again.
 * Each line has a height and the name of the rules, and the last has a checksum. Nothing else tells this history, so a file beside the
 * database has it, and a row of the database has a copy. Any thread may read it, and one at a time may change it.
 */
public final class RuleHistory {
    private static final String UNNAMED = "UNNAMED";
    private static final Pattern LINE = Pattern.compile("([0-9]{1,18}) (\\w+)\n");

    private final DurableFile file;

    /** Blocks below the first height are from before the file. Only the last entry may be empty, which means that no release is named. */
    private volatile NavigableMap<Long, Optional<FabricRules>> spans = new TreeMap<>();

    private RuleHistory(Path database) {
        this.file = new DurableFile(LedgerFile.RULES.beside(database));
    }

    /** Reads the history of a ledger that is not open. */
    public static RuleHistory of(Path database) throws IOException {
        return of(database, List.of());
    }

    /** Reads the history of an open store, and writes its file again if that is damaged or missing. */
    public static RuleHistory of(BlockStore store) throws IOException {
        return of(
                store.directory(),
                store.get(Table.NOTES, ChainKeys.RULES).stream().toList());
    }

    /**
     * As {@link #of(BlockStore)}, for a damaged database.
     *
     * @param copies the values of the row that were found. If there are several, the newest is not known
     */
    public static RuleHistory of(Path database, List<byte[]> copies) throws IOException {
        RuleHistory history = new RuleHistory(database);
        Optional<byte[]> content = history.file.read();
        if (content.isPresent() ? history.load(content.get()) : copies.isEmpty()) {
            return history;
        }
        if (copies.size() != 1 || !history.load(copies.getFirst())) {
            throw new IOException(
                    history.file + " is damaged or missing, and the database has no usable copy of it; restore"
                            + " the channel from a backup, or copy that file from the newest backup");
        }
        history.file.replace(copies.getFirst());
        return history;
    }

    /** Reads the history of a ledger that is about to validate new blocks, and has the named rules apply to those. */
    public static RuleHistory resume(BlockStore store, Optional<FabricRules> named) throws IOException {
        RuleHistory history = of(store);
        Map.Entry<Long, Optional<FabricRules>> last = history.spans.lastEntry();
        if (last == null || !last.getValue().equals(named)) {
            // The blocks that a rollback has removed had their rules, unless they were waiting for a release.
            long former = last == null || last.getValue().isPresent() ? store.preResetHeight() : 0;
            history.apply(named, Math.max(Math.max(store.judgedHeight(), former), last == null ? 0 : last.getKey()));
        }
        history.copyInto(store);
        return history;
    }

    /** Updates the copy in the database, which is durable before any later block is. */
    void copyInto(BlockStore store) {
        byte[] content = serialise(spans);
        if (store.get(Table.NOTES, ChainKeys.RULES)
                .filter(row -> Arrays.equals(row, content))
                .isEmpty()) {
            store.write((open, batch) -> batch.put(open.of(Table.NOTES), ChainKeys.RULES, content));
        }
    }

    /** Takes the spans of intact content, and returns false for any other. */
    private boolean load(byte[] content) {
        NavigableMap<Long, Optional<FabricRules>> read = new TreeMap<>();
        Matcher line = LINE.matcher(new String(content, StandardCharsets.UTF_8));
        while (line.find()) {
            read.put(
                    Long.parseLong(line.group(1)),
                    Stream.of(FabricRules.values())
                            .filter(rules -> rules.name().equals(line.group(2)))
                            .findFirst());
        }
        boolean isIntact = !read.isEmpty() && Arrays.equals(serialise(read), content);
        if (isIntact) {
            spans = read;
        }
        return isIntact;
    }

    private static byte[] serialise(NavigableMap<Long, Optional<FabricRules>> spans) {
        String lines = spans.entrySet().stream()
                .map(span ->
                        span.getKey() + " " + span.getValue().map(Enum::name).orElse(UNNAMED) + "\n")
                .collect(Collectors.joining());
        CRC32 checksum = new CRC32();
        checksum.update(lines.getBytes(StandardCharsets.UTF_8));
        return (lines + "crc32=" + checksum.getValue() + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the rules of a block; empty if no release is named for it. */
    public Optional<FabricRules> at(long block) {
        Map.Entry<Long, Optional<FabricRules>> span = spans.floorEntry(block);
        return span == null ? Optional.of(FabricRules.ORIGINAL) : span.getValue();
    }

    /** Takes the rules of the blocks from a height on from the ledger that this one is about to replace. */
    public void continueWith(RuleHistory replaced, long height) throws IOException {
        // A restore that is repeated after a power cut replaces its own result.
        if (spans.equals(replaced.spans)) {
            return;
        }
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
        file.replace(serialise(next));
        spans = next;
    }
}
