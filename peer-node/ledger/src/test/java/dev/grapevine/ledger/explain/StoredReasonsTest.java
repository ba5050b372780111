package dev.grapevine.ledger.explain;

import static dev.grapevine.ledger.HandmadeChannel.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.blockstore.ReasonRows;
import dev.grapevine.ledger.blockstore.TransactionPosition;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.storage.StoredReason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reasons are stored with their blocks, and go with them. */
class StoredReasonsTest {
    private static final ValidationSettings SETTINGS =
            new ValidationSettings(StateDatabase.LEVELDB, SignatureProvider.fastest(), Runnable::run);

    @TempDir
    private Path root;

    private LedgerDirectory ledgers;
    private BlockStore store;
    private RocksStateStore state;
    private HandmadeChannel channel;

    @BeforeEach
    void open() throws IOException {
        ledgers = LedgerDirectory.open(root, Meters.NONE);
        ledgers.create(NAME, new HandmadeChannel().genesis().toByteString());
        store = BlockStore.open(NAME, ledgers.database(NAME));
        state = new RocksStateStore(store);
        channel = new HandmadeChannel(state, StateDatabase.LEVELDB).with("shop").with("bank");
    }

    @AfterEach
    void close() {
        store.close();
        ledgers.close();
    }

    private Envelope write(String chaincode, String key) {
        return channel.endorsed(chaincode, ChaincodeChanges.of(chaincode).write(key, "1"));
    }

    private Envelope staleRead(String chaincode, String key) {
        return channel.endorsed(chaincode, ChaincodeChanges.of(chaincode).read(key, null));
    }

    private static String id(Envelope transaction) {
        return TransactionParser.id(transaction.toByteString()).toStringUtf8();
    }

    private Explanations explanations() {
        return new Explanations(new Chain(store));
    }

    @Test
    void anExplanationHasTheIdOfTheWinnerAlsoIfThatDeletedTheKey() {
        Envelope deletion = channel.endorsed("shop", ChaincodeChanges.of("shop").delete("a"));
        Envelope loser = channel.endorsed("shop", ChaincodeChanges.of("shop").read("a", new Height(3, 0)));
        channel.commit(write("shop", "a"));
        channel.commit(deletion);
        channel.commit(loser, deletion);

        assertThat(explanations().of(id(loser)))
                .contains(new Explanation(
                        id(loser),
                        new Height(5, 0),
                        TxValidationCode.MVCC_READ_CONFLICT,
                        "The transaction read the key \"a\" of chaincode shop at version 3:0, but transaction 4:0 deleted it 1 block earlier."
                                + " Transaction 4:0 has the ID " + id(deletion) + ".",
                        Optional.of(new Height(4, 0))));
        assertThat(explanations().of(id(deletion)).orElseThrow().reason()).isEqualTo("The transaction is valid.");
        assertThat(explanations().at(new Height(5, 1)).orElseThrow().reason())
                .endsWith("The first one is transaction 4:0.");
        assertThat(explanations().of("unknown")).isEmpty();
        assertThat(List.of(new Height(5, 2), new Height(5, -1), new Height(6, 0), new Height(-1, 0)))
                .allMatch(place -> explanations().at(place).isEmpty());
    }

    @Test
    void pruningRemovesTheReasonsOfItsBlocks() {
        Envelope pruned = staleRead("shop", "a");
        channel.commit(write("shop", "a"), pruned);
        channel.commit(staleRead("shop", "a"));

        store.prune(store.lastBlock(3), Optional.empty(), (open, batch) -> {});

        assertThat(new ReasonRows(store).newest(9, 9)).containsExactly(new TransactionPosition(4, 0));
        assertThatThrownBy(() -> explanations().of(id(pruned))).hasMessageContaining("committed before block 4");
        assertThat(explanations().at(new Height(4, 0)).orElseThrow().reason())
                .endsWith("transaction 3:0 wrote it 1 block earlier.");
    }

    @Test
    void aRebuildKeepsTheReasonsOfTheCodesThatItTakesOver() {
        channel.commit(write("shop", "a"), staleRead("shop", "a"));
        channel.commit(staleRead("shop", "a"));

        state.clear(4);

        assertThat(new ReasonRows(store).newest(9, 9)).containsExactly(new TransactionPosition(3, 1));
        assertThat(explanations().at(new Height(4, 0)).orElseThrow().reason())
                .startsWith("This peer has no record of the reason");
    }

    @Test
    void aRollbackRemovesTheReasonsOfItsBlocks() {
        channel.commit(write("shop", "a"), staleRead("shop", "a"));
        store.close();

        ledgers.truncate(NAME, 3, SETTINGS);

        store = BlockStore.open(NAME, ledgers.database(NAME));
        assertThat(new ReasonRows(store).newest(9, 9)).isEmpty();
    }

    @Test
    void conflictsAreCountedByChaincodeAndKey() {
        channel.commit(write("shop", "a"), write("shop", "b"), write("bank", "a"), staleRead("shop", "a"));
        channel.commit(staleRead("shop", "b"), staleRead("shop", "b"), staleRead("bank", "a"), write("nowhere", "a"));
        Chain chain = new Chain(store);

        assertThat(ContendedKeys.of(chain, 0, 10))
                .isEqualTo(new Contention(
                        0,
                        4,
                        List.of(
                                new Contention.Key("bank", "", "a", 1, 4),
                                new Contention.Key("shop", "", "b", 2, 4),
                                new Contention.Key("shop", "", "a", 1, 3))));
        assertThat(ContendedKeys.of(chain, 0, 1).keys())
                .map(Contention.Key::conflicts)
                .containsExactly(1L, 2L);
        assertThat(ContendedKeys.of(chain, 0, 10, 2)).isEqualTo(ContendedKeys.of(chain, 4, 10));
        assertThat(ContendedKeys.of(chain, 99, 10).conflicts()).isZero();
    }

    @Test
    @Tag("full")
    void aHotKeyIsCountedExactlyAmongMoreKeysThanTheTableHolds() {
        store.write((open, batch) -> {
            for (int index = 0; index < 10_000; index++) {
                StoredReason.Builder row = StoredReason.newBuilder().setCode(TxValidationCode.MVCC_READ_CONFLICT_VALUE);
                row.getContendedBuilder().setChaincode("shop").setKey(index % 100 == 0 ? "hot" : "cold " + index);
                batch.put(
                        open.of(Table.REASONS),
                        ByteBuffer.allocate(12).putLong(1).putInt(index).array(),
                        row.build().toByteArray());
            }
        });

        assertThat(ContendedKeys.of(new Chain(store), 0, 1))
                .isEqualTo(new Contention(0, 10_000, List.of(new Contention.Key("shop", "", "hot", 100, 1))));
    }

    @Test
    void theLogLimitsEachCodeSeparatelyAndSkipsOldBlocks() {
        ValidatedBlock old = channel.commit(write("shop", "a"), staleRead("shop", "a"));
        List<Runnable> lines = new ArrayList<>();
        AtomicLong now = new AtomicLong();
        InvalidTransactionLog log = new InvalidTransactionLog(NAME, new Chain(store), lines::add, now::get);

        log.add(old);
        assertThat(lines).isEmpty();
        log.add(channel.commit(
                Stream.generate(() -> staleRead("shop", "a")).limit(8).toArray(Envelope[]::new)));
        assertThat(lines).hasSize(5);
        log.add(channel.commit(staleRead("shop", "a"), write("nowhere", "a")));
        assertThat(lines).hasSize(6);
        now.set(TimeUnit.SECONDS.toNanos(10));
        log.add(channel.commit(staleRead("shop", "a")));
        assertThat(lines).hasSize(7);
    }
}
