package dev.grapevine.cli.chaincode;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import dev.grapevine.base.Sha256;
import dev.grapevine.chaincode.hosting.LaunchSettings;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.OrdererSection.BatchLimits;
import dev.grapevine.crypto.generate.ConfigChange;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.devnet.runner.InProcessNetwork;
import dev.grapevine.devnet.runner.PeerSpec;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.metrics.PrometheusMeters;
import dev.grapevine.node.server.Ports;
import dev.grapevine.peer.GossipPeer;
import dev.grapevine.peer.PeerOptions;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.Hex;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.orderer.BroadcastResponse;
import org.hyperledger.fabric.protos.peer.ChaincodeHeaderExtension;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.ChaincodeInvocationSpec;
import org.hyperledger.fabric.protos.peer.ChaincodeProposalPayload;
import org.hyperledger.fabric.protos.peer.ChaincodeSpec;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.hyperledger.fabric.protos.peer.Proposal;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.SignedProposal;

/**
 * Two organisations and an orderer in this JVM, with TLS, and the command as their users run it. Org1 has a second peer, which is strict: it
 * has a short timeout and a time window for proposals. Org2's endorser has few places.
 */
final class ChaincodeNetwork implements AutoCloseable {
    static final ChannelId CHANNEL = new ChannelId("lab");
    static final int ORG2_CONCURRENCY = 10;

    private static final Map<String, ?> STRICT_CHAINCODES = Map.of(
            "chaincode.executetimeout",
            "3s",
            "chaincode.startuptimeout",
            "1m",
            "ledger.state.totalQueryLimit",
            100_000,
            "peer.handlers.authFilters",
            List.of("TimeWindowCheck"));

    final NetworkDescription material;
    final Peer org1;
    final Peer strict;
    final Peer org2;

    private final Path folder;
    private final StateDatabase database;
    private final LaunchSettings launch;
    private final NodeResources resources = NodeResources.create(2, 2);
    private final Block genesis;
    private final InProcessNetwork nodes;

    ChaincodeNetwork(Path folder) throws IOException {
        this(folder, StateDatabase.LEVELDB);
    }

    ChaincodeNetwork(Path folder, StateDatabase database) throws IOException {
        this(folder, database, LaunchSettings.servicesOnly());
    }

    ChaincodeNetwork(Path folder, StateDatabase database, LaunchSettings launch) throws IOException {
        this.launch = launch;
        this.database = database;
        this.folder = folder;
        org1 = new Peer(1, 0, Map.of());
        org2 = new Peer(2, 0, Map.of("peer.limits.concurrency.endorserService", ORG2_CONCURRENCY));
        strict = new Peer(1, 1, STRICT_CHAINCODES);
        material = NetworkDescription.local(folder.resolve("crypto"), 2, 2)
                .withOrderers(new Endpoint("localhost", Ports.free()))
                .withAnchorPeers(1, org1.endpoint);
        material.generate();
        genesis = GenesisBlock.of(
                material.profile(CHANNEL).withBatch(new BatchLimits(1, 10 << 20, 2 << 20, Duration.ofSeconds(1))));
        nodes = new InProcessNetwork(
                material,
                new Endpoint(PeerSpec.LOOPBACK, material.ordering().endpoint().port()),
                true,
                folder,
                List.of(genesis),
                resources);
        for (Peer peer : peers()) {
            peer.start();
            peer.running.join(genesis).join().value();
        }
        eventually(() -> assertThat(peers())
                .allSatisfy(
                        peer -> assertThat(peer.running.peers(CHANNEL).join()).hasSize(2)));
    }

    private List<Peer> peers() {
        return List.of(org1, strict, org2);
    }

    /** Waits until all peers have the blocks that any of them has. */
    void settle() {
        long height = peers().stream().mapToLong(Peer::height).max().orElseThrow();
        eventually(() -> assertThat(peers()).allMatch(peer -> peer.height() >= height));
    }

    /** Orders the channel's first configuration update, which removes Org2. */
    void removeOrg2() {
        changeApplication(application -> application.removeGroups("Org2MSP"));
    }

    /** Orders the channel's first configuration update. */
    void changeApplication(Consumer<ConfigGroup.Builder> change) {
        ChannelConfig config =
                ChannelConfig.ofBlock(genesis, SignatureProvider.fastest()).value();
        ConfigGroup root = config.message().getChannelGroup();
        ConfigGroup.Builder application = root.getGroupsOrThrow("Application").toBuilder();
        change.accept(application);
        Envelope update = ConfigChange.between(
                        config,
                        root.toBuilder()
                                .putGroups("Application", application.build())
                                .build())
                .signedBy(List.of(org1.admin(), org2.admin()));
        BroadcastResponse response = nodes.orderer().submit(update).join();
        assertThat(response.getStatus()).as(response.getInfo()).isEqualTo(Status.SUCCESS);
    }

    /** Runs a task while all threads that read clients and peers are blocked. */
    void whileNetworkThreadsAreBusy(Runnable task) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        try {
            resources.netty().group().forEach(thread -> {
                CompletableFuture<Void> busy = new CompletableFuture<>();
                thread.execute(() -> {
                    busy.complete(null);
                    done.join();
                });
                busy.join();
            });
            task.run();
        } finally {
            done.complete(null);
        }
    }

    /** Has both organisations deploy a chaincode on their first peers, and waits until these know that of each other; gives the package id. */
    String deploy(String name, int port, String... options) {
        String id = org1.deploy(name, port, options).path("package_id").asText();
        long sequence = org2.deploy(name, port, options).path("sequence").asLong();
        eventually(() -> {
            assertThat(org1.announcedBy(org2)).contains(name + ":" + sequence);
            assertThat(org2.announcedBy(org1)).contains(name + ":" + sequence);
        });
        return id;
    }

    private static SignedProposal signed(
            SigningIdentity caller, ChannelId channel, Instant time, String chaincode, String... words) {
        ByteString nonce = ByteString.copyFromUtf8(UUID.randomUUID().toString());
        ChannelHeader header = ChannelHeader.newBuilder()
                .setType(HeaderType.ENDORSER_TRANSACTION_VALUE)
                .setChannelId(channel.name())
                .setTimestamp(Timestamp.newBuilder().setSeconds(time.getEpochSecond()))
                .setTxId(Hex.of(Sha256.of(nonce, caller.serialized())))
                .setExtension(ChaincodeHeaderExtension.newBuilder()
                        .setChaincodeId(ChaincodeID.newBuilder().setName(chaincode))
                        .build()
                        .toByteString())
                .build();
        ChaincodeInvocationSpec invocation = ChaincodeInvocationSpec.newBuilder()
                .setChaincodeSpec(ChaincodeSpec.newBuilder()
                        .setInput(
                                GatewayClient.Call.of(chaincode, List.of(words)).input()))
                .build();
        ByteString proposal = Proposal.newBuilder()
                .setHeader(Header.newBuilder()
                        .setChannelHeader(header.toByteString())
                        .setSignatureHeader(SignatureHeader.newBuilder()
                                .setCreator(caller.serialized())
                                .setNonce(nonce)
                                .build()
                                .toByteString())
                        .build()
                        .toByteString())
                .setPayload(ChaincodeProposalPayload.newBuilder()
                        .setInput(invocation.toByteString())
                        .build()
                        .toByteString())
                .build()
                .toByteString();
        return SignedProposal.newBuilder()
                .setProposalBytes(proposal)
                .setSignature(caller.sign(proposal))
                .build();
    }

    @Override
    public void close() {
        try (resources) {
            nodes.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    final class Peer {
        final Endpoint endpoint = new Endpoint("localhost", Ports.free());
        final String address = endpoint.toString();
        final PrometheusMeters meters = new PrometheusMeters();
        GossipPeer running;
        Map<String, ?> privateData = Map.of();
        private final int organisation;
        private final int number;
        private final Map<String, ?> services;

        Peer(int organisation, int number, Map<String, ?> services) throws IOException {
            this.organisation = organisation;
            this.number = number;
            this.services = services;
        }

        MemberFiles member() {
            return material.peer(organisation, number);
        }

        Path files() {
            return member().directory();
        }

        Path storage() {
            return folder.resolve("peer" + organisation + number);
        }

        void start() {
            PeerOptions embedded = PeerSpec.of(member(), endpoint, storage())
                    .with("peer.gossip.bootstrap", organisation == 1 ? org1.address : address)
                    .options();
            running = GossipPeer.create(
                    embedded.with(services)
                            .with(privateData)
                            .with("ledger.state.stateDatabase", database)
                            .withLaunch(launch),
                    resources,
                    meters);
            nodes.start(running).join();
        }

        long height() {
            return running.status(CHANNEL).join().orElseThrow().height();
        }

        /** What another peer has announced, each as {@code name:sequence}. */
        List<String> announcedBy(Peer other) {
            return running.peers(CHANNEL).join().stream()
                    .filter(peer -> peer.member().endpoint().equals(other.address))
                    .flatMap(peer -> peer.chaincodes().stream())
                    .map(chaincode -> chaincode.getName() + ":" + chaincode.getVersion())
                    .toList();
        }

        /** Runs {@code grapevine chaincode} at this peer as the administrator of its organisation. */
        CommandRun run(String command, String... arguments) {
            return runAs(material.user(organisation, "Admin").directory(), command, arguments);
        }

        CommandRun runAs(Path caller, String command, String... arguments) {
            return commandAs(caller, List.of("chaincode", command), arguments);
        }

        CommandRun ledger(String command, String... arguments) {
            return command(List.of("ledger", command), arguments);
        }

        CommandRun command(List<String> command, String... arguments) {
            return commandAs(material.user(organisation, "Admin").directory(), command, arguments);
        }

        private CommandRun commandAs(Path caller, List<String> command, String... arguments) {
            List<String> words = new ArrayList<>(command);
            words.addAll(List.of(
                    "-c", CHANNEL.name(), "--peer=" + address, "--identity=" + caller, "--msp-id=" + member().mspId()));
            words.addAll(List.of(arguments));
            return CommandRun.of(words.toArray(String[]::new));
        }

        JsonNode deploy(String name, int port, String... options) {
            CommandRun run = run(
                    "deploy",
                    Stream.concat(Stream.of("-n", name, "--address=localhost:" + port, "--json"), Stream.of(options))
                            .toArray(String[]::new));
            assertThat(run.exitCode()).as(run.err()).isZero();
            settle();
            return run.json();
        }

        /** A connection of the organisation's administrator. */
        Connection connect() {
            return Connection.open(
                    address,
                    admin(),
                    new TlsFiles(
                            files().resolve("tls/ca.crt"),
                            files().resolve("tls/server.crt"),
                            files().resolve("tls/server.key")));
        }

        SigningIdentity admin() {
            return material.user(organisation, "Admin").identity();
        }

        /** Gives a proposal to the endorser itself, as Fabric's {@code peer} command and other gateways do. */
        CompletableFuture<ProposalResponse> propose(Instant time, String chaincode, String... words) {
            Connection connection = connect();
            SignedProposal signed = signed(admin(), CHANNEL, time, chaincode, words);
            return CompletableFuture.supplyAsync(
                    () -> {
                        try (connection) {
                            return EndorserGrpc.newBlockingStub(connection.channel())
                                    .processProposal(signed);
                        }
                    },
                    task -> new Thread(task).start());
        }

        CompletableFuture<ProposalResponse> propose(String chaincode, String... words) {
            return propose(Instant.now(), chaincode, words);
        }
    }
}
