package dev.grapevine.cli.ledger;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.ledger.ChainSnapshot;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.RecordedChain;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.store.StoreView.StateRecord;
import dev.grapevine.proto.Hex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code ledger compare --state} compares two snapshots. */
@Tag("full")
class CompareStateTest {
    private static final List<Block> BLOCKS = RecordedChain.blocks().subList(0, 2);
    private static final Height VERSION = new Height(1, 0);

    @TempDir
    private Path root;

    private static StateRecord row(String space, ByteString key, String value, String metadata, Height version) {
        return new StateRecord(
                copyFromUtf8(space), key, new StateEntry(copyFromUtf8(value), copyFromUtf8(metadata), version));
    }

    private static StateRecord open(String key, String value) {
        return row("shop", copyFromUtf8(key), value, "", VERSION);
    }

    private static ByteString hash(int number) {
        return Sha256.of(copyFromUtf8("key " + number));
    }

    /** The hashed keys are enough for their order in CouchDB to differ from that of their bytes. */
    private Path snapshot(String peer, StateDatabase database, int firstHash, StateRecord... rows) throws IOException {
        ChainSnapshot snapshot = new ChainSnapshot(BLOCKS);
        snapshot.entries().clear();
        snapshot.entries().addAll(List.of(rows));
        IntStream.range(firstHash, firstHash + 200)
                .forEach(number ->
                        snapshot.entries().add(row("shop$$hc" + number % 2, hash(number), "hash", "", VERSION)));
        return snapshot.writeIn(root.resolve(peer), database);
    }

    private static CommandRun compare(Path one, Path other) {
        return CommandRun.of(
                "ledger", "compare", "-c", "ledgerlab", "--json", "--state", one.toString(), other.toString());
    }

    @ParameterizedTest
    @CsvSource({"LEVELDB,LEVELDB", "LEVELDB,COUCHDB", "COUCHDB,LEVELDB", "COUCHDB,COUCHDB"})
    void namesExactlyTheKeysThatDifferWhateverTheStateDatabases(StateDatabase first, StateDatabase second)
            throws IOException {
        StateRecord json = open("json", "{ \"b\": 1.0, \"a\": 2 }");
        StateRecord[] rows = {
            json, open("metadata", "v"), open("value", "{\"a\":1}"), open("version", "v"), open("z", "v")
        };
        Path one = snapshot("one", first, 0, rows);
        Path planted = snapshot(
                "planted",
                second,
                1,
                open("a", "v"),
                json,
                row("shop", copyFromUtf8("metadata"), "v", "policy", VERSION),
                open("value", "{\"a\":2}"),
                row("shop", copyFromUtf8("version"), "v", "", new Height(1, 1)));

        CommandRun equal = compare(one, snapshot("equal", second, 0, rows));
        CommandRun different = compare(one, planted);

        assertThat(equal.exitCode()).as(equal.out() + equal.err()).isZero();
        assertThat(equal.json().path("keys").asLong()).isEqualTo(205);
        assertThat(different.exitCode()).isEqualTo(1);
        assertThat(different.json().path("different_keys").asLong()).isEqualTo(7);
        assertThat(different.json().path("differences"))
                .map(JsonNode::asText)
                .anyMatch(text -> text.contains("\"a\" of chaincode shop is only in " + planted))
                .anyMatch(text -> text.contains("\"metadata\" of chaincode shop has different metadata"))
                .anyMatch(text -> text.contains("\"value\" of chaincode shop has different values"))
                .anyMatch(text -> text.contains("\"version\" of chaincode shop has version")
                        && text.contains("1:1 in " + planted))
                .anyMatch(text -> text.contains("\"z\" of chaincode shop is only in " + one))
                .anyMatch(text ->
                        text.contains(Hex.of(hash(0)) + " in collection c0 of chaincode shop is only in " + one))
                .anyMatch(text ->
                        text.contains(Hex.of(hash(200)) + " in collection c0 of chaincode shop is only in " + planted));
    }

    @Test
    void peersWithLevelDbMustHaveTheSameBytesAndOnlyTheFirstKeysAreNamed() throws IOException {
        CommandRun run = compare(
                snapshot("one", StateDatabase.LEVELDB, 0, open("json", "{\"a\": 1}")),
                snapshot("other", StateDatabase.LEVELDB, 200, open("json", "{\"a\":1}")));

        assertThat(run.json().path("different_keys").asLong()).isEqualTo(401);
        assertThat(run.json().path("differences")).hasSize(20);
    }

    @Test
    void refusesSnapshotsThatCannotBeCompared() throws IOException {
        Path one = snapshot("one", StateDatabase.LEVELDB, 0);
        Path earlier = new ChainSnapshot(BLOCKS.subList(0, 1)).writeIn(root, StateDatabase.LEVELDB);
        Path otherChain = new ChainSnapshot(List.of(HandmadeChannel.genesisOf(RecordedChain.CHANNEL)))
                .writeIn(root.resolve("other"), StateDatabase.LEVELDB);
        Path damaged = snapshot("damaged", StateDatabase.LEVELDB, 0);
        Files.write(damaged.resolve("private_state_hashes.data"), new byte[1]);

        assertThat(compare(one, earlier).err()).contains("only states after the same block");
        assertThat(compare(earlier, otherChain).err()).contains("different chains");
        assertThat(compare(one, damaged).err()).contains("is damaged");
        assertThat(compare(one, one).err()).contains("the same snapshot twice");
        assertThat(CommandRun.of("ledger", "compare", "-c", "lab", "--state", "--with=other:7051")
                        .err())
                .contains("grapevine snapshot request");
    }
}
