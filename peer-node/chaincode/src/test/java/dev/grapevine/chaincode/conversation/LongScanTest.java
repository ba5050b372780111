package dev.grapevine.chaincode.conversation;

import static dev.grapevine.chaincode.OfflineEndorser.message;
import static dev.grapevine.chaincode.OfflineEndorser.proposal;
import static dev.grapevine.ledger.query.MemoryDocuments.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.OfflineEndorser;
import dev.grapevine.chaincode.endorse.Answer;
import dev.grapevine.ledger.document.JsonLibrary;
import dev.grapevine.ledger.query.Documents;
import dev.grapevine.ledger.query.IndexCatalog;
import dev.grapevine.ledger.query.IndexDefinition;
import dev.grapevine.ledger.query.Span;
import dev.grapevine.ledger.simulator.DocumentState;
import dev.grapevine.ledger.state.EntryCursor;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.KeyedEntry;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import io.grpc.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.GetQueryResult;
import org.junit.jupiter.api.Test;

/** A rich query over documents that never end. */
class LongScanTest implements DocumentState, Documents {
    private static final StateEntry ENTRY = new StateEntry(json("{'v':1}"), ByteString.EMPTY, Height.ofBlock(1));

    private final OfflineEndorser peer = new OfflineEndorser(64 << 20);
    private Runnable interruption = () -> peer.deadlines.get(0).run();
    private long read;

    @Test
    void aScanEndsWithItsTransaction() {
        ChaincodeStream shop = peer.deploy("shop", "escc");
        peer.documents = Optional.of(this);
        CompletableFuture<Answer> answer = peer.propose(proposal("shop"));

        shop.receive(message(
                "shop",
                ChaincodeMessage.Type.GET_QUERY_RESULT,
                GetQueryResult.newBuilder()
                        .setQueryBytes(json("{'selector':{'v':2}}"))
                        .build()));
        peer.work();

        assertThat(answer.join().response().getMessage()).endsWith(ChaincodeStream.TIMEOUT);
        assertThat(peer.said).last().extracting(ChaincodeMessage::getType).isEqualTo(ChaincodeMessage.Type.ERROR);
        assertThat(peer.openMoments).isZero();
        assertThat(peer.memory.used()).isZero();
    }

    @Test
    void aScanEndsWhenItsClientCancels() throws Exception {
        ChaincodeStream shop = peer.deploy("shop", "escc");
        peer.documents = Optional.of(this);
        Context.CancellableContext call = Context.ROOT.withCancellation();
        interruption = call::close;
        CompletableFuture<Answer> answer = call.call(() -> peer.propose(proposal("shop")));

        shop.receive(message(
                "shop",
                ChaincodeMessage.Type.GET_QUERY_RESULT,
                GetQueryResult.newBuilder()
                        .setQueryBytes(json("{'selector':{'v':2}}"))
                        .build()));
        peer.work();

        assertThat(answer.join().response().getMessage()).endsWith("its caller no longer waits for it");
        assertThat(peer.said).last().extracting(ChaincodeMessage::getType).isEqualTo(ChaincodeMessage.Type.ERROR);
        assertThat(peer.openMoments).isZero();
        assertThat(peer.memory.used()).isZero();
    }

    @Test
    void ofTooManyScansTheOldestRunAndOthersAreRefused() {
        ChaincodeStream shop = peer.deploy("shop", "escc");
        peer.documents = Optional.of(this);
        interruption = () -> {};
        List<CompletableFuture<Answer>> answers = new ArrayList<>();
        for (int scan = 0; scan < LongQueries.FREE_PLACES + 3; scan++) {
            answers.add(peer.propose(proposal("shop", "scan" + scan)));
        }
        CompletableFuture<Answer> youngest = answers.get(answers.size() - 1);
        CompletableFuture<Void> unused =
                youngest.thenRun(() -> List.copyOf(peer.deadlines).forEach(Runnable::run));

        for (int scan = 0; scan < answers.size(); scan++) {
            shop.receive(message(
                    "scan" + scan,
                    ChaincodeMessage.Type.GET_QUERY_RESULT,
                    GetQueryResult.newBuilder()
                            .setQueryBytes(json("{'selector':{'v':2}}"))
                            .build()));
        }
        peer.work();

        assertThat(youngest.join().response().getMessage()).contains("too many long queries");
        assertThat(answers.subList(0, LongQueries.FREE_PLACES))
                .allMatch(answer -> answer.join().response().getMessage().endsWith(ChaincodeStream.TIMEOUT));
        assertThat(peer.openMoments).isZero();
        assertThat(peer.memory.used()).isZero();
    }

    @Test
    void aLargeQueryIsChargedToItsChaincodeBeforeItIsParsed() {
        OfflineEndorser small = new OfflineEndorser(16 << 20);
        ChaincodeStream shop = small.deploy("shop", "escc");
        small.documents = Optional.of(this);
        CompletableFuture<Answer> answer = small.propose(proposal("shop"));
        ByteString query = json("{'selector':{'v':{'$in':[" + "2,".repeat(400_000) + "2]}}}");

        shop.receive(message(
                "shop",
                ChaincodeMessage.Type.GET_QUERY_RESULT,
                GetQueryResult.newBuilder().setQueryBytes(query).build()));
        small.work();

        assertThat(answer.join().response().getMessage()).contains("memory");
        assertThat(read).isZero();
    }

    /** The transaction is interrupted in the middle of the scan. */
    @Override
    public KeyCursor all() {
        return EntryCursor.of(Stream.iterate(0, index -> index + 1)
                .map(index -> {
                    if (++read == 1_000) {
                        interruption.run();
                    }
                    assertThat(index).isLessThan(10_000_000);
                    return new KeyedEntry(json("key"), ENTRY);
                })
                .iterator());
    }

    @Override
    public Optional<KeyCursor> walk(IndexDefinition index, Span span) {
        return Optional.of(all());
    }

    @Override
    public List<IndexDefinition> indexes() {
        return List.of();
    }

    @Override
    public StateEntry get(ByteString key) {
        return ENTRY;
    }

    @Override
    public Documents in(Space space) {
        return this;
    }

    @Override
    public ByteString readByKey(Space space, ByteString key, StateEntry entry) {
        return entry.value();
    }

    @Override
    public JsonLibrary library() {
        return JsonLibrary.FIRST;
    }

    @Override
    public int batchSize() {
        return 1_000;
    }

    @Override
    public IndexCatalog catalog() {
        return new IndexCatalog(Map.of("shop", new IndexCatalog.Declaration(1, "shop:00", 0, List.of())), () -> {});
    }
}
