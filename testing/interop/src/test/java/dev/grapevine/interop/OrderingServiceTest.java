package dev.grapevine.interop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.interop.lab.ChainComparison;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.Figures;
import dev.grapevine.interop.lab.Genesis;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.interop.lab.OrderingService;
import dev.grapevine.interop.lab.TcpStreams;
import dev.grapevine.interop.lab.WrongOrderer;
import dev.grapevine.node.Await;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Our node fetches for Org1, always, and the Go peers never do; what happens to the orderers it gets over by itself. */
@FabricScenario
class OrderingServiceTest {
    /** The longest pause between two attempts is 5 s here; a Raft orderer that starts needs about 2 s to lead. */
    private static final Duration BOUND = Duration.ofSeconds(15);

    /** How long the orderers may take to replace a leader of theirs; with BFT 20 to 40 s. */
    private static final Duration ANOTHER_LEADER = Duration.ofSeconds(90);

    private static final Map<String, String> NO_ELECTION =
            Map.of("CORE_PEER_GOSSIP_USELEADERELECTION", "false", "LAB_ORDERING", "raft");

    private static final Map<String, String> LEADER = Map.of("CORE_PEER_GOSSIP_ORGLEADER", "true");

    @Test
    void resumesWhenTheOrdererIsBackAfterAnOutage() {
        try (FabricNetwork network = FabricNetwork.start("ordering-restart", NO_ELECTION)) {
            GrapevineNode node = network.joinGrapevine(LEADER);
            network.submit(10, 1000);
            FabricNetwork.awaitHeight(BOUND, 2, List.of(node));

            network.ordering().stop("orderer");
            Await.pause(Duration.ofSeconds(20));
            network.ordering().start("orderer");
            network.ordering().submit("localhost:17050", 10, 1000);
            Figures.note("orderer back: first block", FabricNetwork.awaitHeight(BOUND, 3, List.of(node)));
            FabricNetwork.awaitHeight(BOUND, 3, network.goPeers());
            ChainComparison.assertSameChain(network.peer0(), node, 3);
        }
    }

    @Test
    void movesOnWhenTheOrdererItUsesDies() {
        Map<String, String> several = new LinkedHashMap<>(NO_ELECTION);
        several.putAll(OrderingService.several());
        try (FabricNetwork network = FabricNetwork.start("ordering-several", several)) {
            GrapevineNode node = network.joinGrapevine(LEADER);
            long height = 1;
            for (int round = 0; round < 3; round++) {
                network.submit(10, 1000);
                FabricNetwork.awaitHeight(BOUND, height + 1, List.of(node));
                network.ordering().awaitCaughtUp();
                String used = used(network, node);
                network.ordering().kill(used);
                String other = network.ordering().anotherThan(used);
                // A BFT service may have made several blocks of one submission.
                height = Math.max(network.ordering().height(other), node.height()) + 1;
                order(network, other, height);
                Figures.note(
                        "one of several orderers killed: next block",
                        FabricNetwork.awaitHeight(BOUND, height, List.of(node)));
                network.ordering().start(used);
            }
            FabricNetwork.awaitHeight(BOUND, height, network.goPeers());
            ChainComparison.assertSameChain(network.peer0(), node, height);
        }
    }

    /** Has an orderer order a block, and waits until it has that itself: what counts is the time from then. */
    private static void order(FabricNetwork network, String orderer, long height) {
        network.ordering().submit(network.ordering().address(orderer), 10, 1000);
        Await.until(
                ANOTHER_LEADER,
                orderer + " has the block",
                () -> network.ordering().height(orderer) >= height);
    }

    private static String used(FabricNetwork network, GrapevineNode node) {
        return network.ordering().names().stream()
                .filter(orderer ->
                        TcpStreams.between(node.pid(), network.ordering().pid(orderer)) > 0)
                .findFirst()
                .orElseThrow();
    }

    /** Its connections stay open. */
    @Test
    void movesOnWhenTheOrdererItUsesStandsStill() {
        Map<String, String> several = new LinkedHashMap<>(NO_ELECTION);
        several.putAll(OrderingService.several());
        try (FabricNetwork network = FabricNetwork.start("ordering-frozen", several)) {
            GrapevineNode node = network.joinGrapevine(LEADER);
            network.submit(10, 1000);
            FabricNetwork.awaitHeight(BOUND, 2, List.of(node));
            String frozen = used(network, node);
            String other = network.ordering().anotherThan(frozen);

            network.ordering().pause(frozen);
            // A Raft follower loses the envelopes that it forwards to a frozen leader, so they are repeated.
            AtomicLong nextAttempt = new AtomicLong(System.nanoTime());
            Await.until(ANOTHER_LEADER, other + " has the block", () -> {
                boolean isOrdered = network.ordering().height(other) >= 3;
                if (!isOrdered && System.nanoTime() - nextAttempt.get() >= 0) {
                    network.ordering().submit(network.ordering().address(other), 10, 1000);
                    nextAttempt.set(System.nanoTime() + Duration.ofSeconds(15).toNanos());
                }
                return isOrdered;
            });

            Duration late = FabricNetwork.awaitHeight(Duration.ofMinutes(2), 3, List.of(node));
            Figures.note("one of several orderers stands still: next block", late);
            assertThat(late).isLessThan(Duration.ofSeconds(10));
        }
    }

    @Test
    void refusesBlocksWithoutTheOrderersSignatureAndAsksAnother() {
        FabricNetwork prepared = FabricNetwork.prepare("ordering-wrong", NO_ELECTION);
        Genesis.addresses(prepared, List.of("localhost:17050", "localhost:17060"));
        try (FabricNetwork network = prepared) {
            network.up();
            network.ordering().stop("orderer");
            try (WrongOrderer wrong = WrongOrderer.start(network, 17060)) {
                network.ordering().submit("localhost:17060", 30, 1000);
                assertThat(wrong.height()).isGreaterThanOrEqualTo(4);
                GrapevineNode node = network.joinGrapevine(LEADER);
                Await.until(
                        BOUND, "a bad block is refused", () -> node.log().says("Rejected input from localhost:17060"));
                assertThat(node.height()).isEqualTo(1);

                network.ordering().start("orderer");
                network.ordering().submit("localhost:17050", 10, 1000);
                Figures.note(
                        "good orderer appears beside a bad one: first block",
                        FabricNetwork.awaitHeight(BOUND, 2, List.of(node)));
                FabricNetwork.awaitHeight(BOUND, 2, network.goPeers());
                ChainComparison.assertSameChain(network.peer0(), node, 2);
            }
        }
    }

    /** The orderer then demands a client certificate, and its hash in the request for blocks. */
    @Test
    void bindsItsRequestToItsTlsCertificate() {
        Map<String, String> mutual = new LinkedHashMap<>(NO_ELECTION);
        mutual.put("LAB_PEER_MTLS", "true");
        try (FabricNetwork network = FabricNetwork.start("ordering-binding", mutual)) {
            network.ordering().stop("orderer");
            network.ordering().start("orderer", Map.of("LAB_ORDERER_MTLS", "true"));
            GrapevineNode node = network.joinGrapevine(LEADER);
            network.ordering().submit("localhost:17050", 10, 1000);
            FabricNetwork.awaitHeight(BOUND, 2, List.of(node));
            assertThat(TcpStreams.between(node.pid(), network.ordering().pid("orderer")))
                    .isPositive();
        }
    }
}
