package dev.grapevine.interop.lab;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.time.ClaimedTime;
import dev.grapevine.cli.demo.NodeProcess;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.node.Await;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.RecordedNetwork;
import dev.grapevine.state.deliver.SeekRequest;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.peer.ChaincodeHeaderExtension;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.hyperledger.fabric.protos.peer.ChaincodeInvocationSpec;
import org.hyperledger.fabric.protos.peer.ChaincodeProposalPayload;
import org.hyperledger.fabric.protos.peer.ChaincodeSpec;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;
import org.hyperledger.fabric.protos.peer.DeliverResponse;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.hyperledger.fabric.protos.peer.Proposal;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.SignedProposal;

/** A single Go peer of Org1 without TLS. It validates whatever blocks a {@link HandmadeOrderer} gives it. */
public final class LoneGoPeer implements AutoCloseable {

    private static final int ORDERER_PORT = 17050;
    private static final int PORT = 17151;
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final Path folder;
    private final Path program;
    private final Map<String, String> variables = new HashMap<>();
    private final Deque<Runnable> cleanups = new ArrayDeque<>();
    private final HandmadeOrderer orderer;
    private final NodeProcess process;
    private final ManagedChannel connection;
    private long logRead;

    /** Returns the {@code peer} program of {@code fabric.bin}, and that of {@code fabric.bin.newer} if it is given. */
    public static List<Path> programs() {
        Path usual = FabricPrograms.required().binary("peer");
        String newer = System.getProperty("fabric.bin.newer", "");
        return newer.isEmpty()
                ? List.of(usual)
                : List.of(usual, Path.of(newer, "peer").toAbsolutePath());
    }

    /** Returns an empty directory of this name below {@code fabric.work}. */
    public static Path workFolder(String name) {
        return Folders.fresh(FabricPrograms.required().work().resolve(name));
    }

    /** Changes the peer's files and variables before it starts. */
    public interface Preparation {
        void apply(Path msp, Map<String, String> variables) throws IOException;
    }

    /** Starts the orderer and the peer. */
    public LoneGoPeer(Path program, Path folder, StateDatabase database, Preparation preparation) throws IOException {
        this.program = program;
        this.folder = folder;
        try {
            Path keys = configure();
            if (database == StateDatabase.COUCHDB) {
                CouchDb couchDb = new CouchDb(folder);
                cleanups.push(couchDb::close);
                variables.putAll(couchDb.variables());
            }
            orderer = HandmadeOrderer.start(Block.getDefaultInstance(), HandmadeChannel.ORDERER, ORDERER_PORT);
            cleanups.push(orderer::close);
            Path msp = keys.resolve("peers/peer0.org1.example/msp");
            variables.put("CORE_PEER_MSPCONFIGPATH", msp.toString());
            preparation.apply(msp, variables);
            process = new NodeProcess("peer", List.of(program.toString(), "node", "start"), variables, log());
            process.start();
            cleanups.push(process::kill);
            variables.put(
                    "CORE_PEER_MSPCONFIGPATH",
                    keys.resolve("users/Admin@org1.example/msp").toString());
            connection = NettyChannelBuilder.forAddress("127.0.0.1", PORT)
                    .usePlaintext()
                    .maxInboundMessageSize(Integer.MAX_VALUE)
                    .build();
            cleanups.push(connection::shutdownNow);
            await("the peer listens", () -> {
                connection.resetConnectBackoff();
                return connection.getState(true) == ConnectivityState.READY;
            });
        } catch (IOException | RuntimeException | AssertionError e) {
            close();
            throw e;
        }
    }

    public LoneGoPeer(Path program, Path folder, StateDatabase database) throws IOException {
        this(program, folder, database, (_, _) -> {});
    }

    /** Writes Fabric's sample {@code core.yaml} into a directory, without Docker and with a builder for chaincode services. */
    public static void writeCoreYaml(Path folder) throws IOException {
        String sample =
                Files.readString(FabricPrograms.required().sampleConfiguration().resolve("core.yaml"));
        Files.writeString(
                folder.resolve("core.yaml"),
                sample.replace("endpoint: unix:///var/run/docker.sock", "endpoint:")
                        .replace(
                                "/opt/hyperledger/ccaas_builder",
                                ServedChaincodes.configure(folder).toString())
                        .replace(
                                "addressOverrides:\n",
                                "addressOverrides: [{from: 'orderer:7050', to: '127.0.0.1:" + ORDERER_PORT + "'}]\n"));
    }

    /** Writes the peer's files, and returns the directory of its organisation's keys. */
    private Path configure() throws IOException {
        Files.createDirectories(folder.resolve("logs"));
        writeCoreYaml(folder);
        variables.put("FABRIC_CFG_PATH", folder.toString());
        variables.put("CORE_PEER_LOCALMSPID", "Org1MSP");
        variables.put("CORE_PEER_FILESYSTEMPATH", folder.resolve("data").toString());
        variables.put(
                "CORE_LEDGER_SNAPSHOTS_ROOTDIR", folder.resolve("snapshots").toString());
        variables.put("CORE_PEER_GOSSIP_PVTDATA_PULLRETRYTHRESHOLD", "0s");
        variables.put("CORE_PEER_GOSSIP_PVTDATA_RECONCILIATIONENABLED", "false");
        for (String key : List.of("LISTENADDRESS", "ADDRESS", "GOSSIP_BOOTSTRAP")) {
            variables.put("CORE_PEER_" + key, "127.0.0.1:" + PORT);
        }
        variables.put("CORE_PEER_CHAINCODELISTENADDRESS", "127.0.0.1:" + (PORT + 1));
        variables.put("CORE_OPERATIONS_LISTENADDRESS", "127.0.0.1:" + (PORT + 2));
        return HandmadeChannel.ORG1.writeTo(folder);
    }

    private List<String> command(String... arguments) {
        return Stream.concat(Stream.of(program.toString()), Stream.of(arguments))
                .toList();
    }

    private void await(String what, BooleanSupplier condition) {
        Await.until(PATIENCE, what, () -> {
            if (!process.isAlive()) {
                throw new AssertionError("the Go peer ended before " + what + ":\n" + process.lastWords());
            }
            return condition.getAsBoolean();
        });
    }

    private Path log() {
        return folder.resolve("logs/peer.log");
    }

    /** Returns what the peer has logged since the last call. */
    public String newLog() throws IOException {
        try (InputStream log = Files.newInputStream(log())) {
            log.skipNBytes(logRead);
            byte[] added = log.readAllBytes();
            logRead += added.length;
            return new String(added, StandardCharsets.ISO_8859_1);
        }
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Returns the response, or throws a {@code StatusRuntimeException} if the call fails. */
    public ProposalResponse propose(SignedProposal proposal) {
        return EndorserGrpc.newBlockingStub(connection)
                .withDeadlineAfter(PATIENCE)
                .processProposal(proposal);
    }

    /** Returns a call of {@code cscc} by any creator. */
    public static SignedProposal proposal(
            String channel, ByteString creator, UnaryOperator<ByteString> signer, ByteString... arguments) {
        ChaincodeID cscc = ChaincodeID.newBuilder().setName("cscc").build();
        ByteString nonce = ByteString.copyFromUtf8(UUID.randomUUID().toString());
        ChannelHeader.Builder header = ChannelHeader.newBuilder()
                .setType(HeaderType.ENDORSER_TRANSACTION_VALUE)
                .setChannelId(channel)
                .setTxId(Hex.of(Sha256.of(nonce, creator)))
                .setExtension(ChaincodeHeaderExtension.newBuilder()
                        .setChaincodeId(cscc)
                        .build()
                        .toByteString());
        ChaincodeInvocationSpec call = ChaincodeInvocationSpec.newBuilder()
                .setChaincodeSpec(ChaincodeSpec.newBuilder()
                        .setChaincodeId(cscc)
                        .setInput(ChaincodeInput.newBuilder().addAllArgs(List.of(arguments))))
                .build();
        ByteString proposal = Proposal.newBuilder()
                .setHeader(header(header, creator, nonce).toByteString())
                .setPayload(ChaincodeProposalPayload.newBuilder()
                        .setInput(call.toByteString())
                        .build()
                        .toByteString())
                .build()
                .toByteString();
        return SignedProposal.newBuilder()
                .setProposalBytes(proposal)
                .setSignature(signer.apply(proposal))
                .build();
    }

    private static Header header(ChannelHeader.Builder header, ByteString creator, ByteString nonce) {
        return Header.newBuilder()
                .setChannelHeader(header.setTimestamp(ClaimedTime.toMessage(Instant.now()))
                        .build()
                        .toByteString())
                .setSignatureHeader(SignatureHeader.newBuilder()
                        .setCreator(creator)
                        .setNonce(nonce)
                        .build()
                        .toByteString())
                .build();
    }

    /** Returns the peer's response to a request to join a channel. */
    public Response askToJoin(Block genesis) {
        SigningIdentity admin = HandmadeChannel.ADMIN1;
        return propose(proposal(
                        "",
                        admin.serialized(),
                        admin::sign,
                        ByteString.copyFromUtf8("JoinChain"),
                        genesis.toByteString()))
                .getResponse();
    }

    /** Joins a channel, or throws an {@link IllegalStateException} if the peer refuses. */
    public Channel join(String name, Block genesis) {
        Channel channel = new Channel(name, orderer.begin(name, genesis));
        Response response = askToJoin(genesis);
        if (response.getStatus() != Status.SUCCESS_VALUE) {
            throw new IllegalStateException(response.getMessage());
        }
        channel.follow();
        return channel;
    }

    /** A channel that the peer has joined. */
    public final class Channel {
        private final BlockingQueue<Block> committed = new LinkedBlockingQueue<>();
        private final String name;
        private final HandmadeOrderer chain;

        private Channel(String name, HandmadeOrderer chain) {
            this.name = name;
            this.chain = chain;
        }

        public HandmadeOrderer orderer() {
            return chain;
        }

        private void follow() {
            ChannelHeader.Builder header = ChannelHeader.newBuilder()
                    .setType(HeaderType.DELIVER_SEEK_INFO_VALUE)
                    .setChannelId(name);
            DeliverGrpc.newStub(connection)
                    .deliver(new StreamObserver<>() {
                        @Override
                        public void onNext(DeliverResponse response) {
                            if (response.hasBlock()) {
                                committed.add(response.getBlock());
                            }
                        }

                        @Override
                        public void onError(Throwable cause) {
                            // The wait for the next block fails.
                        }

                        @Override
                        public void onCompleted() {}
                    })
                    .onNext(HandmadeChannel.ADMIN1.envelope(
                            header(header, HandmadeChannel.ADMIN1.serialized(), ByteString.EMPTY),
                            SeekRequest.blocks(new ChannelId(name), 1)
                                    .seekInfo()
                                    .toByteString()));
        }

        /** Returns the next block that the peer commits, or nothing if the peer ends or takes too long. */
        public Optional<Block> next(Duration patience) throws InterruptedException {
            Block block = null;
            for (long tenth = 0; block == null && tenth < patience.toSeconds() * 10 && process.isAlive(); tenth++) {
                block = committed.poll(100, TimeUnit.MILLISECONDS);
            }
            return Optional.ofNullable(block);
        }

        /** Orders the next block, and returns it as the peer has committed it. */
        public Block commit(String description, List<ByteString> entries) throws InterruptedException {
            chain.order(entries);
            return next(PATIENCE)
                    .orElseThrow(() -> new AssertionError(
                            "the Go peer did not commit '" + description + "':\n" + process.lastWords()));
        }

        /** Takes a snapshot after the last block, and returns its hash. */
        public String snapshot() {
            String block = Long.toString(chain.height() - 1);
            Command.succeed(
                    folder,
                    variables,
                    command(
                            "snapshot",
                            "submitrequest",
                            "-c",
                            name,
                            "-b",
                            block,
                            "--peerAddress",
                            "127.0.0.1:" + PORT));
            Path metadata = folder.resolve(
                    Path.of("snapshots", "completed", name, block, "_snapshot_additional_metadata.json"));
            await("it took a snapshot", () -> Files.exists(metadata));
            return RecordedNetwork.json(metadata).required("snapshot_hash").asText();
        }
    }

    @Override
    public void close() {
        cleanups.forEach(Runnable::run);
    }
}
