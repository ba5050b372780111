package dev.grapevine.ledger.pvtstore;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static dev.grapevine.ledger.pvtstore.IndexedChannel.OURS;
import static dev.grapevine.ledger.pvtstore.IndexedChannel.PUBLIC;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.basic;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.set;
import static dev.grapevine.ledger.query.MemoryDocuments.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.chain.KeyModification;
import dev.grapevine.ledger.document.JsonLibrary;
import dev.grapevine.ledger.query.Query;
import dev.grapevine.ledger.query.QueryCursor;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.ledger.simulator.ReadTurns;
import dev.grapevine.ledger.simulator.RetryLaterException;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.Space;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Readers wait for memory before they load a large value, lose nothing by waiting, and do not keep the value. */
class LargeValueReadTest {
    private static final String LARGE = "{\"v\":2,\"t\":\"" + "a".repeat(100_000) + "\"}";
    private static final String SORTED = "{'selector':{},'sort':['v'],'fields':['v']}";
    private static final int LARGEST = (int) Math.min(Runtime.getRuntime().maxMemory() / 8, Integer.MAX_VALUE - 1);
    private static final String END = "end";
    private static final String WAIT = "wait";

    @TempDir
    Path folder;

    private IndexedChannel peer;

    @BeforeEach
    void open() {
        peer = new IndexedChannel(folder);
        peer.channel.commit(peer.channel.propose(
                basic().write("a", "{\"v\":1}").write("b", LARGE).write("c", "{\"v\":3}")));
        peer.declare("{'index':{'fields':['v']}}");
    }

    @AfterEach
    void close() {
        peer.close();
    }

    /** Runs something while another reader holds all the memory. */
    private static <T> T withoutMemory(Supplier<T> action) {
        ReadTurns other = new ReadTurns();
        return other.run(() -> false, () -> {
            other.admit(LARGEST);
            return action.get();
        });
    }

    /** Tries each step without memory first, and lists the results and the waits. */
    private static List<String> steps(LedgerMoment moment, Supplier<String> step) {
        List<String> seen = new ArrayList<>();
        while (!seen.contains(END)) {
            try {
                seen.add(withoutMemory(() -> moment.turns().run(() -> false, step)));
            } catch (RetryLaterException e) {
                assertThat(e.ready()).isDone();
                seen.add(WAIT);
                seen.add(moment.turns().run(() -> false, step));
            }
        }
        return seen;
    }

    private static QueryCursor cursor(LedgerMoment moment, Space space, String query) {
        return new QueryCursor(
                Query.parse(json(query), "", JsonLibrary.FIRST),
                moment.documents().orElseThrow().in(space),
                1_000,
                0);
    }

    private List<String> query(Space space, String query) {
        try (LedgerMoment moment = peer.moment();
                QueryCursor cursor = cursor(moment, space, query)) {
            return steps(moment, () -> cursor.next() ? cursor.key().toStringUtf8() : END);
        }
    }

    private static List<String> range(LedgerMoment moment, KeyCursor keys) {
        try (keys) {
            return steps(moment, () -> keys.next() ? keys.key().toStringUtf8() : END);
        }
    }

    @Test
    void queriesAndRangesWaitAtTheLargeValueOnly() {
        peer.channel.write("ours", set("a", "{\"v\":1}", "b", LARGE, "c", "{\"v\":3}"));
        List<String> expected = List.of("a", WAIT, "b", "c", END);

        // Without the index, the value is read once for the sort and once as a result.
        assertThat(query(PUBLIC, SORTED)).containsExactly(WAIT, "a", WAIT, "b", "c", END);
        assertThat(query(PUBLIC, "{'selector':{}}")).isEqualTo(expected);
        for (int round = 0; round < 2; round++) {
            try (LedgerMoment moment = peer.moment()) {
                assertThat(range(moment, moment.scan(PUBLIC.namespace(), ByteString.EMPTY, ByteString.EMPTY)))
                        .isEqualTo(expected);
                assertThat(range(moment, moment.scanPrivate(OURS, ByteString.EMPTY, ByteString.EMPTY)))
                        .isEqualTo(expected);
            }
            peer.build();
        }
        assertThat(query(PUBLIC, SORTED)).isEqualTo(expected);
        assertThat(query(OURS, SORTED)).isEqualTo(expected);
    }

    @Test
    void aHistoryWaitsBeforeItReadsALargeBlock() {
        peer.channel.commit(peer.channel.propose(basic().write("b", "1")));

        try (LedgerMoment moment = peer.moment()) {
            Iterator<KeyModification> history = moment.history(PUBLIC.namespace(), copyFromUtf8("b"));
            assertThat(steps(
                            moment,
                            () -> history.hasNext() ? history.next().value().toStringUtf8() : END))
                    .containsExactly("1", WAIT, LARGE, END);
        }
    }

    @Test
    void aReaderThatEndsWhileItWaitsKeepsNoMemory() {
        CompletableFuture<?> ready = withoutMemory(() -> {
            try (LedgerMoment moment = peer.moment()) {
                moment.turns().run(() -> false, () -> moment.get(PUBLIC, copyFromUtf8("b")) != null);
                throw new AssertionError("the read has not waited");
            } catch (RetryLaterException e) {
                assertThat(e.ready()).isDone();
                return e.ready();
            }
        });

        assertThat(withoutMemory(ready::isDone)).isTrue();
    }

    @Test
    void aValueThatTheHeapCannotHoldIsRefusedWithTheLimit() {
        ReadTurns turns = new ReadTurns();

        assertThatThrownBy(() -> turns.run(() -> false, () -> {
                    turns.admit(LARGEST + 1);
                    return true;
                }))
                .hasMessageContaining("the limit is 1/8 of this peer's heap");
    }

    @Test
    void aCursorDoesNotKeepTheDocumentOfItsLastResult() {
        peer.build();
        try (LedgerMoment moment = peer.moment();
                QueryCursor cursor = cursor(moment, PUBLIC, "{'selector':{'v':2},'fields':['v']}")) {
            assertThat(cursor.next()).isTrue();
            String bookmark = cursor.position();
            // The version is reachable exactly as long as the entry with the value is.
            WeakReference<Object> entry = new WeakReference<>(cursor.version());
            cursor.release();
            System.gc();

            assertThat(entry.get()).isNull();
            assertThat(cursor.heldBytes()).isLessThan(10_000);
            assertThat(cursor.position()).isEqualTo(bookmark);
        }
    }

    @Test
    void aRegularExpressionStopsWhenItsQueryIsAbandoned() {
        try (LedgerMoment moment = peer.moment();
                QueryCursor cursor = cursor(moment, PUBLIC, "{'selector':{'t':{'$regex':'(a+)+\\\\1b'}}}")) {
            assertThatThrownBy(() -> moment.turns().run(() -> true, cursor::next))
                    .hasMessageContaining("no longer waits");
        }
    }
}
