package dev.grapevine.laboratory.bench.availability;

import dev.grapevine.laboratory.bench.rig.Await;
import dev.grapevine.laboratory.bench.rig.EventStream;
import dev.grapevine.laboratory.bench.rig.Peer;
import io.grpc.Context;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** One listener for chaincode events at each peer. After an error, a listener resumes from its checkpoint at a ready peer of its organisation. */
final class EventListeners implements AutoCloseable {
    private static final Duration RETRY = Duration.ofMillis(250);

    /** An event counts as missed if it has not arrived this long after the last call. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    private final List<Checkpoint> checkpoints = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Context.CancellableContext streams = Context.current().withCancellation();

    EventListeners(List<Peer> peers, long firstBlock) {
        for (Peer home : peers) {
            Checkpoint checkpoint = new Checkpoint(firstBlock);
            checkpoints.add(checkpoint);
            threads.execute(streams.wrap(() -> listen(home, peers, checkpoint)));
        }
    }

    private void listen(Peer home, List<Peer> peers, Checkpoint checkpoint) {
        while (!streams.isCancelled() && !checkpoint.isStopped()) {
            home.orSubstitute(peers)
                    .ifPresent(peer -> checkpoint.ended(EventStream.ofEvents(
                                    peer.backend().connection(),
                                    checkpoint.resumption(),
                                    (stream, events) -> checkpoint.receive(events))
                            .ended()
                            .join()));
            Await.elapse(RETRY);
        }
    }

    /** Waits for the events of these transactions, and notes the sums over all listeners. */
    void count(Set<String> committed, Trial trial) {
        boolean unused = Await.within(
                GRACE,
                Duration.ofMillis(20),
                () -> checkpoints.stream().allMatch(each -> each.isStopped() || each.missed(committed) == 0));
        trial.note("expected_events", committed.size() * checkpoints.size());
        trial.note(
                "missed_events",
                checkpoints.stream().mapToLong(each -> each.missed(committed)).sum());
        trial.note(
                "repeated_events",
                checkpoints.stream().mapToLong(Checkpoint::repeated).sum());
        trial.note(
                "stopped_listeners",
                checkpoints.stream().filter(Checkpoint::isStopped).count());
    }

    @Override
    public void close() {
        streams.close();
        threads.shutdown();
    }
}
