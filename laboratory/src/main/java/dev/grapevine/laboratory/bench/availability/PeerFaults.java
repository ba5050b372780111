package dev.grapevine.laboratory.bench.availability;

import dev.grapevine.laboratory.bench.rig.Await;
import dev.grapevine.laboratory.bench.rig.Linux;
import dev.grapevine.laboratory.bench.rig.Peer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The events that stop a peer's process. Each ends when the last peer is ready again, or when a frozen peer resumes. */
final class PeerFaults {
    static final List<String> FIND_FAKETIME = List.of("faketime", "-m", "-f", "+0", "printenv", "LD_PRELOAD");

    /** This is the time between a peer's exit and its start, in which a container would be replaced. */
    private static final Duration DOWNTIME = Duration.ofSeconds(2);
    /** A restarted peer is ready for this long before the next one is stopped. */
    private static final Duration MIN_READY = Duration.ofSeconds(5);

    private static final Duration DEAD = Duration.ofSeconds(10);
    private static final Duration FROZEN = Duration.ofSeconds(20);
    /** Beyond 15 minutes, Fabric's protocol requires peers and orderers to refuse requests. */
    private static final Duration CLOCK_ERROR = Duration.ofMinutes(10);

    private static final Pattern TIME = Pattern.compile("\"time\":\\s*\"([^\"]+)\"");

    private final Fleet fleet;
    private final Trial trial;
    private long longestStop;

    PeerFaults(Fleet fleet, Trial trial) {
        this.fleet = fleet;
        this.trial = trial;
    }

    /** The peers always return with the measured release, so this is an upgrade if they have run the old one. */
    void restartInTurn() {
        inTurn(fleet.peers(), Peer::start);
    }

    /** Only Org1's peers store the collection in this event, so each needs the other for every private write. */
    void restartSiblings() {
        inTurn(fleet.peers().subList(0, 2), Peer::start);
    }

    /** Both peers of an organisation move, because the other peer would hide that a moved one cannot be reached. */
    void move() {
        inTurn(fleet.peers().subList(2, Site.PEERS), peer -> {
            String former = peer.place().host();
            fleet.move(peer);
            Trial.requireEffect(
                    !fleet.site().run(peer, "ip", "address").contains(former + "/"),
                    peer.name() + " still has its old address");
            peer.start();
        });
    }

    private void inTurn(List<Peer> peers, Consumer<Peer> start) {
        restart(peers.get(0), start);
        for (Peer peer : peers.subList(1, peers.size())) {
            Await.elapse(MIN_READY);
            restart(peer, start);
        }
    }

    private void restart(Peer peer, Consumer<Peer> start) {
        trial.strike(peer.name());
        long signalled = System.nanoTime();
        peer.process().stop();
        longestStop = Math.max(longestStop, System.nanoTime() - signalled);
        trial.note("longest_stop_s", Trial.seconds(longestStop));
        stayDown(peer, DOWNTIME);
        start.accept(peer);
        peer.awaitReady();
    }

    private static void stayDown(Peer peer, Duration time) {
        Await.elapse(time);
        Trial.requireEffect(!peer.backend().isReady(), peer.name() + " is still ready");
    }

    void kill() {
        Peer leader = fleet.leader();
        trial.strike(leader.name());
        leader.process().kill();
        stayDown(leader, DEAD);
        leader.start();
        leader.awaitReady();
    }

    void freeze() {
        Peer leader = fleet.leader();
        List<ProcessHandle> process = List.of(leader.process().handle());
        trial.strike(leader.name());
        Linux.signal("STOP", process);
        try {
            stayDown(leader, FROZEN);
        } finally {
            Linux.signal("CONT", process);
        }
    }

    /** A peer restarts with a clock that is ahead, and then with the right one. The others have then seen messages from its future. */
    void runWithWrongClock() {
        Map<String, String> ahead = Map.of(
                "LD_PRELOAD",
                Linux.run(FIND_FAKETIME, "").strip(),
                "FAKETIME",
                "+" + CLOCK_ERROR.toSeconds(),
                "FAKETIME_DONT_FAKE_MONOTONIC",
                "1",
                "FAKETIME_FORCE_MONOTONIC_FIX",
                "0");
        Peer peer = fleet.leader();
        restart(peer, stopped -> stopped.start(ahead));
        Trial.requireEffect(
                Await.within(MIN_READY, Duration.ofSeconds(1), () -> isAhead(peer)),
                peer.name() + " does not report a wrong time");
        Await.elapse(MIN_READY.multipliedBy(2));
        restart(peer, Peer::start);
    }

    private static boolean isAhead(Peer peer) {
        Matcher time = TIME.matcher(peer.backend().probe().orElse(""));
        return time.find() && Instant.parse(time.group(1)).isAfter(Instant.now().plus(CLOCK_ERROR.dividedBy(2)));
    }
}
