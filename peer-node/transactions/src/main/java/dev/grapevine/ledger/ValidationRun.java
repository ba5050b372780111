package dev.grapevine.ledger;

import dev.grapevine.ledger.store.ValidatedBlock;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.hyperledger.fabric.protos.common.Block;

/** Decides consecutive blocks in their order, while those behind them are examined on other threads. One thread at a time. */
public final class ValidationRun {
    /** Blocks that are examined while one is decided. */
    private static final int AHEAD = 8;

    /** No block is added once those that wait have this size. */
    private static final long AHEAD_BYTES = 16 << 20;

    private final BlockValidator validator;
    private final Executor workers;
    private final Deque<Examination> waiting = new ArrayDeque<>();

    private record Examination(Block block, CompletableFuture<ExaminedBlock> outcome) {}

    /** @param workers where signatures are checked */
    public ValidationRun(BlockValidator validator, Executor workers) {
        this.validator = validator;
        this.workers = workers;
    }

    /** Whether there is room for another block. */
    public boolean hasRoom() {
        return waiting.size() < AHEAD
                && waiting.stream()
                                .mapToLong(next -> next.block().getSerializedSize())
                                .sum()
                        < AHEAD_BYTES;
    }

    /** How many blocks have been added and not decided. */
    public int size() {
        return waiting.size();
    }

    /** Adds the next block. */
    public void add(Block block) {
        waiting.add(new Examination(block, validator.rules().examine(block, workers)));
    }

    /**
     * Decides the first of those that wait.
     *
     * @throws IllegalArgumentException if it is not the next block of the chain
     * @throws dev.grapevine.ledger.form.UndecidableException if a transaction can be given no code
     */
    public ValidatedBlock decide() {
        return decide(validator::validate);
    }

    /** As {@link #decide()}, with a function in place of {@link BlockValidator#validate}. */
    public ValidatedBlock decide(Function<ExaminedBlock, BlockValidator.Decision> validation) {
        ChannelRules rules = validator.rules();
        ValidatedBlock decided =
                validator.commit(validation.apply(waiting.remove().outcome().join()));
        if (validator.rules() != rules) {
            // Blocks that were examined meanwhile were examined under the old configuration.
            List<Block> again = waiting.stream().map(Examination::block).toList();
            waiting.clear();
            again.forEach(this::add);
        }
        return decided;
    }
}
