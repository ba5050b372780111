package dev.grapevine.cli.reads;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** All reads of one peer. They run at the same time, because many of them wait for missing private data. */
final class Reading {
    private final Map<Read, CompletableFuture<Outcome>> outcomes = new LinkedHashMap<>();

    /** Begins the reads. */
    Reading(Node node, List<Read> reads, Executor clients) {
        for (Read read : reads) {
            outcomes.put(read, CompletableFuture.supplyAsync(() -> Outcome.of(read, node), clients));
        }
    }

    boolean isDone() {
        return outcomes.values().stream().allMatch(CompletableFuture::isDone);
    }

    /** Waits for the reads, each of which has a timeout. */
    Map<Read, Outcome> outcomes() {
        return ImmutableMap.copyOf(Maps.transformValues(outcomes, CompletableFuture::join));
    }
}
