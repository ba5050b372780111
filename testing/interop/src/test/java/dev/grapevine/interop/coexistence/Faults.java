package dev.grapevine.interop.coexistence;

import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.interop.lab.OrderingService;
import dev.grapevine.node.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Injects a fault, checks the peers that still have a source meanwhile, and ends the fault. No fault spans ten blocks, which is as many as a Go
 * follower can recover without state transfer.
 */
record Faults(Plan plan, Peers peers, PrivateWrites writes) {
    private static final Duration LEADER_POLL = Duration.ofSeconds(2);
    private static final Set<Seat> GO_PEERS = Set.of(Seat.PEER0, Seat.PEER1);

    void inject(Plan.Step step) {
        switch (step.fault()) {
            case SHORT_OUTAGE, LONG_OUTAGE -> stopOrderers(step.length(), step.overlap());
            case FULL_DISK -> fillDisk(step);
            case MEMBER_KILLED -> kill(Seat.MEMBER, step);
            case PEER0_KILLED -> kill(Seat.PEER0, step);
            case PEER1_KILLED -> kill(Seat.PEER1, step);
            case MEMBER_FROZEN -> freezeMember(step);
            case MEMBER_UNROUTED -> cutRoute(Routes.MEMBER, Set.of(Seat.MEMBER), step);
            case GO_PEERS_UNROUTED -> cutRoute(Routes.GO_PEERS, GO_PEERS, step);
            case GO_PEERS_START_LATE -> startGoPeersLate(step.length());
        }
    }

    private void add(Overlap overlap) {
        switch (overlap) {
            case NONE -> {}
            case MEMBER_RESTARTS -> restart(Seat.MEMBER);
            case PEER0_RESTARTS -> restart(Seat.PEER0);
            case ORDERERS_RESTART -> stopOrderers(Duration.ZERO, Overlap.NONE);
        }
    }

    private void restart(Seat seat) {
        peers.release(seat).kill();
        peers.start(seat);
    }

    /** The second fault comes at the end, so that a restarted peer knows nothing of the outage. */
    private void stopOrderers(Duration length, Overlap overlap) {
        long start = System.nanoTime();
        peers.stopOrderers();
        Await.pause(length);
        add(overlap);
        peers.startOrderers();
        peers.allowBackoff(Duration.ofNanos(System.nanoTime() - start));
        if (plan.bft()) {
            Await.until(Duration.ofMinutes(3), "all orderers have a new block", this::orderAtAllOrderers);
        }
    }

    /** The BFT orderer that starts last can miss a block, and needs another one to notice. Its readers would seem to be at fault. */
    private boolean orderAtAllOrderers() {
        writes.orderFiller();
        Await.pause(Duration.ofSeconds(10));
        OrderingService ordering = peers.network.ordering();
        return ordering.names().stream().mapToLong(ordering::height).distinct().count() == 1;
    }

    private void kill(Seat seat, Plan.Step step) {
        peers.release(seat).kill();
        add(step.overlap());
        carryOn(without(seat), step.length());
        peers.start(seat);
    }

    private void freezeMember(Plan.Step step) {
        peers.at(Seat.MEMBER).pause();
        add(step.overlap());
        carryOn(without(Seat.MEMBER), step.length());
        peers.at(Seat.MEMBER).resume();
    }

    private void cutRoute(int group, Set<Seat> seats, Plan.Step step) {
        long start = System.nanoTime();
        Routes routes = new Routes(peers.network);
        routes.cut(group);
        add(step.overlap());
        // An elected Go leader without a route keeps its place for an hour, so only Grapevine owes the others blocks.
        boolean mayStall = plan.roles() == Roles.ELECTED && plan.member() == MemberKind.GO;
        carryOn(mayStall ? Set.of(Seat.WITNESS) : plan.roles().supplied(seats), step.length());
        if (seats.equals(GO_PEERS) && !plan.pushes() && !plan.stateTransfer() && plan.member() != MemberKind.GO) {
            Checks.lackNewestBlock(
                    peers.orderedHeight(),
                    Map.of(Seat.PEER0, peers.height(Seat.PEER0), Seat.PEER1, peers.height(Seat.PEER1)));
        }
        routes.restore();
        peers.allowBackoff(Duration.ofNanos(System.nanoTime() - start));
    }

    /** Restarts the whole organisation. The member comes first, and is alone while blocks are ordered. */
    private void startGoPeersLate(Duration length) {
        List.of(Seat.PEER0, Seat.PEER1, Seat.MEMBER)
                .forEach(seat -> peers.release(seat).stop());
        peers.start(Seat.MEMBER);
        // Without the anchor peer, the member may find nobody who has private data, and a Go peer would wait for it.
        writes.orderFiller();
        writes.orderFiller();
        peers.awaitCommits(without(Seat.PEER0, Seat.PEER1));
        Await.pause(length);
        peers.start(Seat.PEER0);
        peers.start(Seat.PEER1);
    }

    private void fillDisk(Plan.Step step) {
        Duration length = step.length();
        // A Go peer exits when it cannot write, and its operator restarts it.
        boolean exits = plan.member() == MemberKind.GO;
        LabPeer member = exits ? peers.release(Seat.MEMBER) : peers.at(Seat.MEMBER);
        peers.member.limitFileSize("0");
        add(step.overlap());
        carryOn(without(Seat.MEMBER), Duration.ZERO);
        if (plan.roles() == Roles.ELECTED) {
            watchLeaders(length);
        } else {
            Await.pause(length);
        }
        carryOn(without(Seat.MEMBER), Duration.ZERO);
        if (peers.height(Seat.MEMBER) >= peers.orderedHeight()) {
            throw new IllegalStateException("the member commits although its disk should be full");
        }
        if (exits) {
            member.kill();
            peers.start(Seat.MEMBER);
        } else {
            peers.member.limitFileSize("unlimited");
        }
    }

    /** A Go peer must come to lead, and the member must not take that place back. */
    private void watchLeaders(Duration length) {
        peers.eventually(() -> Checks.ledByGoPeer(peers.leaders()));
        for (long polls = length.dividedBy(LEADER_POLL); polls > 0; polls--) {
            Await.pause(LEADER_POLL);
            if (peers.at(Seat.MEMBER).leads()) {
                Checks.ledByGoPeer(peers.leaders());
            }
        }
    }

    private Set<Seat> without(Seat... impaired) {
        return plan.roles().supplied(Set.of(impaired));
    }

    /** Orders two blocks early in a fault, which the given peers must commit before it ends. */
    private void carryOn(Set<Seat> supplied, Duration length) {
        writes.write(Seat.WITNESS);
        Await.pause(length.dividedBy(4));
        writes.write(Seat.WITNESS);
        Await.pause(length.minus(length.dividedBy(4)));
        peers.awaitCommits(supplied);
    }
}
