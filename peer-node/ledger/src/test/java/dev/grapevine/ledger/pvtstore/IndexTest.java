package dev.grapevine.ledger.pvtstore;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static dev.grapevine.ledger.pvtstore.IndexedChannel.OURS;
import static dev.grapevine.ledger.pvtstore.IndexedChannel.PUBLIC;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.basic;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.set;
import static dev.grapevine.ledger.query.MemoryDocuments.json;
import static dev.grapevine.ledger.query.MemoryDocuments.keys;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.document.Document;
import dev.grapevine.ledger.document.JsonLibrary;
import dev.grapevine.ledger.query.Documents;
import dev.grapevine.ledger.query.IndexCatalog;
import dev.grapevine.ledger.query.MemoryDocuments;
import dev.grapevine.ledger.query.Query;
import dev.grapevine.ledger.query.QueryCursor;
import dev.grapevine.ledger.query.QueryExecution;
import dev.grapevine.ledger.query.QueryExecution.Access;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.ledger.simulator.RetryLaterException;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.Space;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Indexes in the database of a channel, of public keys and of a collection. */
class IndexTest {
    private static final String BY_V = "{'index':{'fields':['v']},'ddoc':'d','name':'n'}";
    private static final String SORTED = "{'selector':{},'sort':['v']}";

    @TempDir
    Path folder;

    private IndexedChannel peer;

    @BeforeEach
    void open() {
        peer = new IndexedChannel(folder);
    }

    @AfterEach
    void close() {
        peer.close();
    }

    private static String value(Object v) {
        return "{\"v\":" + v + "}";
    }

    private QueryExecution execute(Space space, String query) {
        return peer.read(space, documents -> {
            try (QueryCursor cursor =
                    new QueryCursor(Query.parse(json(query), "", documents.library()), documents, 1_000, 0)) {
                while (cursor.next()) {
                    assertThat(cursor.value().isEmpty()).isFalse();
                }
                return cursor.execution();
            }
        });
    }

    @Test
    void aQueryDoesNotWaitForABuildAndTheBuildResumesAfterARestart() {
        ChaincodeChanges many = basic();
        IntStream.range(0, 2_500).forEach(number -> many.write("k" + number, value(number % 500)));
        peer.channel.commit(peer.channel.propose(many));
        peer.declare(BY_V);
        peer.buildFor(5);
        assertThat(execute(PUBLIC, "{'selector':{'v':7}}"))
                .extracting(QueryExecution::access, QueryExecution::documentsRead, QueryExecution::results)
                .containsExactly(Access.SORTED_SCAN, 2_500L, 5L);

        close();
        open();
        peer.channel
                .skipping(10)
                .commit(peer.channel.propose(
                        basic().write("k0", value(7)).write("k999", value(7)).delete("k1007")));
        peer.build();

        assertThat(execute(PUBLIC, "{'selector':{'v':7}}"))
                .extracting(QueryExecution::access, QueryExecution::documentsRead, QueryExecution::results)
                .containsExactly(Access.INDEX, 6L, 6L);
        assertThat(execute(PUBLIC, SORTED).documentsRead()).isEqualTo(2_499);
    }

    private void restart(FabricRules rules) {
        close();
        peer = new IndexedChannel(folder, rules);
    }

    private void assertSorted(Access access, String... expected) {
        for (Space space : List.of(PUBLIC, OURS)) {
            assertThat(peer.<List<String>>read(space, documents -> keys(documents, SORTED)))
                    .containsExactly(expected);
            assertThat(execute(space, SORTED))
                    .extracting(QueryExecution::access, QueryExecution::documentsRead)
                    .containsExactly(access, (long) expected.length);
        }
    }

    private void write(int skipped, String key, String value) {
        peer.channel.skipping(skipped).commit(peer.channel.propose(basic().write(key, value)));
        peer.channel.write("ours", set(key, value));
    }

    @Test
    void anIndexIsBuiltAgainForAReleaseWithAnotherJsonLibrary() {
        peer.declare(BY_V);
        peer.build();
        write(0, "plain", value(2));
        write(0, "twice", "{\"v\":1,\"v\":3}");
        assertSorted(Access.INDEX, "plain", "twice");

        // The old index is not dropped before the next restart, so it must stay right for its own release.
        restart(FabricRules.V3_1_6);
        write(10, "twice", "{\"v\":0,\"v\":4}");
        assertSorted(Access.SORTED_SCAN, "twice", "plain");
        restart(FabricRules.V3_1_5);
        assertSorted(Access.INDEX, "plain", "twice");

        restart(FabricRules.V3_1_6);
        peer.build();
        assertSorted(Access.INDEX, "twice", "plain");
        restart(FabricRules.V3_1_6);
        write(20, "twice", "{\"v\":5,\"v\":1}");
        assertSorted(Access.INDEX, "plain", "twice");
    }

    @Test
    void aChaincodeNameThatAClientMakesUpGetsNoMetricOfItsOwn() {
        peer.declare(BY_V);
        execute(PUBLIC, "{'selector':{}}");
        execute(Space.ofPublic("made-up"), "{'selector':{}}");
        execute(Space.ofPublic("invented"), "{'selector':{}}");

        assertThat(Stream.of("basic", "made-up", "_other")
                        .map(chaincode -> peer.channel.meters.value(
                                "ledger_queries", HandmadeChannel.NAME.name(), chaincode, "full_scan")))
                .containsExactly(1.0, 0.0, 2.0);
    }

    @Test
    void aMomentFromBeforeABuildDoesNotReadTheEmptyIndex() {
        peer.channel.commit(peer.channel.propose(basic().write("a", value(2)).write("b", value(1))));
        try (LedgerMoment before = peer.moment()) {
            peer.declare(BY_V);
            peer.build();

            assertThat(keys(before.documents().orElseThrow().in(PUBLIC), SORTED))
                    .containsExactly("b", "a");
        }
    }

    @Test
    void aPageOfPrivateKeysReadsOnlyItsOwnRowsOnceTheFirstRangeHasOrderedThem() {
        peer.channel.write(
                "ours",
                set(IntStream.range(100, 600)
                        .boxed()
                        .flatMap(number -> Stream.of("k" + number, value(1)))
                        .toArray(String[]::new)));
        List<Long> held = new ArrayList<>();
        for (int round = 0; round < 2; round++) {
            try (LedgerMoment moment = peer.moment();
                    KeyCursor keys = moment.scanPrivate(OURS, copyFromUtf8("k200"), ByteString.EMPTY)) {
                assertThat(keys.take(2, Long.MAX_VALUE))
                        .extracting(entry -> entry.key().toStringUtf8())
                        .containsExactly("k200", "k201");
                held.add(keys.heldBytes());
            }
            peer.build();
        }

        assertThat(held.get(1)).isLessThan(held.get(0) / 10);
        assertThat(execute(OURS, "{'selector':{'_id':{'$gte':'k200','$lte':'k209'}}}"))
                .extracting(QueryExecution::access, QueryExecution::documentsRead)
                .containsExactly(Access.KEY_RANGE, 10L);
    }

    @Test
    void aPrivateValueThatArrivesAfterTheMomentTakesItsPlaceInTheIndex() {
        peer.declare(BY_V);
        peer.build();
        peer.channel.write("ours", set("a", value(1), "b", value(2), "c", value(5)));
        KVRWSet late = set("a", value(3), "d", value(9));
        Height place = peer.channel.writeWithout("ours", late);

        try (LedgerMoment moment = peer.moment()) {
            assertThatThrownBy(() -> moment.documents().orElseThrow().in(OURS)).isInstanceOf(RetryLaterException.class);
            assertThatThrownBy(() -> moment.documents().orElseThrow().in(OURS)).hasMessageContaining("could miss keys");
            peer.channel.offer("ours", place, late);

            assertThat(keys(moment.documents().orElseThrow().in(OURS), SORTED)).containsExactly("b", "a", "c", "d");
        }
    }

    @Test
    void aValueThatIsPurgedAfterTheMomentIsNotServed() {
        peer.channel.write("ours", set("kept", value(1), "purged", value(2)));
        peer.declare(BY_V);
        execute(OURS, "{'selector':{}}");
        peer.build();

        try (LedgerMoment moment = peer.moment();
                KeyCursor range = moment.scanPrivate(OURS, ByteString.EMPTY, ByteString.EMPTY)) {
            Documents documents = moment.documents().orElseThrow().in(OURS);
            assertThat(range.next()).isTrue();
            peer.channel.purge("ours", "purged");

            assertThatThrownBy(range::next).hasMessageContaining("was purged");
            assertThatThrownBy(() -> keys(documents, SORTED)).hasMessageContaining("was purged");
            assertThat(keys(documents, "{'selector':{'v':{'$ne':2}}}")).containsExactly("kept");
        }
    }

    @Test
    void aDayAfterAnExpiryNoFileHasTheKeyEvenIfItsIndexWasReplaced() throws IOException {
        Space brief = PrivateDataChannel.space("short");
        for (String definition : List.of(BY_V, BY_V.replace("['v']", "['v','_id']"))) {
            List<IndexCatalog.Index> indexes =
                    List.of(new IndexCatalog.Index("short", MemoryDocuments.index(definition)));
            peer.indexes.catalog().declare("basic", new IndexCatalog.Declaration(1, "basic:00", 0, indexes));
            peer.build();
            peer.channel.write("short", set("marked-key", value(1)));
            peer.channel.chain.run(RocksTables::flush);
        }
        assertThat(execute(brief, SORTED))
                .extracting(QueryExecution::access, QueryExecution::results)
                .containsExactly(Access.INDEX, 1L);

        peer.channel.passUntil(peer.channel.height() + 5);
        assertThat(filesWith(copyFromUtf8("marked-key"))).isNotEmpty();
        close();
        open();
        peer.channel.pass(Duration.ofHours(24));

        assertThat(filesWith(copyFromUtf8("marked-key"))).isEmpty();
    }

    @Test
    void aBuildThatAReopeningInterruptsResumesWithoutAQuery() {
        ChaincodeChanges many = basic();
        IntStream.range(0, 1_500).forEach(number -> many.write("k" + number, value(number)));
        peer.channel.commit(peer.channel.propose(many));
        peer.channel.chain.sync();
        peer.declare(BY_V);
        peer.buildFor(4);

        peer.channel.store.reopen(peer.channel.chain::reopen);
        peer.build();

        assertThat(execute(PUBLIC, SORTED))
                .extracting(QueryExecution::access, QueryExecution::results)
                .containsExactly(Access.INDEX, 1_500L);
    }

    @Test
    void aBuildThatHasFailedIsResumedByTheNextQuery() {
        peer.channel.commit(peer.channel.propose(basic().write("a", value(1))));
        peer.declare(BY_V);
        peer.buildFor(1);

        assertThat(execute(PUBLIC, SORTED).access()).isEqualTo(Access.SORTED_SCAN);
        peer.build();
        assertThat(execute(PUBLIC, SORTED).access()).isEqualTo(Access.INDEX);
    }

    private List<String> filesWith(ByteString bytes) throws IOException {
        peer.channel.chain.sync();
        return DatabaseFiles.read(folder).entrySet().stream()
                .filter(file -> file.getValue().contains(bytes.toString(StandardCharsets.ISO_8859_1)))
                .map(file -> file.getKey().getFileName().toString())
                .toList();
    }

    @Test
    void anHourAfterAPurgeNoFileHasTheKeyOrAnyOfItsIndexedValues() throws IOException {
        List<String> values = List.of(value("\"an early value\""), value("\"the last value\""));
        peer.channel.write("ours", set("marked-key", values.get(0)));
        peer.declare(BY_V);
        execute(OURS, "{'selector':{}}");
        peer.build();
        peer.channel.chain.run(RocksTables::flush);
        peer.channel.write("ours", set("marked-key", values.get(1), "other-key", value(1)));
        peer.channel.chain.run(RocksTables::flush);
        // Keys in an index share their beginnings, so only the middle of an entry is sure to stand in a file in one
        // piece.
        List<ByteString> traces = new ArrayList<>(List.of(copyFromUtf8("marked-key")));
        values.forEach(value -> traces.add(MemoryDocuments.index(BY_V)
                .entry(ByteString.EMPTY, new Document(ByteString.EMPTY, copyFromUtf8(value), JsonLibrary.FIRST))
                .substring(4, 16)));
        for (ByteString trace : traces) {
            assertThat(filesWith(trace)).isNotEmpty();
        }

        peer.channel.purge("ours", "marked-key");
        peer.channel.pass(Duration.ofMinutes(61));

        for (ByteString trace : traces) {
            assertThat(filesWith(trace)).isEmpty();
        }
        assertThat(peer.<List<String>>read(OURS, documents -> keys(documents, SORTED)))
                .containsExactly("other-key");
    }
}
