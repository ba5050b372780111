package dev.grapevine.ledger.commit;

import static dev.grapevine.ledger.query.MemoryDocuments.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.chain.KilledProcess;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.simulator.RichQuery;
import dev.grapevine.ledger.simulator.Simulator;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A document that does not fit into the heap would stop the peer at the same block after every restart. */
@Tag("system")
@Tag("full")
class LargeDocumentsTest {
    private static final int BYTES = Integer.getInteger("document.bytes", 1 << 20);
    private static final int HEAP_MEBIBYTES = Integer.getInteger("document.heap", 64);

    @TempDir
    Path root;

    @TempDir
    Path libraries;

    @Test
    void documentsOfTinyElementsPassEveryPathInASmallHeap() throws Exception {
        assertThat(new KilledProcess(SmallPeer.class, libraries).finish(HEAP_MEBIBYTES, root.toString(), "" + BYTES))
                .as("exit code")
                .isZero();
    }

    /** Commits, indexes, reads, queries and exports each kind of document. */
    static final class SmallPeer {
        private static final ByteString KEY = ByteString.copyFromUtf8("large");

        private SmallPeer() {}

        public static void main(String[] arguments) throws IOException {
            Path root = Path.of(arguments[0]);
            int bytes = Integer.parseInt(arguments[1]);
            List<Supplier<ByteString>> documents = List.of(
                    () -> document("{'v':[", number -> "[{}],", "0]}", bytes),
                    () -> document("{", number -> "'" + Integer.toString(number, 36) + "-':0,", "'v':[0,0]}", bytes),
                    // This one character collates as eighteen.
                    () -> document("{'v':['", number -> "\uFDFA", "',0]}", bytes));
            try (DocumentLedger peer = new DocumentLedger(root)) {
                peer.declare("['v']");
                for (int number = 0; number < documents.size(); number++) {
                    peer.commit(ChaincodeChanges.of("shop")
                            .write("large", documents.get(number).get()));
                    peer.declare(number % 2 == 0 ? "['v','_id']" : "['v']");
                    peer.awaitIndex();
                    read(peer, bytes);
                    assertThat(peer.snapshot(root)).isDirectory();
                }
            }
        }

        private static ByteString document(String start, IntFunction<String> element, String end, int bytes) {
            ByteString.Output text = ByteString.newOutput();
            Consumer<String> add = part -> {
                byte[] utf8 = part.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
                text.write(utf8, 0, utf8.length);
            };
            add.accept(start);
            for (int number = 0; text.size() < bytes; number++) {
                add.accept(element.apply(number));
            }
            add.accept(end);
            return text.toByteString();
        }

        private static void read(DocumentLedger peer, int bytes) {
            try (Simulator simulator = new Simulator(peer.ledger.moment(), "reader")) {
                ByteString shop = DocumentLedger.SHOP.namespace();
                assertThat(simulator.get(shop, KEY).size()).isGreaterThan(bytes);
                String selector = "{'$or':[{'$keyMapMatch':{'$eq':'0-'}},{'v':{'$elemMatch':{'$eq':0}}}]}";
                try (RichQuery query = simulator.queryPage(
                        shop, json("{'selector':" + selector + ",'sort':['v'],'fields':['v','v.1']}"), "", 1)) {
                    assertThat(query.next()).isTrue();
                    assertThat(query.bookmark()).startsWith("g");
                }
            }
        }
    }
}
