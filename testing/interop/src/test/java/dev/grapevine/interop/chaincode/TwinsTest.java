package dev.grapevine.interop.chaincode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.Figures;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.interop.lab.Organisation;
import dev.grapevine.interop.load.Seed;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.node.Await;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.peer.ChaincodeActionPayload;
import org.hyperledger.fabric.protos.peer.ChaincodeEndorsedAction;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.hyperledger.fabric.protos.peer.Proposal;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.Transaction;
import org.hyperledger.fabric.protos.peer.TransactionAction;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A Go peer and our node run the same contracts, on the official shims for Java and for Node.js, which call each other. Every proposal goes
 * to both peers, and every transaction needs both endorsements. {@code -Dinterop.operations} says how many operations are made.
 */
@FabricScenario
class TwinsTest {
    private static final int OPERATIONS = Integer.getInteger("interop.operations", 5_000);
    private static final int CLIENTS = 20;
    private static final int JAVA_PORT = 17191;
    private static final int NODE_PORT = 17192;
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final List<String> TWINS = List.of("java", "node");

    private final AtomicInteger lostByShim = new AtomicInteger();
    private FabricNetwork network;
    private ShimProcesses shims;
    private List<LabPeer> peers;

    @Test
    @Tag("endorsement-results")
    void equalPayloadsValidTransactionsAndEqualCommitHashes() throws Exception {
        assumeTrue(ShimProcesses.samples().isPresent(), ShimProcesses.MISSING);
        try (FabricNetwork started = FabricNetwork.start("twins");
                ShimProcesses contracts = new ShimProcesses(started)) {
            network = started;
            shims = contracts;
            network.peer1().stop();
            peers = List.of(network.joinGrapevine(), network.peer0());
            shims.java(List.of(javaTwin()), JAVA_PORT, deploy("java", JAVA_PORT), Map.of());
            shims.node(nodeTwin(), NODE_PORT, deploy("node", NODE_PORT), Map.of());

            // While a further peer connects, the Java shim drops the messages of the peers that are connected.
            for (LabPeer peer : peers) {
                network.chaincodeCommand(peer, "query", FabricNetwork.CHANNEL, List.of("-n", "java", "run", "get,key"));
            }

            long begun = System.nanoTime();
            runClients(Seed.of("twins"));

            long height = peers.get(0).height();
            assertThat(ClaimedVerdict.of(peers.get(0).block(height - 1)).commitHash())
                    .isNotEmpty()
                    .isEqualTo(ClaimedVerdict.of(peers.get(1).block(height - 1)).commitHash());
            Figures.note(
                    "twins: " + OPERATIONS + " operations in " + height + " blocks, " + lostByShim
                            + " lost by the Java shim",
                    Duration.ofNanos(System.nanoTime() - begun));
        }
    }

    /** The contract alone, since the shim looks for contracts in all of its class path. */
    private Path javaTwin() throws IOException {
        Path classes = network.folder().resolve("java-twin");
        Path file = classes.resolve(TwinContract.class.getName().replace('.', '/') + ".class");
        Files.createDirectories(file.getParent());
        copy("TwinContract.class", file);
        return classes;
    }

    private Path nodeTwin() throws IOException {
        Path module = Files.createDirectories(network.folder().resolve("node-twin"));
        copy("twin.js", module.resolve("index.js"));
        Files.writeString(
                module.resolve("package.json"), "{\"name\": \"twin\", \"version\": \"1.0.0\", \"main\": \"index.js\"}");
        Files.createSymbolicLink(module.resolve("node_modules"), ShimProcesses.nodeModules());
        return module;
    }

    private static void copy(String resource, Path to) throws IOException {
        try (InputStream content = TwinsTest.class.getResourceAsStream(resource)) {
            Files.copy(content, to);
        }
    }

    private String deploy(String name, int port) throws IOException {
        Path collections = Files.writeString(
                network.folder().resolve("collections.json"),
                "[{\"name\": \"secrets\", \"policy\": \"OR('Org1MSP.member')\"}]");
        List<String> definition = List.of(
                "-n",
                name,
                "--address=127.0.0.1:" + port,
                "--policy=AND('Org1MSP.peer', 'Org1MSP.peer')",
                "--collections=" + collections);
        network.chaincodeCommand(
                peers.get(0),
                "deploy",
                FabricNetwork.CHANNEL,
                Stream.concat(
                                definition.stream(),
                                Stream.of("--install-on=" + peers.get(1).address()))
                        .toList());
        FabricNetwork.awaitHeight(SOON, peers.get(0).height(), List.of(network.peer0(), network.peer0OfOrg2()));
        Await.until(
                SOON, "Org2 sees Org1", () -> network.peer0OfOrg2().members().containsPeersByOrg("Org1MSP"));
        String deployed = network.chaincodeCommand(network.peer0OfOrg2(), "deploy", FabricNetwork.CHANNEL, definition);
        FabricNetwork.awaitHeight(SOON, network.peer0OfOrg2().height(), peers);
        return ShimProcesses.packageId(deployed);
    }

    private void runClients(Random seed) throws Exception {
        String keyPolicy = Base64.getEncoder()
                .encodeToString(SignaturePolicy.outOf(1, List.of(SignaturePolicy.role("Org1MSP", MSPRoleType.PEER)))
                        .toByteArray());
        List<Callable<Void>> clients = new ArrayList<>();
        for (int client = 0; client < CLIENTS; client++) {
            RandomPrograms programs = new RandomPrograms(new Random(seed.nextLong()), "c" + client + "-", keyPolicy);
            clients.add(() -> runClient(programs));
        }
        ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
        try {
            for (Future<Void> client : threads.invokeAll(clients)) {
                client.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private Void runClient(RandomPrograms programs) throws IOException {
        Organisation org1 = peers.get(0).organisation();
        SigningIdentity user = org1.identity(org1.user("User1").resolve("msp"));
        try (Connection ours = org1.connectAs("User1", peers.get(0));
                Connection theirs = org1.connectAs("User1", peers.get(1))) {
            for (String twin : TWINS) {
                assertThat(transact(user, ours, theirs, twin, programs.fill())).doesNotContain("refused");
            }
            for (int count = 0; count < OPERATIONS / RandomPrograms.OPERATIONS / CLIENTS; count++) {
                String program = programs.next(TWINS.get(1 - count % 2));
                String read = transact(user, ours, theirs, TWINS.get(count % 2), program);
                if (!program.contains("page,") && !program.contains("secrets,")) {
                    assertThat(read).as(program).doesNotContain("refused");
                }
            }
        }
        return null;
    }

    /** Has both peers endorse a program and commit it; gives what the contract has read. */
    private String transact(SigningIdentity user, Connection ours, Connection theirs, String twin, String program)
            throws IOException {
        GatewayClient gateway = new GatewayClient(ours, FabricNetwork.CHANNEL);
        GatewayClient.Proposed proposed = gateway.propose(GatewayClient.Call.of(twin, List.of("run", program)));
        ProposalResponse own = EndorserGrpc.newBlockingStub(ours.channel()).processProposal(proposed.signed());
        ProposalResponse other = EndorserGrpc.newBlockingStub(theirs.channel()).processProposal(proposed.signed());
        if (!own.getResponse().equals(other.getResponse()) && shims.hasLost(JAVA_PORT, proposed.id())) {
            lostByShim.incrementAndGet();
            return transact(user, ours, theirs, twin, program);
        }

        assertThat(own.getResponse()).as(program).isEqualTo(other.getResponse());
        assertThat(own.getResponse().getStatus())
                .as(own.getResponse().getMessage())
                .isEqualTo(200);
        assertThat(own.getPayload()).as(program).isEqualTo(other.getPayload());

        Proposal proposal = Proposal.parseFrom(proposed.signed().getProposalBytes());
        Header header = Header.parseFrom(proposal.getHeader());
        ChaincodeActionPayload action = ChaincodeActionPayload.newBuilder()
                .setChaincodeProposalPayload(proposal.getPayload())
                .setAction(ChaincodeEndorsedAction.newBuilder()
                        .setProposalResponsePayload(own.getPayload())
                        .addEndorsements(own.getEndorsement())
                        .addEndorsements(other.getEndorsement()))
                .build();
        Transaction transaction = Transaction.newBuilder()
                .addActions(TransactionAction.newBuilder()
                        .setHeader(header.getSignatureHeader())
                        .setPayload(action.toByteString()))
                .build();
        long block = gateway.commit(
                new GatewayClient.Endorsed(proposed.id(), user.envelope(header, transaction.toByteString())));
        assertThat(new GatewayClient(theirs, FabricNetwork.CHANNEL)
                        .status(proposed.id())
                        .getResult())
                .as("in block " + block)
                .isEqualTo(TxValidationCode.VALID);
        return own.getResponse().getPayload().toStringUtf8();
    }
}
