package dev.grapevine.ledger.commit;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static dev.grapevine.ledger.ReleaseChains.CHANNEL;
import static dev.grapevine.ledger.ReleaseChains.named;
import static dev.grapevine.ledger.query.MemoryDocuments.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.EventLoop;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.JudgedChain;
import dev.grapevine.ledger.ReleaseChains;
import dev.grapevine.ledger.blockstore.ChainImport;
import dev.grapevine.ledger.simulator.RangeScan;
import dev.grapevine.ledger.simulator.Simulator;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.proto.Meters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads and snapshots follow the current release, whichever release has validated the blocks. The chain stores a value with U+2028. */
class JsonReleaseTest {
    private static final List<JudgedChain.Case> CASES =
            ReleaseChains.read("couchdb-separator").cases();
    private static final ByteString SHOP = copyFromUtf8("shop");

    @TempDir
    private Path root;

    private final EventLoop loop = new EventLoop("loop", Runnable::run, Throwable::printStackTrace);
    private LedgerDirectory directory;

    @BeforeEach
    void store() throws IOException {
        directory = LedgerDirectory.open(root, Meters.NONE);
        directory.create(CHANNEL, CASES.getFirst().block().toByteString());
        try (ChainImport stored = directory.importInto(CHANNEL)) {
            for (JudgedChain.Case next : CASES.subList(1, CASES.size())) {
                stored.append(next.block());
            }
        }
    }

    @AfterEach
    void close() {
        directory.close();
        loop.close();
    }

    private RocksLedger open(String release) throws IOException {
        RocksLedger ledger = directory.open(
                CHANNEL,
                loop,
                new ValidationSettings(StateDatabase.COUCHDB, SignatureProvider.fastest(), Runnable::run)
                        .with(named(release)));
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        Runnable check = () -> {
            if (ledger.validatedHeight() == CASES.size()) {
                done.complete(true);
            }
        };
        ledger.onValidated(block -> check.run());
        check.run();
        done.orTimeout(1, TimeUnit.MINUTES).join();
        return ledger;
    }

    /** Returns the values of all keys by range and then by key, and the bookmark of a range that ends with U+2028. */
    private List<String> reads(String release) throws IOException {
        try (RocksLedger ledger = open(release);
                Simulator simulator = new Simulator(ledger.moment(), "tx");
                RangeScan range = simulator.scan(SHOP, ByteString.EMPTY, copyFromUtf8("\u2028"))) {
            StringBuilder byRange = new StringBuilder();
            StringBuilder byKey = new StringBuilder();
            while (range.next()) {
                byRange.append(simulator.rangeValue(range.value()).toStringUtf8());
                byKey.append(simulator.get(SHOP, range.key()).toStringUtf8());
            }
            return List.of(
                    byRange.toString(), byKey.toString(), range.bookmark(0).toStringUtf8());
        }
    }

    @Test
    void readsChangeWithTheRelease() throws IOException {
        open("3.1.5").close();

        assertThat(reads("3.1.6")).allMatch(text -> text.contains("\u2028"));
        assertThat(reads("2.5.17")).allMatch(text -> text.contains("\\u2028"));
    }

    @Test
    void aSnapshotIsThatOfTheGoPeer() throws Exception {
        try (RocksLedger ledger = open("3.1.6")) {
            Path snapshot = ledger.snapshots().takeNow().get(1, TimeUnit.MINUTES);

            assertThat(Files.readString(snapshot.resolve("_snapshot_additional_metadata.json")))
                    .contains("\"snapshot_hash\": \"" + CASES.getLast().snapshot() + "\"");
        }
    }

    @Test
    void anEndorserRefusesReservedFieldsInValuesThatItsReleaseTakesForBinaryData() throws IOException {
        Space prices = new Space(SHOP, copyFromUtf8("prices"));
        try (RocksLedger ledger = open("3.1.6");
                Simulator simulator = new Simulator(ledger.moment(), "tx")) {
            for (String value : List.of("{'~version':1,'a':1,'a':2}", "{'a':'\\ud83d','_id':1}", "{'_other':1,")) {
                assertThatThrownBy(() -> simulator.put(SHOP, SHOP, json(value)))
                        .hasMessageEndingWith("is not valid for the CouchDB state database");
                assertThatThrownBy(() -> simulator.putPrivate(prices, SHOP, json(value)))
                        .hasMessageEndingWith("is not valid for the CouchDB state database");
            }
            assertThat(simulator.results().isEmpty()).isTrue();

            simulator.put(SHOP, SHOP, json("{'_id':1}\n{'_id':2}"));
            assertThat(simulator.results().isEmpty()).isFalse();
        }
    }
}
