package dev.grapevine.interop.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.BlockClient;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.interop.lab.ChannelAdministration;
import dev.grapevine.interop.lab.Command;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.GoRelease;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.interop.lab.Organisation;
import dev.grapevine.interop.lab.RawBroadcast;
import dev.grapevine.ledger.compose.DefinedChaincode;
import dev.grapevine.node.Await;
import dev.grapevine.proto.ChannelId;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.BlockMetadata;
import org.hyperledger.fabric.protos.common.BlockMetadataIndex;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Test;

/** Executes the migration of docs/operate/channel-changes.md beside three Go peers and a Grapevine peer, while transactions arrive. */
@FabricScenario
class MigrationPageTest {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final List<String> ORDERERS = List.of("orderer", "orderer1", "orderer2", "orderer3");

    /** Each peer pulls for itself, as in Fabric's sample configuration. */
    private static final Map<String, String> PULLING = Map.of(
            "CORE_PEER_GOSSIP_USELEADERELECTION",
            "false",
            "CORE_PEER_GOSSIP_ORGLEADER",
            "true",
            "CORE_PEER_GOSSIP_STATE_ENABLED",
            "false",
            "CORE_PEER_DELIVERYCLIENT_BLOCKGOSSIPENABLED",
            "false",
            "CORE_PEER_DELIVERYCLIENT_POLICY",
            "cluster");

    private final AtomicInteger taken = new AtomicInteger();
    private FabricNetwork network;
    private PageShell shell;
    private List<String> running = ORDERERS.subList(0, 3);
    private long sequence;

    @Test
    void migratesUnderLoad() throws IOException {
        assumeTrue(GoRelease.given().major() >= 3, "BFT needs Fabric v3");
        try (FabricNetwork started =
                        FabricNetwork.start("migration", Map.of("LAB_ORDERING", "raft3", "LAB_GOSSIP", "false"));
                ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor()) {
            network = started;
            List<LabPeer> peers = Stream.<LabPeer>concat(
                            network.goPeers().stream(), Stream.of(network.joinGrapevine(PULLING)))
                    .toList();
            Iterator<String> blocks = PageShell.migration();
            setUpShell(blocks.next());
            useGlobalAddresses();
            ScheduledFuture<?> submitting = load.scheduleWithFixedDelay(this::submit, 0, 200, TimeUnit.MILLISECONDS);

            step(blocks.next());
            step(blocks.next());
            network.ordering().start("orderer3");
            running = ORDERERS;
            step(blocks.next());
            step(blocks.next());
            assertThat(step(blocks.next())).contains("changes the consensus type from etcdraft to BFT");
            ORDERERS.forEach(network.ordering()::stop);
            ORDERERS.forEach(network.ordering()::start);
            Await.until(
                    PATIENCE,
                    "the orderers serve the channel",
                    () -> ORDERERS.stream().allMatch(this::hasTheUpdate));
            int underRaft = taken.get();
            step(blocks.next());

            assertThat(blocks).isExhausted();
            assertThat(underRaft).isPositive();
            Await.until(PATIENCE, "BFT takes transactions", () -> taken.get() > underRaft + 20);
            assertThat(submitting.cancel(false))
                    .as("the load has run all the time")
                    .isTrue();
            Await.until(
                    PATIENCE,
                    "all peers have the same chain, which ends with transactions under BFT",
                    () -> peers.stream().map(LabPeer::tip).distinct().count() == 1
                            && ChannelAdministration.sequence(network.grapevine()) == sequence
                            && network.grapevine().height()
                                    > network.grapevine()
                                                    .ask(client -> client.block(FabricNetwork.CHANNEL, "config"))
                                                    .getHeader()
                                                    .getNumber()
                                            + 1);
            for (long number = 1; number < network.grapevine().height(); number++) {
                long block = number;
                FabricNetwork.awaitHeight(PATIENCE, block + 1, peers);
                assertThat(results(network.grapevine(), block))
                        .as("block %d", block)
                        .isEqualTo(results(network.peer0(), block));
            }
            assertThat(shell.run("grapevine ledger show -c lab --from 0 --json --trusted-block " + network.genesis()))
                    .as("an export from a Go peer that is verified across the switch")
                    .satisfies(export ->
                            assertThat(export.exit()).as(export.errors()).isZero());
            assertThat(results(network.grapevine(), network.grapevine().height() - 1)
                            .getFirst()
                            .byteAt(0))
                    .isEqualTo((byte) TxValidationCode.VALID_VALUE);
        }
    }

    private static List<ByteString> results(LabPeer peer, long number) {
        BlockMetadata metadata = peer.block(number).getMetadata();
        return List.of(
                metadata.getMetadata(BlockMetadataIndex.TRANSACTIONS_FILTER_VALUE),
                metadata.getMetadata(BlockMetadataIndex.COMMIT_HASH_VALUE));
    }

    private void setUpShell(String functions) throws IOException {
        shell = new PageShell(network);
        shell.define(functions);
        Path identities = Files.createDirectories(shell.folder.resolve("identities"));
        Path nodes = network.orderers().folder().resolve("orderers");
        for (String name : ORDERERS) {
            String host = "orderer" + ORDERERS.indexOf(name) + ".orderer.lab";
            Files.copy(
                    nodes.resolve(host + "/msp/signcerts/" + host + "-cert.pem"),
                    identities.resolve(network.ordering().address(name)));
        }
        shell.variables.putAll(Map.of(
                "ORDERER_ADMIN", network.orderers().user("Admin").resolve("msp").toString(),
                "IDENTITIES", identities.toString(),
                "NEW_HOST", "localhost",
                "NEW_PORT", "17080",
                "NEW_TLS", nodes.resolve("orderer3.orderer.lab/tls/server.crt").toString()));
    }

    /** Makes the channel one that began under Fabric v1.4. */
    private void useGlobalAddresses() {
        step("""
                prepare '.channel_group |= (.values.OrdererAddresses = .groups.Orderer.groups.OrdererOrg.values.Endpoints + {mod_policy: "/Channel/Orderer/Admins"}
                  | del(.groups.Orderer.groups.OrdererOrg.values.Endpoints))'
                check && peer channel signconfigtx -f update.pb && as_org2 peer channel signconfigtx -f update.pb && as_orderer submit
                """);
    }

    private String step(String block) {
        Command.Result result = shell.run(block);
        assertThat(result.exit()).as(block + result.output() + result.errors()).isZero();
        sequence++;
        Await.until(
                PATIENCE,
                "the orderers have configuration " + sequence,
                () -> running.stream().allMatch(this::hasTheUpdate));
        return result.output();
    }

    private boolean hasTheUpdate(String orderer) {
        try (Connection connection =
                network.orderers().connect(network.ordering().address(orderer), network.orderers())) {
            return ChannelConfig.ofBlock(
                                    BlockClient.ofOrderer(connection).configuration(FabricNetwork.CHANNEL),
                                    SignatureProvider.bouncyCastle())
                            .value()
                            .sequence()
                    == sequence;
        } catch (CommandFailure notYet) {
            return false;
        }
    }

    /** Defines a further chaincode, which is valid without any process. The orderers refuse it during the maintenance. */
    private void submit() {
        Organisation org1 = network.peer0().organisation();
        Organisation org2 = network.peer0OfOrg2().organisation();
        Envelope definition = new DefinedChaincode(
                        new ChannelId(FabricNetwork.CHANNEL),
                        "load" + System.nanoTime(),
                        org1.admin(),
                        List.of(
                                org1.identity(org1.peer("peer0").resolve("msp")),
                                org2.identity(org2.peer("peer0").resolve("msp"))))
                .definition();
        try {
            if (RawBroadcast.submit(
                                    network.ordering().address("orderer"),
                                    network.orderers(),
                                    definition.toByteString())
                            .getStatus()
                    == Status.SUCCESS) {
                taken.incrementAndGet();
            }
        } catch (StatusRuntimeException restarting) {
            assertThat(restarting.getStatus().getCode())
                    .isIn(
                            io.grpc.Status.Code.UNAVAILABLE,
                            io.grpc.Status.Code.CANCELLED,
                            io.grpc.Status.Code.DEADLINE_EXCEEDED);
        }
    }
}
