package dev.grapevine.ledger.commit;

import static dev.grapevine.ledger.HandmadeChannel.NAME;
import static dev.grapevine.ledger.query.MemoryDocuments.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.time.EventLoop;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.chain.TestChain;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.DefinitionChanges;
import dev.grapevine.ledger.compose.TransactionDraft;
import dev.grapevine.ledger.export.SnapshotRequests;
import dev.grapevine.ledger.query.Documents;
import dev.grapevine.ledger.query.IndexCatalog;
import dev.grapevine.ledger.query.IndexDefinition;
import dev.grapevine.ledger.query.MemoryDocuments;
import dev.grapevine.ledger.query.Query;
import dev.grapevine.ledger.query.QueryCursor;
import dev.grapevine.ledger.query.QueryExecution.Access;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.proto.RecordingMeters;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Metadata;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/** A ledger on disk that behaves as with CouchDB, and has the chaincode {@code shop}. Its indexes are built in the background, as in a peer. */
final class DocumentLedger implements AutoCloseable {
    static final ValidationSettings SETTINGS =
            new ValidationSettings(StateDatabase.COUCHDB, SignatureProvider.bouncyCastle(), Runnable::run);
    static final Space SHOP = Space.ofPublic("shop");

    private static final String SORTED = "{'selector':{},'sort':['v']}";

    final RecordingMeters meters = new RecordingMeters();
    final RocksLedger ledger;

    private final TestChain chain = new TestChain(NAME);
    private final EventLoop loop = new EventLoop("loop", Runnable::run, Throwable::printStackTrace);
    private final LedgerDirectory directory;

    /** Creates the channel unless the directory has it. */
    DocumentLedger(Path root) throws IOException {
        directory = LedgerDirectory.open(root, meters);
        if (!directory.contains(NAME)) {
            directory.create(NAME, new HandmadeChannel().genesis().toByteString());
        }
        ledger = directory.open(NAME, loop, SETTINGS);
        await(() -> ledger.validatedHeight() == ledger.height());
        if (ledger.height() == 1) {
            ByteString policy = HandmadeChannel.MAJORITY.toByteString();
            append(block(
                    DefinitionChanges.LIFECYCLE,
                    DefinitionChanges.define("shop", 1, policy, CollectionConfigPackage.getDefaultInstance())));
        }
    }

    static void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        while (!condition.getAsBoolean()) {
            assertThat(deadline - System.nanoTime()).as("time left").isPositive();
            LockSupport.parkNanos(5_000_000);
        }
    }

    void commit(ChaincodeChanges changes) {
        append(block("shop", changes));
    }

    /** Commits a block from a peer that has this validation code and a different commit hash. */
    void commit(ChaincodeChanges changes, TxValidationCode claimed) {
        Block.Builder block = block("shop", changes).block().toBuilder();
        block.getMetadataBuilder()
                .addMetadata(ByteString.EMPTY)
                .addMetadata(ByteString.copyFrom(new byte[] {(byte) claimed.getNumber()}))
                .addMetadata(ByteString.EMPTY)
                .addMetadata(Metadata.newBuilder()
                        .setValue(Sha256.of(ByteString.EMPTY))
                        .build()
                        .toByteString());
        append(chain.verified(ledger.height(), block.build().toByteString()));
    }

    private VerifiedBlock block(String chaincode, ChaincodeChanges changes) {
        ByteString nonce = Sha256.of(ByteString.copyFromUtf8("block " + ledger.height()));
        ByteString transaction = new TransactionDraft(
                        NAME, chaincode, HandmadeChannel.CLIENT, nonce, ChaincodeChanges.together(changes))
                .endorsedBy(List.of(HandmadeChannel.PEER1, HandmadeChannel.PEER2))
                .toByteString();
        return chain.of(ledger.height(), ledger.lastHash(), transaction);
    }

    private void append(VerifiedBlock block) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        ledger.append(block, failure -> {
            if (failure == null) {
                done.complete(true);
            } else {
                done.completeExceptionally(failure);
            }
        });
        done.join();
    }

    /** Commits a block that writes or deletes so many of the first 5,000 keys. Field {@code v} of its documents begins with the block's number. */
    void change(int keys) {
        Random random = new Random(ledger.height());
        ChaincodeChanges changes = ChaincodeChanges.of("shop");
        random.ints(0, 5_000).distinct().limit(keys).forEach(key -> {
            if (random.nextInt(10) == 0) {
                changes.delete("k" + key);
            } else {
                changes.write("k" + key, json("{'w': 1.0, 'v': " + (ledger.height() * 100 + key % 100) + "}"));
            }
        });
        commit(changes);
    }

    /** Declares the only index of {@code shop}, which replaces the one before. */
    void declare(String columns) {
        IndexDefinition index = MemoryDocuments.index("{'index':{'fields':" + columns + "},'ddoc':'d','name':'n'}");
        ledger.indexes()
                .catalog()
                .declare(
                        "shop",
                        new IndexCatalog.Declaration(
                                1, "shop:00", ledger.height(), List.of(new IndexCatalog.Index("", index))));
    }

    <T> T read(Function<Documents, T> query) {
        try (LedgerMoment moment = ledger.moment()) {
            return query.apply(moment.documents().orElseThrow().in(SHOP));
        }
    }

    /** Waits until a query that sorts by {@code v} reads an index. */
    void awaitIndex() {
        await(() -> read(documents -> {
            try (QueryCursor cursor =
                    new QueryCursor(Query.parse(json(SORTED), "", documents.library()), documents, 1_000, 0)) {
                return cursor.execution().access() == Access.INDEX;
            }
        }));
    }

    /** The index has one entry for each document, in the right order, and the last block's documents come last. */
    void assertIndexFollowsState() {
        awaitIndex();
        Map<String, String> values = new HashMap<>();
        List<String> indexed = read(documents -> {
            try (KeyCursor all = documents.all()) {
                while (all.next()) {
                    values.put(all.key().toStringUtf8(), all.value().toStringUtf8());
                }
            }
            return MemoryDocuments.keys(documents, SORTED);
        });

        assertThat(indexed)
                .isEqualTo(MemoryDocuments.keys(new MemoryDocuments(values, read(Documents::indexes)), SORTED));
        assertThat(values.get(indexed.get(indexed.size() - 1)))
                .containsPattern(": ?" + (ledger.height() - 1) + "\\d\\d\\b");
    }

    /** Exports a snapshot after the last block. */
    Path snapshot(Path root) {
        SnapshotRequests requests = ledger.snapshots();
        long block = requests.submit(0).value();
        await(() -> requests.pending().isEmpty());
        return root.resolve("+snapshots/completed/" + NAME.name() + "/" + block);
    }

    @Override
    public void close() {
        ledger.close();
        directory.close();
        loop.close();
    }
}
