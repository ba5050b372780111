package dev.grapevine.interop.coexistence;

import dev.grapevine.interop.chaincode.SampleChaincode;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.node.Await;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;

/** One run of a plan: the member joins, the faults happen, and the member leaves. {@link Namespace} starts it as a process. */
public final class Scenario {
    private static final Duration MEETING_LIMIT = Duration.ofMinutes(3);
    private static final Duration PACE = Duration.ofSeconds(4);

    private final Plan plan;
    private final Workspace workspace;
    private final Peers peers;
    private final PrivateWrites writes;
    private String phase = "during the setup";

    private Scenario(Plan plan, Workspace workspace, FabricNetwork network) {
        this.plan = plan;
        this.workspace = workspace;
        this.peers = new Peers(plan, workspace.product(), network);
        this.writes = new PrivateWrites(peers);
    }

    /** The argument is the seed. */
    public static void main(String[] arguments) throws IOException {
        Plan drawn = Plan.of(Long.parseLong(arguments[0]));
        Plan plan = GrapevineNode.GO_INSTEAD ? drawn.withOnlyGoPeers() : drawn;
        System.out.println(plan);
        try (FabricNetwork network = FabricNetwork.prepare(
                plan.name(), Map.of("LAB_STOCK", "true", "LAB_ORDERING", plan.bft() ? "bft" : "raft"))) {
            Workspace workspace = new Workspace(network.folder().getParent());
            new Scenario(plan, workspace, network).outcome().write(workspace.outcome(plan));
        }
        System.exit(0);
    }

    private Outcome outcome() {
        try {
            run();
            return Outcome.HELD;
        } catch (Violation violation) {
            violation.printStackTrace();
            return new Outcome(violation.ending, phase, violation.getMessage());
        } catch (IOException | RuntimeException | AssertionError e) {
            e.printStackTrace();
            return new Outcome(Outcome.Ending.LAB_FAILED, phase, e.toString());
        }
    }

    private void run() throws IOException {
        if (peers.network.isFabric3() != plan.fabric3()) {
            throw new IllegalStateException("the release is wrong; fabric.bin must be v2.5, and fabric.bin.newer v3");
        }
        workspace.copyKeys(plan, peers.network);
        peers.startFabric();
        try (SampleChaincode chaincode = SampleChaincode.install(peers.network, peers.network.goPeers())) {
            join(chaincode);
            Faults faults = new Faults(plan, peers, writes);
            for (Plan.Step step : plan.steps()) {
                enter("during " + step.fault());
                faults.inject(step);
                enter("after " + step.fault());
                checkRecovery();
            }
            enter("when the member leaves");
            removeMember();
            enter("after the member has left");
            checkRemainingPeers();
        }
    }

    /** The member joins a working organisation, unless it is the only leader. */
    private void join(SampleChaincode chaincode) throws IOException {
        if (plan.roles() == Roles.MEMBER_LEADS) {
            addMember();
            define(chaincode);
        } else {
            define(chaincode);
            addMember();
        }
        if (plan.quiet()) {
            peers.awaitCommits(EnumSet.allOf(Seat.class));
        } else {
            checkRecovery();
        }
    }

    private void define(SampleChaincode chaincode) {
        Set<Seat> goPeers = Set.of(Seat.PEER0, Seat.PEER1, Seat.WITNESS);
        writes.orderFiller();
        peers.awaitCommits(goPeers);
        writes.define(chaincode);
        peers.awaitCommits(goPeers);
    }

    private void addMember() throws IOException {
        enter("after the member has joined");
        peers.addMember();
        peers.member.installChaincode();
        awaitMeeting();
    }

    /** Peers that pull for themselves would pass all checks without ever having met the member. */
    private void awaitMeeting() {
        Await.until(MEETING_LIMIT, "the Go peers of Org1 see all other peers", () -> {
            Await.pause(PACE);
            peers.checkAlive();
            return Stream.of(Seat.PEER0, Seat.PEER1)
                    .allMatch(seat -> peers.at(seat)
                                    .metric("gossip_membership_total_peers_known")
                                    .orElse(0)
                            >= 3);
        });
    }

    /** All peers must catch up, and then commit what Org1 endorses. */
    private void checkRecovery() {
        Set<Seat> all = EnumSet.allOf(Seat.class);
        writes.write(Seat.WITNESS);
        peers.awaitCommits(all);
        awaitMeeting();
        writes.write(peers.member.isWholePeer() ? Seat.MEMBER : Seat.PEER1);
        writes.write(Seat.PEER0);
        peers.awaitCommits(all);
    }

    private void removeMember() throws IOException {
        List<Block> witness = peers.chain(Seat.WITNESS);
        if (peers.member.isWholePeer()) {
            checkLedger(Seat.MEMBER, witness);
        }
        if (plan.leavesByKill()) {
            peers.release(Seat.MEMBER).kill();
        } else {
            peers.release(Seat.MEMBER).stop();
        }
        if (!peers.member.isWholePeer()) {
            List<Block> stored = peers.member.storedChain();
            Checks.committed(witness.size(), Map.of(Seat.MEMBER, (long) stored.size()));
            Checks.agree(Seat.MEMBER, stored, witness, false);
        }
    }

    private void checkRemainingPeers() {
        Set<Seat> supplied = plan.roles().supplied(Set.of(Seat.MEMBER));
        for (Seat gateway : List.of(Seat.WITNESS, Seat.PEER0)) {
            writes.write(supplied.contains(gateway) ? gateway : Seat.WITNESS);
            peers.awaitCommits(supplied);
        }
        List<Block> witness = peers.chain(Seat.WITNESS);
        writes.awaitValues(Seat.WITNESS, witness.size());
        checkLedger(Seat.PEER0, witness);
        checkLedger(Seat.PEER1, witness);
        peers.checkAlive();
    }

    private void checkLedger(Seat seat, List<Block> witness) {
        List<Block> chain = peers.chain(seat);
        Checks.agree(seat, chain, witness, true);
        writes.awaitValues(seat, chain.size());
    }

    private void enter(String next) {
        phase = next;
        System.out.println(Instant.now() + " " + phase + ", at height " + peers.orderedHeight());
    }
}
