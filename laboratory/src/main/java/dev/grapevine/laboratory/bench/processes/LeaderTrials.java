package dev.grapevine.laboratory.bench.processes;

import dev.grapevine.laboratory.bench.rig.Delays;
import dev.grapevine.laboratory.bench.rig.Linux;
import dev.grapevine.laboratory.bench.rig.Namespaces;
import dev.grapevine.laboratory.bench.rig.Peer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Makes the leader fail, and measures the longest delay of a block at any other peer. Each trial begins with all peers running. */
record LeaderTrials(Organisation organisation, Traffic traffic, Workload workload, double rate) {
    /** These blocks precede a failure, so that it hits a network that is disseminating. */
    private static final int LEADING_BLOCKS = 4;
    /** The blocks of this period are signed before a trial. */
    static final int EXPECTED_SECONDS = 45;

    /** Returns the seconds of each trial in which the leader's connections close and its address vanishes, as with a killed container. */
    List<Double> kill(int trials, Namespaces namespaces) {
        return repeat(trials, leader -> {
            List<ProcessHandle> others =
                    others(leader).stream().map(peer -> peer.process().handle()).toList();
            organisation.commits(leader).close();
            // The others pause, so that none can dial and be refused between the end of the process and the end of its
            // address.
            Linux.signal("STOP", others);
            try {
                leader.process().kill();
                namespaces.disconnect(leader.place().number());
            } finally {
                Linux.signal("CONT", others);
            }
            try {
                return traffic.untilBlocksFlow(organisation, others(leader));
            } finally {
                namespaces.reconnect(leader.place().number());
            }
        });
    }

    /** Returns the seconds of each trial in which the leader is stopped with its connections open. */
    List<Double> freeze(int trials) {
        return repeat(trials, leader -> {
            List<ProcessHandle> frozen = List.of(leader.process().handle());
            Linux.signal("STOP", frozen);
            try {
                return traffic.untilBlocksFlow(organisation, others(leader));
            } finally {
                organisation.commits(leader).close();
                leader.process().kill();
            }
        });
    }

    private List<Double> repeat(int trials, Function<Peer, Delays> trial) {
        List<Double> seconds = new ArrayList<>();
        for (int done = 0; done < trials; done++) {
            workload.prepare(traffic.height() + (long) (EXPECTED_SECONDS * rate));
            organisation.peers().stream()
                    .filter(peer -> !peer.process().isAlive())
                    .forEach(this::revive);
            organisation.settle(traffic.height());
            traffic.steady(LEADING_BLOCKS, organisation);
            Peer leader = organisation.settle(traffic.height()).getFirst();
            seconds.add(trial.apply(leader).longestMillis() / 1e3);
        }
        return seconds;
    }

    private void revive(Peer peer) {
        peer.start();
        organisation.watch(peer);
    }

    private List<Peer> others(Peer leader) {
        return organisation.peers().stream()
                .filter(peer -> !peer.equals(leader))
                .toList();
    }
}
