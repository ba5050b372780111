package dev.grapevine.cli.demo;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.OrdererClient;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.client.StateClient;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.cli.console.Installation;
import dev.grapevine.crypto.config.OrdererSection.BatchLimits;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.msp.X509SigningIdentity;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.compose.DefinedChaincode;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Envelope;

/** The processes of a demonstration and the calls to them. Closing it ends them all. */
public final class DemoNetwork implements AutoCloseable {
    public static final String CHANNEL = "demo";
    static final String CHAINCODE = "demo";
    private static final int HEAP_MIB = 512;
    private static final int BATCH_BYTES = 90 << 20;
    /** Each envelope becomes a block of its own. */
    private static final BatchLimits BATCH = new BatchLimits(1, BATCH_BYTES, BATCH_BYTES, Duration.ofMillis(200));

    private final NetworkDescription network;
    private final Path genesis;
    private final NodeProcess orderer;
    private final List<DemoPeer> peers = new ArrayList<>();
    private final List<NodeProcess> contracts = new CopyOnWriteArrayList<>();
    private final DefinedChaincode chaincode;
    private final Thread onExit = new Thread(this::killAll, "demo cleanup");
    private volatile Runnable afterKill = () -> {};

    DemoNetwork(Path folder, int count, int peerHeapMebibytes) throws IOException {
        this.genesis = folder.resolve(CHANNEL + ".block");
        for (int number = 0; number < count; number++) {
            peers.add(new DemoPeer(folder.resolve("peer" + number), Ports.free(), Ports.free(), peerHeapMebibytes));
        }
        this.network = NetworkDescription.local(folder.resolve("crypto"), 1, count)
                .withOrderers(new Endpoint("localhost", Ports.free()))
                .withAnchorPeers(1, peers.get(0).endpoint());
        network.generate();
        Files.write(
                genesis,
                GenesisBlock.of(network.profile(new ChannelId(CHANNEL)).withBatch(BATCH))
                        .toByteArray());
        // Two peers to begin with, so that a restarted one finds the others whoever else is down.
        String bootstrap = peers.stream().limit(2).map(DemoPeer::address).collect(Collectors.joining(" "));
        for (int number = 0; number < count; number++) {
            peers.get(number).configure(network.peer(1, number), bootstrap);
        }
        this.orderer = new NodeProcess("orderer", ordererCommand(folder), Map.of(), folder.resolve("orderer.log"));
        this.chaincode = new DefinedChaincode(
                new ChannelId(CHANNEL),
                CHAINCODE,
                identity(network.user(1, "User1")),
                List.of(identity(network.peer(1, 0))));
        Runtime.getRuntime().addShutdownHook(onExit);
    }

    /** Makes all that they need below {@code folder}; nothing runs yet. */
    public static DemoNetwork create(Path folder, int count) {
        if (Files.exists(folder.resolve(CHANNEL + ".block"))) {
            throw new CommandFailure(
                    folder + " holds the network of an earlier demo; remove it, or name another directory");
        }
        try {
            return new DemoNetwork(folder, count, HEAP_MIB);
        } catch (IOException e) {
            throw new CommandFailure("cannot prepare the network in " + folder, e);
        }
    }

    private List<String> ordererCommand(Path folder) {
        MemberFiles own = network.orderer();
        return command(
                "orderer",
                "start",
                "--listen=127.0.0.1:" + network.ordering().endpoint().port(),
                "--dir=" + folder.resolve("orderer"),
                "--msp-dir=" + own.msp(),
                "--msp-id=" + own.mspId(),
                "--tls-cert=" + own.tls().resolve("server.crt"),
                "--tls-key=" + own.tls().resolve("server.key"),
                "--genesis=" + genesis);
    }

    /** Runs this very command in another process, with the options that {@code config/launch} has for nodes. */
    static List<String> command(String... arguments) {
        return command(HEAP_MIB, arguments);
    }

    static List<String> command(int heapMebibytes, String... arguments) {
        List<String> options = new ArrayList<>();
        System.getenv()
                .getOrDefault("GRAPEVINE_NODE_OPTIONS", "-XX:+UseSerialGC")
                .lines()
                .forEach(options::add);
        options.addAll(List.of("-XX:TieredStopAtLevel=1", "-Xmx" + heapMebibytes + "m"));
        return NodeProcess.java(Installation.MAIN_CLASS, options, List.of(arguments));
    }

    void start() {
        processes().forEach(NodeProcess::start);
    }

    List<DemoPeer> peers() {
        return peers;
    }

    /** Every process, the orderer first. */
    List<NodeProcess> processes() {
        return Stream.of(List.of(orderer), peers, contracts)
                .<NodeProcess>flatMap(List::stream)
                .toList();
    }

    /** Starts a chaincode, which ends with the network. */
    void add(NodeProcess contract) {
        contracts.add(contract);
        contract.start();
    }

    /** The options by which a command calls the first peer as its administrator. */
    public List<String> administrator() {
        return List.of(
                "--peer=" + peers.get(0).address(),
                "--tls-server-name=",
                "--identity=" + network.user(1, "Admin").directory(),
                "--msp-id=" + network.organisation(1).mspId());
    }

    /** The administrator's options as variables, for a shell to read. */
    String administratorShell() {
        return "unset GRAPEVINE_CHANNEL GRAPEVINE_CHAINCODE CORE_PEER_TLS_SERVERHOSTOVERRIDE\n"
                + "export CORE_PEER_ADDRESS=%s CORE_PEER_LOCALMSPID=%s GRAPEVINE_IDENTITY='%s'%n"
                        .formatted(
                                peers.get(0).address(),
                                network.organisation(1).mspId(),
                                network.user(1, "Admin").directory().toString().replace("'", "'\\''"));
    }

    /** Has every peer join the channel, as an administrator would. */
    public void joinAll() {
        ByteString block = Input.read(genesis);
        for (DemoPeer peer : peers) {
            try (Connection connection = connect(peer, "Admin")) {
                new PeerClient(connection).join(block);
            }
        }
    }

    /** Has the chaincode defined in a block of its own, for a network that does not run it. */
    void define() {
        submit(Stream.of(chaincode.definition()));
    }

    /** Has blocks ordered and waits until they are. Each block has one transaction, made here in a peer's name, which writes random bytes. */
    void order(int blocks, int bytes) {
        // SecureRandom would hold a lock for seconds, which every TLS handshake of this process needs.
        SplittableRandom random = new SplittableRandom();
        byte[] data = new byte[bytes];
        submit(IntStream.range(0, blocks).mapToObj(number -> {
            random.nextBytes(data);
            return chaincode.transaction(chaincode.changes().write("key" + number, ByteString.copyFrom(data)));
        }));
    }

    private void submit(Stream<Envelope> transactions) {
        Iterator<Envelope> envelopes = transactions.iterator();
        // This makes the first one, which can take seconds. The orderer closes a connection whose handshake takes 10 s.
        if (!envelopes.hasNext()) {
            return;
        }
        TlsFiles tls = new TlsFiles(network.orderer().tlsCa(), null, null);
        try (Connection connection = Connection.open(
                        network.ordering().endpoint().toString(), identity(network.user(1, "User1")), tls);
                OrdererClient client = new OrdererClient(connection)) {
            envelopes.forEachRemaining(client::submit);
            client.finish();
        } catch (CommandFailure failure) {
            throw new CommandFailure(failure.getMessage() + "; the orderer "
                    + (orderer.isAlive() ? "runs" : "has ended") + ", and its log ends with:\n" + orderer.lastWords());
        }
    }

    /** The value that a key has at a peer; empty if it does not exist. */
    String value(DemoPeer peer, String key) {
        try (Connection connection = connect(peer, "User1")) {
            return new StateClient(connection, CHANNEL, CHAINCODE)
                    .get(key)
                    .map(found -> found.getValue().toStringUtf8())
                    .orElse("");
        }
    }

    /** All blocks of one peer's ledger. */
    List<Block> chain(DemoPeer peer, long height) {
        try (Connection connection = connect(peer, "User1")) {
            PeerClient client = new PeerClient(connection);
            List<Block> blocks = new ArrayList<>();
            for (long number = 0; number < height; number++) {
                blocks.add(client.block(CHANNEL, number));
            }
            return blocks;
        }
    }

    Connection connect(DemoPeer peer, String user) {
        Path tls = network.user(1, user).tls();
        return Connection.open(
                peer.address(),
                identity(network.user(1, user)),
                new TlsFiles(tls.resolve("ca.crt"), tls.resolve("client.crt"), tls.resolve("client.key")));
    }

    private static X509SigningIdentity identity(MemberFiles member) {
        return member.readIdentity(SignatureProvider.bouncyCastle()).value();
    }

    /** Sets a task for the case that a signal ends this process. It runs once the nodes are dead. */
    void afterKill(Runnable task) {
        afterKill = task;
    }

    private void killAll() {
        processes().forEach(NodeProcess::kill);
        afterKill.run();
    }

    @Override
    public void close() {
        processes().forEach(NodeProcess::stop);
        try {
            Runtime.getRuntime().removeShutdownHook(onExit);
        } catch (IllegalStateException exiting) {
            killAll();
        }
    }
}
