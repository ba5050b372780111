package dev.grapevine.interop.lab;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.ClaimedTime;
import dev.grapevine.cli.demo.NodeProcess;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.node.Await;
import dev.grapevine.proto.RecordedNetwork;
import dev.grapevine.state.deliver.SeekRequest;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;
import org.hyperledger.fabric.protos.peer.DeliverResponse;

/** A single Go peer without TLS on a {@link HandmadeChannel}. It validates whatever blocks a {@link HandmadeOrderer} gives it. */
public final class LoneGoPeer implements AutoCloseable {

    private static final int ORDERER_PORT = 17050;
    private static final int PORT = 17151;
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final String CHANNEL = HandmadeChannel.NAME.name();

    private final Path folder;
    private final Path program;
    private final Map<String, String> variables = new HashMap<>();
    private final BlockingQueue<Block> committed = new LinkedBlockingQueue<>();
    private final Deque<Runnable> cleanups = new ArrayDeque<>();
    private final HandmadeOrderer orderer;
    private final NodeProcess process;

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

    /** Starts the orderer and the peer, and joins the peer to the channel. */
    public LoneGoPeer(Path program, Path folder, Block genesis, StateDatabase database) throws IOException {
        this.program = program;
        this.folder = folder;
        try {
            Path keys = configure();
            if (database == StateDatabase.COUCHDB) {
                CouchDb couchDb = new CouchDb(folder);
                cleanups.push(couchDb::close);
                variables.putAll(couchDb.variables());
            }
            orderer = HandmadeOrderer.start(genesis, HandmadeChannel.ORDERER, ORDERER_PORT);
            cleanups.push(orderer::close);
            variables.put(
                    "CORE_PEER_MSPCONFIGPATH",
                    keys.resolve("peers/peer0.org1.example/msp").toString());
            process = new NodeProcess(
                    "peer", List.of(program.toString(), "node", "start"), variables, folder.resolve("logs/peer.log"));
            process.start();
            cleanups.push(process::kill);
            variables.put(
                    "CORE_PEER_MSPCONFIGPATH",
                    keys.resolve("users/Admin@org1.example/msp").toString());
            await(
                    "the peer listens",
                    () -> Command.run(folder, variables, command("channel", "list"))
                                    .exit()
                            == 0);
            Path block = Files.write(folder.resolve("genesis.block"), genesis.toByteArray());
            Command.succeed(folder, variables, command("channel", "join", "-b", block.toString()));
            follow();
        } catch (IOException | RuntimeException | AssertionError e) {
            close();
            throw e;
        }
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

    private void follow() {
        ManagedChannel connection =
                NettyChannelBuilder.forAddress("127.0.0.1", PORT).usePlaintext().build();
        cleanups.push(connection::shutdownNow);
        ChannelHeader header = ChannelHeader.newBuilder()
                .setType(HeaderType.DELIVER_SEEK_INFO_VALUE)
                .setChannelId(CHANNEL)
                .setTimestamp(ClaimedTime.toMessage(Instant.now()))
                .build();
        SignatureHeader signer = SignatureHeader.newBuilder()
                .setCreator(HandmadeChannel.ADMIN1.serialized())
                .build();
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
                        // The wait for the next block fails, and reports the peer's log.
                    }

                    @Override
                    public void onCompleted() {}
                })
                .onNext(HandmadeChannel.ADMIN1.envelope(
                        Header.newBuilder()
                                .setChannelHeader(header.toByteString())
                                .setSignatureHeader(signer.toByteString())
                                .build(),
                        SeekRequest.blocks(HandmadeChannel.NAME, 1).seekInfo().toByteString()));
    }

    /** Orders the next block, and returns it as the peer has committed it. */
    public Block commit(String description, List<ByteString> entries) throws InterruptedException {
        orderer.order(entries);
        for (long second = 0; second < PATIENCE.toSeconds() && process.isAlive(); second++) {
            Block block = committed.poll(1, TimeUnit.SECONDS);
            if (block != null) {
                return block;
            }
        }
        throw new AssertionError("the Go peer did not commit '" + description + "':\n" + process.lastWords());
    }

    /** Takes a snapshot after the last block, and returns its hash. */
    public String snapshot() {
        String block = Long.toString(orderer.height() - 1);
        Command.succeed(
                folder,
                variables,
                command("snapshot", "submitrequest", "-c", CHANNEL, "-b", block, "--peerAddress", "127.0.0.1:" + PORT));
        Path metadata =
                folder.resolve(Path.of("snapshots", "completed", CHANNEL, block, "_snapshot_additional_metadata.json"));
        await("it took a snapshot", () -> Files.exists(metadata));
        return RecordedNetwork.json(metadata).required("snapshot_hash").asText();
    }

    @Override
    public void close() {
        cleanups.forEach(Runnable::run);
    }
}
