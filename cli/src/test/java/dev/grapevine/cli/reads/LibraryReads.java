package dev.grapevine.cli.reads;

import static dev.grapevine.cli.reads.RelayChaincode.NAME;
import static dev.grapevine.cli.reads.Testbed.CHANNEL;
import static dev.grapevine.cli.reads.Workload.KEY;
import static dev.grapevine.cli.reads.Workload.SECRET;
import static dev.grapevine.cli.reads.Workload.SELECTOR;

import com.google.common.collect.Iterables;
import dev.grapevine.cli.reads.Outcome.Refusal;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.access.CommittedBlock;
import dev.grapevine.ledger.access.CommittedTransaction;
import dev.grapevine.ledger.access.QueryPage;
import dev.grapevine.ledger.explain.Contention;
import dev.grapevine.ledger.explain.Explanation;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.peer.ChannelStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** The methods with which an application reads the ledger of its embedded peer. */
final class LibraryReads {
    private static final int LIMIT = 1000;
    private static final Set<Need> OF_CHAIN = Set.of(Need.CHAIN);
    private static final Set<Need> OF_STATE = Set.of(Need.STATE);
    private static final Set<Need> OF_PRIVATE_DATA = Set.of(Need.STATE, Need.PRIVATE_DATA);
    private static final Set<Need> OF_HISTORY = Set.of(Need.STATE, Need.HISTORY);

    private LibraryReads() {}

    static List<Read> all(Scene scene) {
        List<Read> reads = new ArrayList<>(List.of(
                Read.of(
                        "ChannelLedger.height/0",
                        "",
                        OF_CHAIN,
                        node -> node.ledger().height()),
                Read.of("ChannelMember.height/1", "", OF_CHAIN, node -> Node.await(node.peer.height(CHANNEL))),
                Read.of(
                        "GossipPeer.status/1",
                        "",
                        OF_CHAIN,
                        node -> Node.await(node.peer.status(CHANNEL)).map(ChannelStatus::height)),
                query("get/2", "", OF_STATE, ledger -> ledger.get(NAME, KEY)),
                query("range/4", "", OF_STATE, ledger -> ledger.range(NAME, "", Workload.END, LIMIT)),
                query(
                        "query/4",
                        "",
                        OF_STATE,
                        ledger -> ledger.query(NAME, SELECTOR, LIMIT, "").thenApply(QueryPage::results)),
                query("history/3", "", OF_HISTORY, ledger -> ledger.history(NAME, KEY, LIMIT)),
                query(
                        "historyBefore/4",
                        "",
                        OF_HISTORY,
                        ledger -> ledger.historyBefore(NAME, KEY, Height.ofBlock(5), LIMIT)),
                query("getPrivate/3", "", OF_PRIVATE_DATA, ledger -> ledger.getPrivate(NAME, SECRET, KEY)),
                query(
                        "rangePrivate/5",
                        "",
                        OF_PRIVATE_DATA,
                        ledger -> ledger.rangePrivate(NAME, SECRET, "", "", LIMIT)),
                query(
                        "rangePrivate/6",
                        "",
                        OF_PRIVATE_DATA,
                        ledger -> ledger.rangePrivate(NAME, Workload.BRIEF, "", "", LIMIT, 1 << 20)),
                query(
                        "queryPrivate/5",
                        "",
                        OF_PRIVATE_DATA,
                        ledger -> ledger.queryPrivate(NAME, SECRET, SELECTOR, LIMIT, "")
                                .thenApply(QueryPage::results))));
        reads.add(Read.of("ChannelLedger.conflicts/2", "", SystemChaincodeReads.OF_ALL_REASONS, node -> {
            Contention conflicts = Node.await(node.ledger().conflicts(0, 10));
            SystemChaincodeReads.requireWholeCount(conflicts.firstBlock());
            return conflicts;
        }));
        for (Scene.Span span : scene.spans()) {
            reads.addAll(queries(span));
            reads.addAll(streams(span));
        }
        return reads;
    }

    private static List<Read> queries(Scene.Span span) {
        Scene.Transaction valid = span.valid();
        Scene.Transaction invalid = span.invalid();
        Height last = Iterables.getLast(span.transactions()).place();
        long number = valid.place().block();
        List<String> ofBlock = span.transactions().stream()
                .filter(one -> one.place().block() == number)
                .map(LibraryReads::text)
                .toList();
        return List.of(
                Read.of(
                        "GossipPeer.block/2",
                        span.name(),
                        span.needs(),
                        node -> Node.await(node.peer.block(CHANNEL, number))),
                query(
                                "block/1",
                                span.name(),
                                span.needs(),
                                ledger -> ledger.block(number).thenApply(found -> found.map(LibraryReads::texts)))
                        .expecting(List.of(ofBlock.toString())),
                query(
                                "transaction/1",
                                span.name(valid),
                                span.needs(),
                                ledger -> ledger.transaction(valid.id())
                                        .thenApply(found -> found.map(LibraryReads::text)))
                        .expecting(List.of(text(valid))),
                query("committed/1", span.name(invalid), span.needs(), ledger -> ledger.committed(invalid.id())),
                query(
                        "explain/1",
                        span.name(invalid),
                        span.needsWithReasons(),
                        ledger -> ledger.explain(invalid.id()).thenApply(found -> found.map(Explanation::toMessage))),
                query(
                        "explain/1",
                        "a position in " + span.name(),
                        span.needsWithReasons(),
                        ledger ->
                                ledger.explain(invalid.place()).thenApply(found -> found.map(Explanation::toMessage))),
                // Its caller knows from the block that the write set exists, so an empty result says that the peer
                // lacks it.
                Read.of(
                        "ChannelLedger.privateWriteSet/3",
                        span.name(),
                        span.needsAnd(Need.PRIVATE_DATA),
                        node -> Node.await(node.ledger().privateWriteSet(last, NAME, SECRET))
                                .orElseThrow(() -> new Refusal("the peer lacks the write set"))));
    }

    private static List<Read> streams(Scene.Span span) {
        Height from = Height.ofBlock(Math.max(span.first(), Workload.FIRST_BLOCK));
        List<String> transactions =
                span.transactions().stream().map(LibraryReads::text).toList();
        return List.of(
                stream(
                                "blocks/2",
                                span,
                                node -> node.ledger().blocks(from, node.testbed.clients),
                                CommittedBlock::number,
                                LibraryReads::texts)
                        .expecting(transactions),
                stream(
                                "transactions/2",
                                span,
                                node -> node.ledger().transactions(from, node.testbed.clients),
                                one -> one.place().block(),
                                one -> List.of(text(one)))
                        .expecting(transactions),
                stream(
                                "events/3",
                                span,
                                node -> node.ledger().events(NAME, from, node.testbed.clients),
                                event -> event.place().block(),
                                event -> List.of(event.transactionId()))
                        .expecting(span.validIds()),
                stream(
                        "storedBlocks/2",
                        span,
                        node -> node.ledger().storedBlocks(span.first(), node.testbed.clients),
                        block -> block.getHeader().getNumber(),
                        block -> List.of(Texts.of(block))));
    }

    private static String text(Scene.Transaction transaction) {
        return transaction.place() + " " + transaction.code() + " writes=" + transaction.writes() + " "
                + transaction.id();
    }

    private static String text(CommittedTransaction transaction) {
        return text(new Scene.Transaction(
                transaction.id(),
                transaction.place(),
                transaction.code(),
                transaction.writes().size()));
    }

    private static List<String> texts(CommittedBlock block) {
        return block.transactions().stream().map(LibraryReads::text).toList();
    }

    private static Read query(
            String method, String detail, Set<Need> needs, Function<ChannelLedger, CompletableFuture<?>> query) {
        return Read.of("ChannelLedger." + method, detail, needs, node -> Node.await(query.apply(node.ledger())));
    }

    /** Follows a stream up to the last block of a span, which has one transaction. */
    private static <T> Read stream(
            String method,
            Scene.Span span,
            Function<Node, Flow.Publisher<T>> open,
            ToLongFunction<T> block,
            Function<T, List<String>> texts) {
        return Read.stream("ChannelLedger." + method, span.name(), span.needs(), (node, answer) -> {
            CompletableFuture<Boolean> end = new CompletableFuture<>();
            open.apply(node).subscribe(new Flow.Subscriber<T>() {
                @Override
                public void onSubscribe(Flow.Subscription subscription) {
                    CompletableFuture<Boolean> unused = end.whenComplete((done, error) -> subscription.cancel());
                    subscription.request(Long.MAX_VALUE);
                }

                @Override
                public void onNext(T element) {
                    if (!end.isDone()) {
                        texts.apply(element).forEach(answer);
                    }
                    if (block.applyAsLong(element) >= span.last()) {
                        end.complete(true);
                    }
                }

                @Override
                public void onError(Throwable error) {
                    end.completeExceptionally(error);
                }

                @Override
                public void onComplete() {
                    end.complete(true);
                }
            });
            Node.await(end);
        });
    }
}
