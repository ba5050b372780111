package dev.grapevine.laboratory.bench.network;

import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.laboratory.bench.rig.AsyncGateway;
import dev.grapevine.laboratory.bench.rig.Load;
import dev.grapevine.laboratory.bench.rig.LoadChaincode;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;

/** A workload defines the calls that a client makes in one turn. */
enum Workload implements Load.Turn {
    /** It reads a key that does not exist, and writes it. */
    ASSETS,
    /** It reads an asset, and overwrites it. */
    TRANSFERS,
    /** It writes to a collection of all organisations. */
    PRIVATE,
    /** It reads nine assets by evaluations, and then submits a transfer. */
    EVALUATIONS,
    /** It has its gateway forward one evaluation to the next organisation, and submits nothing. */
    FORWARDED,
    /** It evaluates a rich query that scans all documents, and submits nothing. */
    SCANS;

    private static final int DOCUMENTS = 100_000;
    private static final int PAGES_AT_ONCE = 10;

    /** Transfers go round this many assets, so that two of the same asset are never in flight together. */
    private static final int TRANSFERRED = 20_000;

    private static final int READS = 9;

    @Override
    public CompletableFuture<Long> start(AsyncGateway gateway, long turn) {
        return switch (this) {
            case ASSETS ->
                gateway.transact(LoadChaincode.UPDATE, UUID.randomUUID().toString());
            case TRANSFERS -> gateway.transact(LoadChaincode.UPDATE, asset(turn));
            case PRIVATE -> gateway.transact(LoadChaincode.PRIVATE);
            case EVALUATIONS -> read(gateway, turn * READS, READS).thenCompose(done -> TRANSFERS.start(gateway, turn));
            case FORWARDED -> gateway.evaluate(true, LoadChaincode.READ, asset(turn));
            case SCANS -> gateway.evaluate(false, LoadChaincode.SCAN);
        };
    }

    /** Commits what the turns need but do not write themselves. */
    void prepare(AsyncGateway gateway) {
        int pages = this == SCANS ? DOCUMENTS / LoadChaincode.PAGE_DOCUMENTS : 0;
        try {
            for (int first = 0; first < pages; first += PAGES_AT_ONCE) {
                IntStream.range(first, first + PAGES_AT_ONCE)
                        .mapToObj(page -> gateway.transact(LoadChaincode.DOCUMENTS, String.valueOf(page)))
                        .toList()
                        .forEach(CompletableFuture::join);
            }
        } catch (CompletionException e) {
            throw new CommandFailure("the documents cannot be written", e);
        }
    }

    private static CompletableFuture<Long> read(AsyncGateway gateway, long first, int count) {
        CompletableFuture<Long> read = gateway.evaluate(false, LoadChaincode.READ, asset(first));
        return count == 1 ? read : read.thenCompose(done -> read(gateway, first + 1, count - 1));
    }

    private static String asset(long number) {
        return "asset" + number % TRANSFERRED;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
