package dev.grapevine.state.deliver;

import dev.grapevine.proto.time.Alarm;
import dev.grapevine.state.OrdererEndpoint;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * The ordering nodes whose headers are read beside the blocks of another one. Where f nodes may lie, f witnesses are enough: if the
 * one that brings the blocks lies, one of them at least does not.
 */
final class HeaderStreams {
    /** Before the next try after one has failed. */
    private static final Duration PAUSE = Duration.ofSeconds(3);

    private final DeliverContext context;
    private final OrdererChoice choice;
    private final BiFunction<OrdererEndpoint, Consumer<Failure>, HeaderStream> opening;
    private final Alarm again;
    private final Map<OrdererEndpoint, HeaderStream> streams = new LinkedHashMap<>();
    private List<OrdererEndpoint> candidates = List.of();
    private int wanted;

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

    /** From now on so many of these are read; streams of theirs that are open are kept. */
    void choose(List<OrdererEndpoint> from, int count) {
        candidates = from;
        wanted = count;
        List.copyOf(streams.keySet()).stream()
                .filter(open -> !from.contains(open))
                .forEach(this::close);
        fill();
    }

    void stop() {
        again.cancel();
        choose(List.of(), 0);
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
            List<OrdererEndpoint> free =
                    candidates.stream().filter(one -> !streams.containsKey(one)).toList();
            Optional<OrdererEndpoint> next = choice.next(
                    free, context.scheduler().nanoTime(), context.scheduler().random());
            if (next.isEmpty()) {
                return;
            }
            OrdererEndpoint endpoint = next.get();
            streams.put(endpoint, opening.apply(endpoint, failure -> failed(endpoint, failure)));
        }
    }

    private void failed(OrdererEndpoint endpoint, Failure failure) {
        streams.remove(endpoint);
        if (failure.kind() == Failure.Kind.BAD_BLOCK) {
            context.rejections().report(endpoint, failure.why());
            choice.distrust(endpoint, context.scheduler().nanoTime());
        }
        again.setAtLatest(PAUSE, this::fill);
    }
}
