package dev.grapevine.state.deliver;

import dev.grapevine.base.time.Alarm;
import dev.grapevine.state.OrdererEndpoint;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * The ordering nodes whose headers are read beside the blocks of another one. Where f nodes may lie, f witnesses are enough: if the
 * one that brings the blocks lies, one of them at least does not.
 */
final class HeaderStreams {
    /** The wait after all candidates have failed. */
    private static final Duration PAUSE = Duration.ofSeconds(3);

    private final DeliverContext context;
    private final OrdererChoice choice;
    private final BiFunction<OrdererEndpoint, Consumer<Failure>, HeaderStream> opening;
    private final Alarm again;
    private final Map<OrdererEndpoint, HeaderStream> streams = new LinkedHashMap<>();
    private final Set<OrdererEndpoint> failed = new HashSet<>();
    private List<OrdererEndpoint> candidates = List.of();
    private int needed;
    private int wanted;
    private long lackingSince;

    /** @param opening reads the headers of a node, until it tells a failure */
    HeaderStreams(
            DeliverContext context,
            OrdererChoice choice,
            BiFunction<OrdererEndpoint, Consumer<Failure>, HeaderStream> opening) {
        this.context = context;
        this.choice = choice;
        this.opening = opening;
        this.again = new Alarm(context.scheduler());
    }

    /**
     * Reads some of these orderers from now on, and keeps their open streams.
     *
     * @param count how many are needed to expose a lie
     * @param all whether to read the others too
     */
    void choose(List<OrdererEndpoint> from, int count, boolean all) {
        noteIfEnough();
        candidates = from;
        needed = Math.min(count, (int) from.stream().distinct().count());
        wanted = all ? from.size() : count;
        if (wanted == 0 && streams.isEmpty()) {
            return;
        }
        List<OrdererEndpoint> kept = streams.entrySet().stream()
                .filter(open -> from.contains(open.getKey()))
                .sorted(Comparator.comparing(open -> !open.getValue().isServed()))
                .map(Map.Entry::getKey)
                .limit(wanted)
                .toList();
        List.copyOf(streams.keySet()).stream()
                .filter(open -> !kept.contains(open))
                .forEach(this::close);
        fill();
    }

    private boolean areEnough() {
        return streams.values().stream().filter(HeaderStream::isServed).count() >= needed;
    }

    /** Call this before each change that can lead to a lack. */
    private void noteIfEnough() {
        if (areEnough()) {
            lackingSince = context.scheduler().nanoTime();
        }
    }

    boolean areLackingFor(Duration time) {
        return !areEnough() && context.scheduler().nanoTime() - lackingSince >= time.toNanos();
    }

    /** Returns a trusted witness that has shown the header of a block. */
    Optional<OrdererEndpoint> having(long number) {
        return streams.entrySet().stream()
                .filter(open -> open.getValue().hasProven(number))
                .map(Map.Entry::getKey)
                .filter(witness ->
                        !choice.isDistrusted(witness, context.scheduler().nanoTime()))
                .findFirst();
    }

    void stop() {
        again.cancel();
        failed.clear();
        choose(List.of(), 0, false);
    }

    private void close(OrdererEndpoint endpoint) {
        HeaderStream stream = streams.remove(endpoint);
        if (stream != null) {
            stream.close();
        }
    }

    /** Opens the header streams that are missing, whatever has gone wrong. */
    void fill() {
        while (streams.size() < wanted) {
            List<OrdererEndpoint> free = candidates.stream()
                    .filter(one -> !streams.containsKey(one) && !failed.contains(one))
                    .toList();
            Optional<OrdererEndpoint> next = choice.next(
                    free, context.scheduler().nanoTime(), context.scheduler().random());
            if (next.isEmpty()) {
                if (!failed.isEmpty()) {
                    again.setAtLatest(PAUSE, this::retry);
                }
                return;
            }
            OrdererEndpoint endpoint = next.get();
            streams.put(endpoint, opening.apply(endpoint, failure -> failed(endpoint, failure)));
        }
    }

    private void retry() {
        failed.clear();
        fill();
    }

    private void failed(OrdererEndpoint endpoint, Failure failure) {
        noteIfEnough();
        HeaderStream ended = streams.remove(endpoint);
        if (ended != null && ended.isServed() && failure.why().reason().equals(HeaderStream.CLOSED)) {
            // A proxy closes idle streams, which says nothing about the orderer.
            failed.clear();
        } else {
            failed.add(endpoint);
        }
        if (failure.kind() == Failure.Kind.BAD_BLOCK) {
            context.rejections().report(endpoint, failure.why());
            choice.distrust(endpoint, context.scheduler().nanoTime());
        }
        again.set(Duration.ZERO, this::fill);
    }
}
