package dev.grapevine.ledger.repair;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import dev.grapevine.ledger.FileDamage;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateRowSearchTest {
    private static final int ROWS = 5000;
    private static final int VALUE_BYTES = 200;

    /** A false row has a random length. In a large table such rows would fill the heap, and end the search before it has found the real ones. */
    @Test
    void findsAllRowsAndTakesNoBinaryValueForOne(@TempDir Path root) throws IOException {
        Path database = Files.createDirectory(root.resolve("chain"));
        Random random = new Random(1);
        try (BlockStore store = BlockStore.open(HandmadeChannel.NAME, database)) {
            store.write((open, batch) -> {
                for (int block = 0; block < ROWS; block++) {
                    byte[] value = new byte[VALUE_BYTES];
                    random.nextBytes(value);
                    byte[] key = Bytes.concat(
                            Keys.number(block),
                            new byte[Integer.BYTES],
                            "basic$$hours".getBytes(StandardCharsets.UTF_8));
                    batch.put(open.of(Table.PRIVATE_SETS), key, value);
                }
            });
            store.run(RocksTables::flush);
        }
        List<Integer> lengths = new ArrayList<>();

        PrivateRowSearch.in(
                FileDamage.kindsIn(database).get("private-sets").get(0),
                (table, key, value, searched) -> lengths.add(value.length));

        assertThat(lengths).filteredOn(length -> length == VALUE_BYTES).hasSize(ROWS);
        assertThat(lengths).filteredOn(length -> length > VALUE_BYTES).isEmpty();
    }
}
