package dev.grapevine.laboratory.bench.rig;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.cli.demo.NodeProcess;
import dev.grapevine.cli.demo.PeerStatus;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.devnet.runner.PeerSpec;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.BlockchainInfo;
import org.jspecify.annotations.Nullable;

/** A peer in a process of its own, across its restarts. Fabric's variables configure it and Fabric's services query it, so it may be a Go peer. */
public final class Peer implements AutoCloseable {
    private static final Duration METRICS_INTERVAL = Duration.ofMillis(250);

    private final String name;
    private final ValidChains chain;
    private final Path directory;
    private final List<String> command;
    private final Map<String, String> settings;
    private volatile Place place;
    private volatile NodeProcess process;
    private volatile @Nullable Backend backend;

    /**
     * Prepares a peer without starting it.
     *
     * @param directory takes the peer's log, and also its ledger unless the settings name another directory
     * @param settings variables that replace those of a single peer
     */
    public Peer(
            String name,
            ValidChains chain,
            Place place,
            Path directory,
            List<String> command,
            Map<String, String> settings) {
        this.name = name;
        this.chain = chain;
        this.place = place;
        this.directory = directory;
        this.command = command;
        this.settings = settings;
        this.process = newProcess(command, Map.of());
    }

    public void start() {
        start(Map.of());
    }

    /** Adds variables, for this start only. */
    public void start(Map<String, String> further) {
        start(command, further);
    }

    /** Runs another program, for this start only. */
    public void start(List<String> program, Map<String, String> further) {
        process = newProcess(program, further);
        process.start();
    }

    private NodeProcess newProcess(List<String> program, Map<String, String> further) {
        Map<String, String> variables = new HashMap<>(variables());
        variables.putAll(further);
        return new NodeProcess(name, Linux.prefixed(place.entry(), program), variables, directory.resolve("log"));
    }

    /** Returns the variables with which the peer starts. */
    public Map<String, String> variables() {
        String listen = place.address().getHostAddress() + ":";
        Map<String, String> variables = PeerSpec.of(keys(), place.endpoint(), directory)
                .with("peer.id", "measured")
                .with("peer.listenAddress", listen + place.port())
                .with("peer.chaincodeAddress", place.host() + ":" + place.chaincodePort())
                .with("peer.chaincodeListenAddress", listen + place.chaincodePort())
                .with("peer.gossip.bootstrap", place.endpoint().toString())
                .with("ledger.snapshots.rootDir", directory.resolve("snapshots").toString())
                // The weekly check of a new ledger would begin ten minutes into a run.
                .with("ledger.verification.enabled", "false")
                .with("operations.listenAddress", listen + place.operationsPort())
                .with("metrics.provider", "prometheus")
                .variables();
        variables.putAll(settings);
        return variables;
    }

    /** Stops the peer in good order, and starts it on its ledger. */
    public void restart() {
        process.stop();
        start();
    }

    /** Gives the stopped peer another address. */
    public void moveTo(InetAddress address) {
        place = place.at(address);
    }

    public String name() {
        return name;
    }

    public Path directory() {
        return directory;
    }

    /** Returns the directory of the peer's ledgers. */
    public Path data() {
        return Path.of(Objects.requireNonNull(variables().get("CORE_PEER_FILESYSTEMPATH")));
    }

    public Place place() {
        return place;
    }

    /** Returns the process of the last start. */
    public NodeProcess process() {
        return process;
    }

    public String mspId() {
        return keys().mspId().name();
    }

    private MemberFiles keys() {
        return chain.network().peer(place.organisation(), place.number());
    }

    /** Connects as a user of the peer's organisation. */
    public Connection connect(String user) {
        return connect(place.host(), user);
    }

    /** Connects through another address, such as a proxy's. */
    public Connection connect(String host, String user) {
        return open(host, chain.network().user(place.organisation(), user).identity());
    }

    /** Connects as a client that signs with precomputed nonces, which leaves the CPU time to the peers. */
    public Connection client() {
        return open(place.host(), ThrowawaySigner.of(chain.network().user(place.organisation(), "User1")));
    }

    private Connection open(String host, SigningIdentity identity) {
        return Connection.open(host + ":" + place.port(), identity, new TlsFiles(keys().tlsCa(), null, null));
    }

    /** Joins a channel as soon as the peer responds. */
    public void join(ChannelId channel) {
        ByteString genesis = Input.read(chain.genesis(channel));
        awaitPort();
        Await.success(name + " has not joined " + channel, Await.LOOK, this::requireAlive, () -> {
            try (Connection admin = connect("Admin")) {
                new PeerClient(admin).join(genesis);
            }
        });
    }

    /** Queries the ledger of the first channel. */
    public BlockchainInfo info() {
        try (Connection admin = connect("Admin")) {
            return new PeerClient(admin).info(Testbed.CHANNEL);
        }
    }

    /** Returns the height of the first channel, or 0 if the peer does not respond to a ledger query yet. */
    public long queryHeight() {
        try {
            return isListening() ? info().getHeight() : 0;
        } catch (CommandFailure starting) {
            return 0;
        }
    }

    /** A refused TCP connection costs far less CPU time than a failed gRPC call. */
    private boolean isListening() {
        try (Socket socket = new Socket(place.address(), place.port())) {
            return socket.isConnected();
        } catch (IOException closed) {
            return false;
        }
    }

    /** Reads the peer's metrics for the first channel, and fails if the peer has exited. */
    public Optional<PeerStatus> status() {
        return status(ValidChains.FIRST);
    }

    private Optional<PeerStatus> status(ChannelId channel) {
        requireAlive();
        return PeerStatus.of(place.address().getHostAddress(), place.operationsPort(), channel.name());
    }

    /** Returns the blocks in all channels of a peer on the loopback interface, or 0 if it does not respond. */
    public long blocks() {
        requireAlive();
        return PeerStatus.blocksOfAllChannels(place.operationsPort());
    }

    /** Starts to measure the load of the process. */
    public ProcessLoad load() {
        return new ProcessLoad(process.handle());
    }

    public ProcessSample sample() {
        return new ProcessSample(process.handle());
    }

    /** Puts the peer behind a load balancer that owns this connection. An earlier one is closed. */
    public void balance(Connection connection, Mode mode) {
        Backend former = backend;
        backend = new Backend(
                connection,
                URI.create("http://" + place.address().getHostAddress() + ":" + place.operationsPort()
                        + mode.readinessRoute()));
        if (former != null) {
            former.close();
        }
    }

    /** Returns the peer as its load balancer sees it. */
    public Backend backend() {
        return Objects.requireNonNull(backend, "the peer has no load balancer");
    }

    /** Returns this peer if its load balancer finds it ready, and otherwise a ready peer of its organisation. */
    public Optional<Peer> orSubstitute(List<Peer> peers) {
        return Stream.concat(Stream.of(this), peers.stream())
                .filter(other -> other.place.organisation() == place.organisation()
                        && other.backend().isReady())
                .findFirst();
    }

    public void awaitReady() {
        await("is not ready", Await.INTERVAL, () -> backend().isReady());
    }

    public void awaitPort() {
        await("does not listen", Await.INTERVAL, this::isListening);
    }

    /** Waits until the peer responds to a query about the first channel's ledger. */
    public void awaitAnswer() {
        await("does not answer", Await.INTERVAL, () -> queryHeight() > 0);
    }

    /** Waits until the peer knows another member of a channel. */
    public void awaitMember(ChannelId channel) {
        await(
                "knows no other peer",
                METRICS_INTERVAL,
                () -> status(channel).filter(status -> status.members() > 0).isPresent());
    }

    /** Waits until a Grapevine peer has ended its own warm-up, which clients would hold up. */
    public void awaitWarmUp() {
        await("still warms up", METRICS_INTERVAL, () -> !Linux.hasThread(process.handle(), "grapevine-warm-up"));
    }

    /** Waits for a condition, and fails at once if the peer exits. The failure continues a sentence that begins with the peer's name. */
    public void await(String failure, Duration interval, BooleanSupplier condition) {
        Await.until(name + " " + failure, interval, () -> {
            requireAlive();
            return condition.getAsBoolean();
        });
    }

    public void requireAlive() {
        if (!process.isAlive()) {
            throw failure("has exited");
        }
    }

    /** Returns a failure with the end of the peer's log. The text continues a sentence that begins with the peer's name. */
    public CommandFailure failure(String text) {
        return new CommandFailure(name + " " + text + "; its log says:\n" + process.lastWords());
    }

    @Override
    public void close() {
        Optional.ofNullable(backend).ifPresent(Backend::close);
        process.stop();
    }
}
