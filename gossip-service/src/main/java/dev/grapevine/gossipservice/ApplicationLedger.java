package dev.grapevine.gossipservice;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.node.Callbacks;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import dev.grapevine.state.Ledger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.jspecify.annotations.Nullable;

/** Presents an application's blocking ledger to the event loop. The blocks that arrive during one append form the next. */
final class ApplicationLedger implements Ledger {

    private record Append(VerifiedBlock block, Consumer<@Nullable Throwable> done) {}

    private record Unreadable(long number, String reason) {}

    private final ChannelId channel;
    private final CheckedChain chain;
    private final LedgerCalls calls;
    private final Scheduler loop;
    private final Queue<Append> appends = new ArrayDeque<>();
    private final NavigableMap<Long, CompletableFuture<Void>> awaited = new ConcurrentSkipListMap<>();
    private volatile long height;
    private volatile @Nullable Unreadable unreadable;
    private ByteString lastHash;
    private boolean writing;

    ApplicationLedger(ChannelId channel, CheckedChain chain, LedgerCalls calls, Scheduler loop, BlockHeader last) {
        this.channel = channel;
        this.chain = chain;
        this.calls = calls;
        this.loop = loop;
        this.height = last.getNumber() + 1;
        this.lastHash = BlockHash.ofHeader(last);
    }

    @Override
    public long height() {
        return height;
    }

    @Override
    public ByteString lastHash() {
        return lastHash;
    }

    @Override
    public Optional<String> activity() {
        return Optional.of("waiting for the application's ledger");
    }

    @Override
    public void append(VerifiedBlock block, Consumer<@Nullable Throwable> done) {
        appends.add(new Append(block, done));
        write();
    }

    private void write() {
        if (writing || appends.isEmpty()) {
            return;
        }
        writing = true;
        List<Block> batch =
                appends.stream().map(append -> append.block().block()).toList();
        call(
                () -> {
                    chain.append(batch);
                    return true;
                },
                (done, failure) -> written(batch.size(), failure));
    }

    /** A failure includes the blocks that were queued meanwhile. */
    private void written(int count, @Nullable Throwable failure) {
        List<Append> ended = Stream.generate(appends::remove)
                .limit(failure == null ? count : appends.size())
                .toList();
        if (failure == null) {
            VerifiedBlock last = ended.get(count - 1).block();
            lastHash = last.headerHash();
            height = last.number() + 1;
            settleAwaited();
        }
        ended.forEach(append -> loop.attempt(() -> append.done().accept(failure)));
        writing = false;
        write();
    }

    @Override
    public void read(
            long first, long last, long maxBytes, BiConsumer<@Nullable List<ByteString>, @Nullable Throwable> done) {
        call(() -> readRange(first, Math.min(last, height - 1), maxBytes), done);
    }

    private List<ByteString> readRange(long first, long last, long maxBytes) {
        List<ByteString> blocks = new ArrayList<>();
        long room = maxBytes;
        for (long next = first; next <= last && !calls.isClosed(); next++) {
            long number = next;
            ByteString block;
            try {
                block = noteOutcome(number, () -> chain.bytes(number));
            } catch (Exception unreadableBlock) {
                // The finding names it. A short response sends the requester to another peer at once.
                break;
            }
            room -= block.size();
            if (room < 0 && !blocks.isEmpty()) {
                break;
            }
            blocks.add(block);
        }
        return blocks;
    }

    /** Reads a block below the height. Any thread may call it. */
    CompletableFuture<UnvalidatedBlock> block(long number) {
        return calls.submit(() -> UnvalidatedBlock.of(noteOutcome(number, () -> chain.block(number))));
    }

    private <T> T noteOutcome(long number, Callable<T> read) throws Exception {
        try {
            T block = read.call();
            if (unreadable().filter(failed -> failed.number() == number).isPresent()) {
                unreadable = null;
            }
            return block;
        } catch (Exception | Error e) {
            unreadable = new Unreadable(number, Printable.of(e.toString()));
            throw e;
        }
    }

    private Optional<Unreadable> unreadable() {
        return Optional.ofNullable(unreadable);
    }

    /** Repeats the last failed read, so that its finding ends with its cause. */
    void retryRead() {
        if (calls.slowness().isEmpty()) {
            var unused = unreadable().map(failed -> block(failed.number()));
        }
    }

    /** Returns the number of the block whose read has failed last, until it can be read. */
    Optional<Long> unreadableBlock() {
        return unreadable().map(Unreadable::number);
    }

    <T> void call(Callable<T> call, BiConsumer<@Nullable T, @Nullable Throwable> onLoop) {
        var unused = calls.submit(call)
                .whenCompleteAsync(
                        (result, failure) -> loop.attempt(() -> onLoop.accept(result, failure)), loop::execute);
    }

    /** Returns a future that completes off the loop when the ledger has a height, and fails when the channel ends. Any thread may call it. */
    CompletableFuture<Void> reached(long wanted) {
        CompletableFuture<Void> reached = awaited.computeIfAbsent(wanted, absent -> new CompletableFuture<>());
        settleAwaited();
        return Callbacks.offLoop(reached);
    }

    private void settleAwaited() {
        awaited.headMap(height, true).forEach((wanted, reached) -> {
            reached.complete(null);
            awaited.remove(wanted, reached);
        });
        if (isClosed()) {
            awaited.values().forEach(reached -> reached.completeExceptionally(LedgerCalls.ended()));
        }
    }

    /** Names a failed read. The pipeline reports a failed append, as a halted channel. */
    Optional<HealthFinding> finding() {
        return unreadable()
                .map(failed -> Problem.LEDGER_UNREADABLE.in(
                        channel, "cannot read block " + failed.number() + ": " + failed.reason()));
    }

    boolean isClosed() {
        return calls.isClosed();
    }

    /** Makes no more calls. The future completes when the running one has returned. */
    CompletableFuture<Void> close() {
        CompletableFuture<Void> idle = calls.close();
        settleAwaited();
        return idle;
    }
}
