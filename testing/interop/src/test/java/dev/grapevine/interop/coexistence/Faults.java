package dev.grapevine.interop.coexistence;

import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.interop.lab.OrderingService;
import dev.grapevine.node.Await;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Injects a fault, checks the peers that still have a source meanwhile, and ends the fault. No fault spans ten blocks, which is as many as a Go
 * follower can recover without state transfer.
 */
record Faults(Plan plan, Peers peers, PrivateWrites writes) {
    private static final Duration LEADER_POLL = Duration.ofSeconds(2);

    void inject(Plan.Step step) {
        Duration length = step.length();
        switch (step.fault()) {
            case SHORT_OUTAGE, LONG_OUTAGE -> stopOrderers(length);
            case FULL_DISK -> fillDisk(length);
            case MEMBER_KILLED -> kill(Seat.MEMBER, length);
            case PEER0_KILLED -> kill(Seat.PEER0, length);
            case PEER1_KILLED -> kill(Seat.PEER1, length);
            case MEMBER_FROZEN -> freezeMember(length);
            case MEMBER_UNROUTED -> cutRoute(Routes.MEMBER, Set.of(Seat.MEMBER), length);
            case GO_PEERS_UNROUTED -> cutRoute(Routes.GO_PEERS, Set.of(Seat.PEER0, Seat.PEER1), length);
            case GO_PEERS_START_LATE -> startGoPeersLate(length);
        }
    }

    private void stopOrderers(Duration length) {
        peers.stopOrderers();
        Await.pause(length);
        peers.startOrderers();
        peers.allowBackoff(length);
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

    private void kill(Seat seat, Duration length) {
        peers.release(seat).kill();
        carryOn(without(seat), length);
        peers.start(seat);
    }

    private void freezeMember(Duration length) {
        peers.at(Seat.MEMBER).pause();
        carryOn(without(Seat.MEMBER), length);
        peers.at(Seat.MEMBER).resume();
    }

    private void cutRoute(int group, Set<Seat> seats, Duration length) {
        Routes routes = new Routes(peers.network);
        routes.cut(group);
        // An elected Go leader without a route keeps its place for an hour, so only Grapevine owes the others blocks.
        boolean mayStall = plan.roles() == Roles.ELECTED && plan.member() == MemberKind.GO;
        carryOn(mayStall ? Set.of(Seat.WITNESS) : plan.roles().supplied(seats), length);
        routes.restore();
        peers.allowBackoff(length);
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

    private void fillDisk(Duration length) {
        // A Go peer exits when it cannot write, and its operator restarts it.
        boolean exits = plan.member() == MemberKind.GO;
        LabPeer member = exits ? peers.release(Seat.MEMBER) : peers.at(Seat.MEMBER);
        peers.member.limitFileSize("0");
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
