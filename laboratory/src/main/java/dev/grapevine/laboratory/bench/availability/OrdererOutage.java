package dev.grapevine.laboratory.bench.availability;

import dev.grapevine.laboratory.bench.rig.Await;
import dev.grapevine.laboratory.bench.rig.Peer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The event in which all orderer addresses refuse connections. The orderer restarts behind a firewall, so its own start does not enter the figures. */
record OrdererOutage(Fleet fleet, Trial trial) {
    private static final Duration LAST_BATCH = Duration.ofSeconds(2);
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration INTERVAL = Duration.ofMillis(100);

    void run() {
        long end = System.nanoTime() + LinkFaults.OUTAGE.toNanos();
        long height = Firewall.refuse(Site.ORDERER_LISTENER.port(), () -> {
            // A restart would lose the accepted transactions of the open batch, whatever the peers do.
            Await.elapse(LAST_BATCH);
            fleet.restartOrderer();
            Await.moment(end);
            return fleet.height();
        });
        trial.end();
        awaitCommits(height);
    }

    /** The times include the wait for the next call and the orderer's batch timeout. */
    private void awaitCommits(long height) {
        long start = System.nanoTime();
        List<Peer> waiting = new ArrayList<>(fleet.peers());
        List<Double> seconds = new ArrayList<>();
        boolean resumed = Await.within(LIMIT, INTERVAL, () -> {
            for (Peer peer : List.copyOf(waiting)) {
                if (peer.status().filter(status -> status.height() > height).isPresent()) {
                    waiting.remove(peer);
                    seconds.add(Trial.seconds(System.nanoTime() - start));
                }
            }
            return waiting.isEmpty();
        });
        trial.note("commits_resumed", resumed);
        seconds.stream().findFirst().ifPresent(first -> trial.note("first_commit_s", first));
        if (resumed) {
            trial.note("first_commit_at_all_peers_s", seconds.get(seconds.size() - 1));
        }
    }
}
