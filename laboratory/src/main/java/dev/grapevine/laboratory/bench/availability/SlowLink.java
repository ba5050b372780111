package dev.grapevine.laboratory.bench.availability;

import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.cli.demo.PeerStatus;
import dev.grapevine.laboratory.bench.rig.Await;
import dev.grapevine.laboratory.bench.rig.Linux;
import dev.grapevine.laboratory.bench.rig.LoadChaincode;
import dev.grapevine.laboratory.bench.rig.Peer;
import dev.grapevine.laboratory.bench.rig.Testbed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The event in which a follower misses large blocks and returns behind a slow link. It ends when the follower is level, or after a limit. */
record SlowLink(Fleet fleet, Trial trial) {
    private static final int BLOCKS = 6;
    private static final long BITS_PER_SECOND = 4_000_000;
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration INTERVAL = Duration.ofMillis(250);
    private static final Pattern SENT = Pattern.compile("Sent (\\d+) bytes");
    private static final Pattern THROTTLED = Pattern.compile("overlimits [1-9]");

    void catchUp() {
        Peer leader = fleet.leader();
        Peer follower = fleet.partner(leader);
        trial.strike(follower.name());
        follower.process().stop();
        List<Long> missed = writeLargeBlocks(new GatewayClient(leader.backend().connection(), Testbed.CHANNEL));
        String link = fleet.site().namespaces().linkTo(Site.index(follower));
        tc("qdisc add dev " + link + " root tbf rate " + BITS_PER_SECOND + "bit burst 64k latency 100ms");
        try {
            follower.start();
            watch(follower, missed);
            String statistics = tc("qdisc show dev " + link);
            Trial.requireEffect(THROTTLED.matcher(statistics).find(), "no packet was delayed");
            SENT.matcher(statistics)
                    .results()
                    .findFirst()
                    .ifPresent(sent -> trial.note("link_bytes", Long.parseLong(sent.group(1))));
        } finally {
            tc("qdisc delete dev " + link + " root");
        }
    }

    /** Returns the numbers of the blocks. */
    private static List<Long> writeLargeBlocks(GatewayClient gateway) {
        List<String> ids = new ArrayList<>();
        for (int block = 0; block < BLOCKS; block++) {
            GatewayClient.Endorsed endorsed =
                    gateway.endorse(GatewayClient.Call.of(LoadChaincode.NAME, List.of(LoadChaincode.LARGE)), List.of());
            gateway.submit(endorsed);
            ids.add(endorsed.id());
        }
        return ids.stream().map(id -> gateway.status(id).getBlockNumber()).toList();
    }

    /** The time runs from the follower's first response, and only the incompressible large values count as useful bytes. */
    private void watch(Peer follower, List<Long> missed) {
        Await.until(
                follower.name() + " does not answer",
                INTERVAL,
                () -> follower.status().isPresent());
        long start = System.nanoTime();
        List<PeerStatus> seen = new ArrayList<>();
        boolean caughtUp = Await.within(LIMIT, INTERVAL, () -> {
            follower.status().ifPresent(seen::add);
            return received(missed, seen) == BLOCKS;
        });
        double seconds = Trial.seconds(System.nanoTime() - start);
        trial.note("caught_up", caughtUp);
        trial.note("catch_up_s", seconds);
        trial.note(
                "link_use_percent",
                100.0 * received(missed, seen) * LoadChaincode.LARGE_BYTES * Byte.SIZE / (seconds * BITS_PER_SECOND));
        if (fleet.isGossip()) {
            trial.note("led_while_behind", seen.stream().anyMatch(PeerStatus::leader));
        }
        if (caughtUp && Await.within(LIMIT, INTERVAL, () -> isLevel(follower))) {
            trial.note("level_s", Trial.seconds(System.nanoTime() - start));
        }
    }

    /** Whether the follower also has the blocks that were ordered meanwhile, except for one that may be in flight. */
    private boolean isLevel(Peer follower) {
        long height = fleet.partner(follower).status().map(PeerStatus::height).orElse(Long.MAX_VALUE);
        return follower.status().filter(status -> status.height() + 1 >= height).isPresent();
    }

    private static long received(List<Long> missed, List<PeerStatus> seen) {
        long height = seen.stream().mapToLong(PeerStatus::height).max().orElse(0);
        return missed.stream().filter(block -> block < height).count();
    }

    private static String tc(String command) {
        return Linux.run(List.of("tc", "-s", "-batch", "-"), command + "\n");
    }
}
