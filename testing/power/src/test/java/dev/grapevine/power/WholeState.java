package dev.grapevine.power;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Every row of every table of a peer's ledgers, its channels and snapshot requests, and the files of its snapshots and chaincode packages. */
final class WholeState {
    private static final List<Condition> LASTING = List.of(
            Condition.DAMAGED,
            Condition.UNWRITABLE,
            Condition.FORKED,
            Condition.VALIDATION_STOPPED,
            Condition.ROLLED_BACK,
            Condition.RESTORED,
            Condition.LACKS_HISTORY,
            Condition.LACKS_FIRST_BLOCKS);

    private final SortedMap<String, Object> facts = new TreeMap<>();

    private WholeState() {}

    /** Stops the peer, and reads its state. */
    static WholeState of(Host host) throws IOException {
        WholeState state = new WholeState();
        for (ChannelId channel : host.peer().channels()) {
            RocksLedger ledger = host.ledger(channel);
            state.facts.put("height of the open channel " + channel, ledger.height());
            state.facts.put(
                    "snapshot requests of " + channel, ledger.snapshots().pending());
            for (Condition condition : LASTING) {
                state.facts.put(
                        "condition " + condition + " of " + channel,
                        ledger.conditions().has(condition));
            }
        }
        host.close();
        for (Path directory : FileLookup.entries(LedgerFile.rootIn(host.data()))) {
            String name = directory.getFileName().toString();
            if (ChannelId.isLegal(name)) {
                state.addRows(new ChannelId(name), LedgerFile.DATABASE.in(directory));
            }
        }
        for (String directory : List.of("snapshots/completed", "lifecycle/chaincodes")) {
            state.addFiles(host.data().resolve(directory));
        }
        return state;
    }

    private void addRows(ChannelId channel, Path database) {
        try (BlockStore store = BlockStore.open(channel, database)) {
            for (Table table : Table.values()) {
                store.run(open -> TableRows.each(
                        open,
                        table,
                        new byte[0],
                        (key, value) -> addRow(channel, table, ByteString.copyFrom(key), ByteString.copyFrom(value))));
            }
        }
    }

    private void addRow(ChannelId channel, Table table, ByteString key, ByteString value) {
        TimelessRows.valueOf(table, key, value)
                .ifPresent(timeless ->
                        facts.put("row " + channel + "/" + table + "/" + TextFormat.escapeBytes(key), timeless));
    }

    private void addFiles(Path directory) throws IOException {
        for (Path file : Tree.entries(directory).keySet()) {
            if (FileLookup.isRegularFile(file)) {
                facts.put("file " + directory.getParent().relativize(file), Tree.content(file));
            }
        }
    }

    int size() {
        return facts.size();
    }

    List<String> differencesFrom(WholeState expected) {
        SortedSet<String> names = new TreeSet<>(facts.keySet());
        names.addAll(expected.facts.keySet());
        return names.stream()
                .filter(name -> !Objects.equals(facts.get(name), expected.facts.get(name)))
                .map(name -> name + " is " + describe(name) + " instead of " + expected.describe(name))
                .toList();
    }

    private String describe(String name) {
        Object fact = facts.getOrDefault(name, "absent");
        return fact instanceof ByteString bytes
                ? bytes.size() + " bytes '" + TextFormat.escapeBytes(bytes.substring(0, Math.min(16, bytes.size())))
                        + "'"
                : fact.toString();
    }
}
