package dev.grapevine.interop.coexistence;

import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.node.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.hyperledger.fabric.protos.common.Block;

/** Starts, stops and observes the processes of a run, and knows which of them should be alive. */
final class Peers {
    /** How long a check may fail, beyond the time that a Go peer's backoff can add. */
    private static final Duration LIMIT = Duration.ofSeconds(Long.getLong("coexistence.limit", 120));

    private static final Duration POLL = Duration.ofSeconds(1);

    final FabricNetwork network;
    final Member member;

    private final Plan plan;
    private final Map<String, Long> processIds = new HashMap<>();
    private Duration backoff = Duration.ZERO;

    Peers(Plan plan, Product product, FabricNetwork network) {
        this.plan = plan;
        this.network = network;
        this.member = new Member(plan, product, network);
    }

    LabPeer at(Seat seat) {
        return switch (seat) {
            case PEER0 -> network.peer0();
            case PEER1 -> network.peer1();
            case MEMBER -> network.grapevine();
            case WITNESS -> network.peer0OfOrg2();
        };
    }

    void startFabric() {
        network.ordering().up();
        network.ordering()
                .names()
                .forEach(name -> processIds.put(name, network.ordering().pid(name)));
        List.of(Seat.PEER0, Seat.PEER1, Seat.WITNESS).forEach(this::start);
    }

    void addMember() throws IOException {
        member.join();
        watch(Seat.MEMBER);
    }

    void start(Seat seat) {
        if (seat == Seat.MEMBER) {
            member.start();
        } else {
            Map<String, String> settings = plan.goSettings(seat);
            if (seat != Seat.WITNESS) {
                settings.put("LAB_GROUP", Integer.toString(Routes.GO_PEERS));
            }
            at(seat).start(settings);
        }
        watch(seat);
    }

    private void watch(Seat seat) {
        processIds.put(seat.name(), at(seat).pid());
    }

    /** Allows a peer, which must have lived until now, to exit. Returns that peer. */
    LabPeer release(Seat seat) {
        checkAlive();
        processIds.remove(seat.name());
        return at(seat);
    }

    void stopOrderers() {
        checkAlive();
        for (String name : network.ordering().names()) {
            processIds.remove(name);
            network.ordering().kill(name);
        }
    }

    void startOrderers() {
        for (String name : network.ordering().names()) {
            network.ordering().start(name);
            processIds.put(name, network.ordering().pid(name));
        }
    }

    void checkAlive() {
        Checks.alive(processIds);
    }

    /** Extends the deadlines, because a Go peer's backoff grows with the time in which it has reached no orderer. */
    void allowBackoff(Duration outage) {
        backoff = outage;
    }

    /** Repeats a check until it holds. It fails at the deadline, or as soon as a process has died. */
    void eventually(Runnable check) {
        long start = System.nanoTime();
        while (true) {
            checkAlive();
            Duration waited = Duration.ofNanos(System.nanoTime() - start);
            try {
                check.run();
                return;
            } catch (Violation violation) {
                if (waited.compareTo(LIMIT.plus(backoff)) > 0) {
                    throw violation;
                }
            }
            Await.pause(POLL.plus(waited.dividedBy(20)));
        }
    }

    /** Waits until the peers have committed all that is ordered. */
    void awaitCommits(Set<Seat> seats) {
        long ordered = orderedHeight();
        if (ordered == 0) {
            throw new IllegalStateException("no orderer reports its height");
        }
        Map<Seat, Long> heights = new EnumMap<>(Seat.class);
        seats.forEach(seat -> heights.put(seat, 0L));
        eventually(() -> {
            heights.replaceAll((seat, known) -> known >= ordered ? known : height(seat));
            Checks.committed(ordered, heights);
        });
    }

    /** Returns 0 if the peer does not respond. The metric is cheaper than a query, but a Go peer lacks it until its first commit. */
    long height(Seat seat) {
        return (long) at(seat).metric("gossip_state_height").orElseGet(at(seat)::height);
    }

    long orderedHeight() {
        return network.ordering().names().stream()
                .mapToLong(network.ordering()::height)
                .max()
                .orElseThrow();
    }

    Set<Seat> leaders() {
        Set<Seat> leaders = EnumSet.of(Seat.PEER0, Seat.PEER1, Seat.MEMBER);
        leaders.removeIf(seat -> !at(seat).leads());
        return leaders;
    }

    List<Block> chain(Seat seat) {
        return Await.result(
                "reading the chain of " + seat,
                () -> at(seat).ask(client -> LongStream.range(
                                0, client.info(FabricNetwork.CHANNEL).getHeight())
                        .mapToObj(number -> client.block(FabricNetwork.CHANNEL, number))
                        .toList()));
    }
}
