package dev.grapevine.interop.distance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.grapevine.gossipservice.supply.Duty;
import dev.grapevine.interop.chaincode.SampleChaincode;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.Figures;
import dev.grapevine.interop.lab.GatewayConnection;
import dev.grapevine.interop.lab.GoPeer;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.interop.lab.Leadership;
import dev.grapevine.interop.lab.OrderingService;
import dev.grapevine.laboratory.bench.rig.Line;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.hyperledger.fabric.client.CommitException;
import org.hyperledger.fabric.client.GatewayException;
import org.hyperledger.fabric.client.Network;
import org.junit.jupiter.api.Test;

/** A long line that loses some packets is healthy: nobody is declared dead, nobody stands in, and each call succeeds and is ordered once. */
@FabricScenario
class DistanceTest {
    private static final Line LINE = new Line(Duration.ofMillis(250), 100, 1);
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String PUBLIC = "sample";
    private static final String PRIVATE = "private";
    private static final int ROUNDS = 5;
    private static final int CALLS_OF_A_ROUND = 3;

    /** A transaction has its value four times, so this makes a block that gossip treats as large. */
    private static final int LARGE_VALUE_BYTES = 18_000;

    @Test
    void theNetworkStaysCalmUnderAGoLeaderAndUnderOurs() throws IOException {
        assumeTrue(FarPorts.isPossible(), "needs a network namespace of its own");
        // With the lab's shorter tick, a lost packet could cost a Raft follower its leader, and it would end its
        // streams.
        Map<String, String> settings = new HashMap<>(OrderingService.several());
        settings.put("LAB_RAFT_TICK", "500ms");
        try (FabricNetwork network = FabricNetwork.start("distance", settings);
                SampleChaincode chaincode = SampleChaincode.install(network, network.goPeers())) {
            chaincode.define(PUBLIC, SampleChaincode.BOTH);
            chaincode.defineWithPrivateData(PRIVATE, 1, network.peer0().address());
            FarPorts.move(network.folder(), LINE, addresses(network));
            List<GrapevineNode> ours = List.of(network.replace(network.peer0()), network.joinGrapevine());
            ours.forEach(chaincode::installOn);
            GoPeer go = network.peer1();
            List<LabPeer> organisation = List.of(go, ours.get(0), ours.get(1));

            Leadership.awaitSettled(go, organisation);
            staysCalm(network, ours, go);

            go.stop();
            Leadership.awaitOne(ours);
            // In an election at this distance, the returning peer may win before it hears of a leader.
            go.start(Map.of("CORE_PEER_GOSSIP_USELEADERELECTION", "false", "CORE_PEER_GOSSIP_ORGLEADER", "false"));
            // A lost packet can let both of ours win the election, so the first winner may step down.
            LabPeer leader = Leadership.awaitSettled(organisation);
            assertThat(leader).isIn(ours);
            staysCalm(network, ours, leader);
        }
    }

    private static List<String> addresses(FabricNetwork network) {
        return Stream.concat(
                        network.ordering().names().stream().map(network.ordering()::address),
                        Stream.concat(network.goPeers().stream(), Stream.of(network.grapevine()))
                                .map(LabPeer::address))
                .toList();
    }

    private static void staysCalm(FabricNetwork network, List<GrapevineNode> ours, LabPeer leader) {
        GoPeer witness = network.peer0OfOrg2();
        List<LabPeer> all = List.of(ours.get(0), ours.get(1), network.peer1(), witness);
        FabricNetwork.awaitMembers(SOON, all.size() - 1, all);
        long first = network.ordering().names().stream()
                .mapToLong(network.ordering()::height)
                .max()
                .orElseThrow();
        FabricNetwork.awaitHeight(SOON, first, all);
        all.forEach(peer -> peer.log().mark());

        long start = System.nanoTime();
        List<CompletableFuture<Void>> clients = ours.stream()
                .map(peer -> CompletableFuture.runAsync(() -> call(peer), task -> new Thread(task, "client").start()))
                .toList();
        clients.forEach(CompletableFuture::join);
        Figures.note("calls at a distance while " + leader + " leads", Duration.ofNanos(System.nanoTime() - start));

        long height = ours.stream().mapToLong(LabPeer::height).max().orElseThrow();
        FabricNetwork.awaitHeight(SOON, height, all);
        assertThat(LongStream.range(first, witness.height())
                        .map(number -> witness.block(number).getData().getDataCount())
                        .sum())
                .as("ordered transactions")
                .isEqualTo((long) ours.size() * ROUNDS * CALLS_OF_A_ROUND);
        for (LabPeer peer : all) {
            assertThat(peer.log().lines()).as("the log of %s", peer).noneMatch(DistanceTest::isAlarm);
        }
        assertThat(Leadership.leaders(all.subList(0, 3))).isEqualTo(List.of(leader));
    }

    /** The first phrase is ours, and the second is Fabric's. */
    private static boolean isAlarm(String line) {
        return line.contains("Peer is offline")
                || line.contains("peers went offline")
                || Stream.of(Duty.values()).filter(Duty::standsIn).anyMatch(duty -> line.contains(duty.describe()));
    }

    /** Submits a small, a large and a private write in each round. None is repeated. */
    private static void call(GrapevineNode gateway) {
        byte[] noise = new byte[LARGE_VALUE_BYTES * 3 / 4];
        try (GatewayConnection connection = GatewayConnection.open(gateway, "User1")) {
            Network channel = connection.network();
            for (int round = 0; round < ROUNDS; round++) {
                new SplittableRandom().nextBytes(noise);
                String value = Base64.getEncoder().encodeToString(noise);
                String key = UUID.randomUUID().toString();
                channel.getContract(PUBLIC).submitTransaction("put", key, "small");
                channel.getContract(PUBLIC).submitTransaction("put", key, value);
                channel.getContract(PRIVATE)
                        .newProposal("hide")
                        .addArguments("shared", "1")
                        .putTransient("key", key)
                        .putTransient("value", value)
                        .build()
                        .endorse()
                        .submit();
            }
        } catch (GatewayException | CommitException e) {
            throw new AssertionError("a call to " + gateway + " has failed", e);
        }
    }
}
