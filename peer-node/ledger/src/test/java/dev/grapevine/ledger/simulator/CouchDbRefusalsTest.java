package dev.grapevine.ledger.simulator;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.EventLoop;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.RecordedChain;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.proto.Meters;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With CouchDB, a simulation refuses the keys and values that a Go peer refuses. */
class CouchDbRefusalsTest {
    private static final ByteString SHOP = copyFromUtf8("shop");
    private static final Space PRICES = new Space(SHOP, copyFromUtf8("prices"));
    private static final ByteString KEY = copyFromUtf8("key");
    private static final ByteString VALUE = copyFromUtf8("value");
    private static final KVMetadataEntry POLICY = KVMetadataEntry.getDefaultInstance();

    @TempDir
    Path root;

    private void simulate(StateDatabase database, Consumer<Simulator> transaction) throws Exception {
        try (EventLoop loop = new EventLoop("loop", Runnable::run, Throwable::printStackTrace);
                LedgerDirectory directory = LedgerDirectory.open(root, Meters.NONE)) {
            directory.create(
                    RecordedChain.CHANNEL, RecordedChain.blocks().get(0).toByteString());
            ValidationSettings settings = new ValidationSettings(database, SignatureProvider.fastest(), Runnable::run);
            try (RocksLedger ledger = directory.open(RecordedChain.CHANNEL, loop, settings)) {
                CompletableFuture<Boolean> validated = new CompletableFuture<>();
                ledger.onValidated(block -> validated.complete(true));
                if (ledger.validatedHeight() == 0) {
                    validated.get(1, TimeUnit.MINUTES);
                }
                try (Simulator simulator = new Simulator(ledger.moment(), "tx")) {
                    transaction.accept(simulator);
                }
            }
        }
    }

    private static List<Runnable> usesOfKey(Simulator simulator, String name) {
        ByteString key = copyFromUtf8(name);
        return List.of(
                () -> simulator.get(SHOP, key),
                () -> simulator.read(SHOP, key),
                () -> simulator.put(SHOP, key, VALUE),
                () -> simulator.put(SHOP, key, ByteString.EMPTY),
                () -> simulator.putMetadata(SHOP, key, POLICY),
                () -> simulator.getPrivate(PRICES, key),
                () -> simulator.putPrivate(PRICES, key, VALUE),
                () -> simulator.purge(PRICES, key),
                () -> simulator.putPrivateMetadata(PRICES, key, POLICY));
    }

    private static List<Runnable> writesOfValue(Simulator simulator, String value) {
        return List.of(
                () -> simulator.put(SHOP, KEY, copyFromUtf8(value)),
                () -> simulator.putPrivate(PRICES, KEY, copyFromUtf8(value)));
    }

    private static void assertRefused(List<Runnable> requests, String text) {
        requests.forEach(request -> assertThatThrownBy(request::run)
                .isInstanceOf(EndorsementException.class)
                .hasMessage(text));
    }

    @Test
    void reservedKeysAndFieldsAreRefusedWithFabricsTextsAndLeaveNoRecord() throws Exception {
        simulate(StateDatabase.COUCHDB, simulator -> {
            assertRefused(usesOfKey(simulator, "_x"), "invalid key [_x], cannot begin with \"_\"");
            assertRefused(usesOfKey(simulator, ""), "invalid key. Empty string is not supported as a key by couchdb");
            assertRefused(
                    writesOfValue(simulator, "{\"a\":1,\"\\u005frev\":1}"),
                    "field [_rev] is not valid for the CouchDB state database");
            assertRefused(
                    writesOfValue(simulator, "{\"~version\":1}"),
                    "field [~version] is not valid for the CouchDB state database");
            assertThat(simulator.results().isEmpty()).isTrue();

            assertThat(simulator.readHash(PRICES, copyFromUtf8("_x"))).isNull();
            assertThat(simulator.history(SHOP, copyFromUtf8("_x"))).isExhausted();
            writesOfValue(simulator, "{\"inner\":{\"_id\":1}}").forEach(Runnable::run);
            writesOfValue(simulator, "{\"_id\":1").forEach(Runnable::run);
            assertThat(simulator.privateResults().getNsPvtRwsetCount()).isOne();
        });
    }

    @Test
    void levelDbTakesThemAll() throws Exception {
        simulate(StateDatabase.LEVELDB, simulator -> {
            usesOfKey(simulator, "_x").forEach(Runnable::run);
            writesOfValue(simulator, "{\"_id\":1}").forEach(Runnable::run);
            assertThat(simulator.privateResults().getNsPvtRwsetCount()).isOne();
        });
    }
}
