package dev.grapevine.laboratory.bench.processes;

import dev.grapevine.laboratory.bench.rig.Delays;
import dev.grapevine.laboratory.bench.rig.Linux;
import dev.grapevine.laboratory.bench.rig.LongLine;
import dev.grapevine.laboratory.bench.rig.Namespaces;
import dev.grapevine.laboratory.bench.rig.Peer;
import dev.grapevine.laboratory.bench.rig.ProcessLoad;
import dev.grapevine.laboratory.bench.rig.Sites;
import dev.grapevine.laboratory.bench.rig.Testbed;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The phases of one mode, from the first block to the restarts.
 *
 * @param figures takes the figures of each phase when it ends, so that a later failure does not lose them
 */
record ModeRun(
        Plan plan,
        Testbed testbed,
        Organisation organisation,
        Traffic traffic,
        Consumer<String> progress,
        Map<String, Object> figures) {
    void blocks() {
        organisation.settle(traffic.height());
        progress.accept("measuring " + plan.cold + " cold blocks");
        figures.put("cold", phase(plan.cold));
        figures.put("block_bytes", traffic.blockBytes());
        progress.accept("warming up with " + plan.warmUp + " blocks");
        traffic.fast(plan.warmUp, organisation);
        organisation.settle(traffic.height());
        progress.accept("measuring " + plan.warm + " warm blocks");
        figures.put("warm", phase(plan.warm));
    }

    private Map<String, Object> phase(int blocks) {
        List<Peer> peers = organisation.peers();
        Optional<Namespaces> namespaces = testbed.namespaces();
        Optional<LongLine> line = testbed.sites().map(Sites::cable);
        List<ProcessLoad> loads = peers.stream().map(Peer::load).toList();
        ProcessLoad driver = new ProcessLoad(ProcessHandle.current());
        Optional<Long> sentBefore = namespaces.map(Namespaces::bytesSentToPeers);
        long outBefore = line.map(LongLine::bytesOut).orElse(0L);
        long backBefore = line.map(LongLine::bytesBack).orElse(0L);

        Delays delays = traffic.steady(blocks, organisation);

        double commits = (double) blocks * peers.size();
        Map<String, Object> phase = new LinkedHashMap<>();
        phase.put("p50_ms", delays.percentileMillis(50));
        phase.put("p99_ms", delays.percentileMillis(99));
        phase.put("max_ms", delays.longestMillis());
        phase.put("cpu_ms", loads.stream().mapToDouble(ProcessLoad::ownSeconds).sum() * 1e3 / commits);
        phase.put("busy_cores", driver.busyCores());
        namespaces.ifPresent(links -> phase.put(
                "sent_per_byte",
                (links.bytesSentToPeers() - sentBefore.orElseThrow()) / (commits * traffic.blockBytes())));
        line.ifPresent(cable -> {
            double bytes = (double) blocks * traffic.blockBytes();
            List<Peer> far = peers.stream()
                    .filter(peer -> organisation.isFar(peer.place()))
                    .toList();
            phase.put(
                    "far_p50_ms",
                    traffic.delaysFrom(traffic.height() - blocks, organisation, far)
                            .percentileMillis(50));
            phase.put("crossings_out", (cable.bytesOut() - outBefore) / bytes);
            phase.put("crossings_back", (cable.bytesBack() - backBefore) / bytes);
        });
        phase.put("anonymous_mib", organisation.network().mebibytesPerPeer());
        phase.put(
                "peak_mib",
                loads.stream().mapToDouble(ProcessLoad::peakMebibytes).sum() / peers.size());
        return phase;
    }

    void failures(LeaderTrials trials) {
        if (plan.kills > 0 && testbed.namespaces().isPresent()) {
            progress.accept("killing the leader");
            figures.put(
                    "killed_leader_s",
                    trials.kill(plan.kills, testbed.namespaces().get()));
        }
        if (plan.freezes > 0) {
            progress.accept("freezing the leader");
            figures.put("frozen_leader_s", trials.freeze(plan.freezes));
        }
    }

    /**
     * Restarts one peer while all others are stopped. Its disk space is measured last: by then it has replayed its write-ahead log, and a clean stop
     * has released what was preallocated.
     */
    void restarts() {
        if (plan.starts == 0) {
            return;
        }
        progress.accept("restarting a peer");
        Peer peer = organisation.peers().stream()
                .filter(each -> each.process().isAlive())
                .findFirst()
                .orElseThrow();
        organisation.close();
        List<Long> elapsed = new ArrayList<>();
        List<Long> cpu = new ArrayList<>();
        for (int done = 0; done < plan.starts; done++) {
            long start = System.nanoTime();
            peer.start();
            peer.awaitAnswer();
            elapsed.add(System.nanoTime() - start);
            cpu.add(Linux.cpuTime(peer.process().handle()).toNanos());
            organisation.close();
        }
        figures.put("start_cpu_s", medianSeconds(cpu));
        figures.put("first_answer_s", medianSeconds(elapsed));
        double blockBytes = (double) traffic.blockBytes() * (traffic.height() - Workload.FIRST_BLOCK);
        figures.put("disk_per_byte", Linux.bytesOnDisk(peer.data()) / blockBytes);
    }

    private static double medianSeconds(List<Long> nanos) {
        return new Delays(nanos.stream().mapToLong(Long::longValue)).percentileMillis(50) / 1e3;
    }
}
