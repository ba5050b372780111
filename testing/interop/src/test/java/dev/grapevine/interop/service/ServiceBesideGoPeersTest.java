package dev.grapevine.interop.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.crypto.generate.ConfigEdits;
import dev.grapevine.interop.chaincode.SampleChaincode;
import dev.grapevine.interop.lab.ChannelAdministration;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.GatewayConnection;
import dev.grapevine.interop.lab.GoPeer;
import dev.grapevine.interop.lab.Leadership;
import dev.grapevine.interop.lab.SteadyLoad;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.node.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.hyperledger.fabric.client.Contract;
import org.hyperledger.fabric.client.GatewayException;
import org.hyperledger.fabric.client.SubmittedTransaction;
import org.hyperledger.fabric.client.Transaction;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** A gossip service lives through one story in Org1, so the tests run in order. */
@FabricScenario
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ServiceBesideGoPeersTest {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String CHAINCODE = "sample";

    /** A Go endorser may pick one of two organisations for only an eighth of its pushes. */
    private static final int WRITES = 60;

    @AutoClose
    private FabricNetwork network;

    @AutoClose
    private SampleChaincode chaincode;

    @AutoClose
    private ReplicaProcess service;

    @BeforeAll
    void start() throws IOException {
        network = FabricNetwork.start(
                "gossip-service",
                Map.of(
                        "LAB_GOSSIP",
                        "true",
                        "CORE_PEER_GOSSIP_RECONNECTINTERVAL",
                        "3s",
                        "CORE_PEER_GOSSIP_STATE_CHECKINTERVAL",
                        "2s",
                        "CORE_PEER_GOSSIP_PVTDATA_PULLRETRYTHRESHOLD",
                        "1s"));
        Await.until(
                SOON,
                "a Go peer leads",
                () -> network.peer0().leads() || network.peer1().leads());
        service = new ReplicaProcess(network);
        service.reachOnlyPeers();
        service.start();
        chaincode = SampleChaincode.install(network, endorsers());
        chaincode.defineWithCollections(CHAINCODE, 1, network.peer0().address(), """
                [{"name": "shared", "policy": "OR('Org1MSP.member', 'Org2MSP.member')", "requiredPeerCount": 1, "maxPeerCount": 1}]
                """);
    }

    private List<GoPeer> endorsers() {
        return List.of(network.peer0(), network.peer0OfOrg2());
    }

    /** Orders at least so many blocks, and returns a height that the chain has then reached. */
    private long order(int blocks) {
        long height = network.peer0OfOrg2().height() + blocks;
        network.submit(10 * blocks, 500);
        FabricNetwork.awaitHeight(SOON, height, endorsers());
        return height;
    }

    private void awaitService(long height) {
        Await.until(SOON, "the service has " + height + " blocks", () -> service.height() >= height);
    }

    @Test
    @Order(1)
    void followsAGoLeader() {
        // A peer that starts may elect itself, and yields at the leader's next declaration.
        Await.until(Leadership.BOUND, "the service follows", () -> !service.leads());
        awaitService(order(3));
        assertThat(service.leads()).isFalse();
    }

    @Test
    @Order(2)
    void catchesUpFromGoPeersAfterAPartition() {
        FabricNetwork.awaitMembers(SOON, 3, List.of(network.peer0()));
        service.reachNobody();
        long height = order(25);
        FabricNetwork.awaitMembers(SOON, 2, network.goPeers());
        assertThat(service.height()).isLessThan(height - 20);
        service.reachOnlyPeers();
        awaitService(height);
    }

    @Test
    @Order(3)
    void leadsGoFollowersIfItIsToldToPush() throws Exception {
        service.kill();
        service.start("peer.deliveryclient.blockGossipEnabled=true");
        service.reachEverybody();
        network.peer1().stop();
        network.peer0().stop();
        Await.until(SOON, "the service leads", service::leads);

        network.peer0().start();
        Await.until(Leadership.BOUND, "the Go peer follows", network.peer0()::follows);
        order(3);
        try (GatewayConnection client = GatewayConnection.forLoad(network.peer0())) {
            Contract contract = client.network().getContract(CHAINCODE);
            List<Transaction> rivals = new ArrayList<>();
            for (String amount : List.of("1", "2")) {
                rivals.add(contract.newProposal("add")
                        .addArguments("sum", amount)
                        .build()
                        .endorse());
            }
            assertThat(commit(rivals))
                    .containsExactlyInAnyOrder(TxValidationCode.VALID, TxValidationCode.MVCC_READ_CONFLICT);
        }
        assertThat(service.leads()).isTrue();
        assertThat(network.peer0().leads()).isFalse();
        long height = order(1);
        assertThat(results(network.peer0(), height)).isEqualTo(results(network.peer0OfOrg2(), height));
    }

    /** The endorser picks the service or Org2's anchor peer, which the service does not see in gossip. */
    @Test
    @Order(4)
    void privateWritesSucceedWithoutAnExternalEndpoint() throws Exception {
        writePrivately(network.peer0(), network.peer0OfOrg2());
    }

    @Test
    @Order(5)
    void appliesAConfigurationBlock() {
        new ChannelAdministration(network).change(ConfigEdits.anchors("Org1", List.of(17151, 17161)));
        Await.until(SOON, "the service knows the new anchor peer", () -> service.log.says("{localhost 17161}"));
        awaitService(order(2));
    }

    @Test
    @Order(6)
    void survivesAKillUnderLoad() throws IOException {
        try (SteadyLoad load = SteadyLoad.on(network, Duration.ofMillis(25))) {
            awaitService(service.height() + 5);
            service.kill();
            long reported = service.height();
            assertThat(service.start("peer.gossip.externalEndpoint=" + ReplicaProcess.ADDRESS))
                    .isGreaterThanOrEqualTo(reported);
            load.stop();
        }
        awaitService(order(1));
    }

    @Test
    @Order(7)
    void isNeverAnEndorser() throws Exception {
        for (GoPeer peer : endorsers()) {
            Await.until(SOON, peer + " sees the service", () -> network.lists(peer, ReplicaProcess.ADDRESS));
            assertThat(network.discover(
                            peer, "endorsers", "--channel=" + FabricNetwork.CHANNEL, "--chaincode=" + CHAINCODE))
                    .contains(network.peer0().address())
                    .doesNotContain(ReplicaProcess.ADDRESS);
        }
        GoPeer gateway = network.peer0OfOrg2();
        gateway.log().mark();
        try (GatewayConnection client = GatewayConnection.withNativeSigner(gateway, "User1")) {
            for (int call = 0; call < 10; call++) {
                client.network()
                        .getContract(CHAINCODE)
                        .newProposal("put")
                        .addArguments("key", "value")
                        .setEndorsingOrganizations("Org1MSP")
                        .build()
                        .endorse();
            }
            assertThat(gateway.log().warnings("[gateway]", ReplicaProcess.ADDRESS))
                    .isEmpty();

            // A Go gateway assumes that every member has the system chaincodes, and must move on if it tries the
            // service.
            for (int call = 0; call < 10; call++) {
                assertThat(client.network()
                                .getContract("qscc")
                                .newProposal("GetChainInfo")
                                .addArguments(FabricNetwork.CHANNEL)
                                .setEndorsingOrganizations("Org1MSP")
                                .build()
                                .evaluate())
                        .isNotEmpty();
            }
        }
    }

    @Test
    @Order(8)
    void privateWritesOfAnotherOrganisationSucceed() throws Exception {
        writePrivately(network.peer0OfOrg2(), network.peer0());
    }

    @Test
    @Order(9)
    void servesANewGoPeerThatHasNoOtherSource() {
        long height = order(1);
        awaitService(height);
        List<ClaimedVerdict> expected = results(network.peer0OfOrg2(), height);
        endorsers().forEach(GoPeer::kill);
        network.ordering().names().forEach(network.ordering()::kill);
        GoPeer newcomer = network.peer1();
        newcomer.wipe();
        newcomer.start(Map.of("CORE_PEER_GOSSIP_BOOTSTRAP", ReplicaProcess.ADDRESS));
        FabricNetwork.awaitHeight(SOON, height, List.of(newcomer));
        assertThat(results(newcomer, height)).isEqualTo(expected);
        assertThat(answeredPulls(newcomer))
                .as("pulls that have ended before their timeout")
                .isPositive();
    }

    private void writePrivately(GoPeer endorser, GoPeer member) throws Exception {
        FabricNetwork.awaitMembers(SOON, 2, List.of(endorser));
        double pulls = answeredPulls(member);
        List<String> keys = IntStream.range(0, WRITES)
                .mapToObj(number -> endorser + "-" + number)
                .toList();
        try (GatewayConnection client = GatewayConnection.forLoad(endorser)) {
            List<Transaction> writes = new ArrayList<>();
            List<String> failures = new ArrayList<>();
            for (String key : keys) {
                try {
                    writes.add(client.network()
                            .getContract(CHAINCODE)
                            .newProposal("hide")
                            .addArguments("shared", "1")
                            .putTransient("key", key)
                            .putTransient("value", "value of " + key)
                            .setEndorsingOrganizations(
                                    endorser.organisation().mspId().name())
                            .build()
                            .endorse());
                } catch (GatewayException e) {
                    failures.add(e.getDetails().toString());
                }
            }
            assertThat(failures).as("%d failed endorsements", failures.size()).isEmpty();
            assertThat(commit(writes)).containsOnly(TxValidationCode.VALID);
        }
        FabricNetwork.awaitHeight(SOON, endorser.height(), List.of(member));
        try (GatewayConnection client = GatewayConnection.withNativeSigner(member, "User1")) {
            for (String key : keys) {
                assertThat(client.network()
                                .getContract(CHAINCODE)
                                .newProposal("recall")
                                .addArguments(key)
                                .setEndorsingOrganizations(
                                        member.organisation().mspId().name())
                                .build()
                                .evaluate())
                        .asString(StandardCharsets.UTF_8)
                        .isEqualTo("value of " + key);
            }
        }
        assertThat(answeredPulls(member))
                .as("every acknowledged copy existed, so nothing was pulled")
                .isEqualTo(pulls);
    }

    private static double answeredPulls(GoPeer peer) {
        return peer.metric("gossip_privdata_pull_duration_count").orElse(0);
    }

    private static List<TxValidationCode> commit(List<Transaction> transactions) throws GatewayException {
        List<SubmittedTransaction> submitted = new ArrayList<>();
        for (Transaction transaction : transactions) {
            submitted.add(transaction.submitAsync());
        }
        List<TxValidationCode> codes = new ArrayList<>();
        for (SubmittedTransaction transaction : submitted) {
            codes.add(transaction.getStatus().getCode());
        }
        return codes;
    }

    /** Returns the validation codes and the commit hash of each block after the first. */
    private static List<ClaimedVerdict> results(GoPeer peer, long height) {
        List<ClaimedVerdict> results = peer.ask(client -> LongStream.range(1, height)
                .mapToObj(number -> ClaimedVerdict.of(client.block(FabricNetwork.CHANNEL, number)))
                .toList());
        assertThat(results).noneMatch(result -> result.commitHash().isEmpty());
        return results;
    }
}
