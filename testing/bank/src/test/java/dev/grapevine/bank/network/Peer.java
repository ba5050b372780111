package dev.grapevine.bank.network;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.grapevine.bank.checks.Journal;
import dev.grapevine.bank.checks.PeerId;
import dev.grapevine.bank.contract.BankContract;
import dev.grapevine.bank.contract.ChaincodeService;
import dev.grapevine.bank.contract.LaunchedShims;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.generate.MemberMaterial;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.pkcs11.SoftHsm;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.devnet.runner.PeerSpec;
import dev.grapevine.node.Await;
import dev.grapevine.node.config.ConfigurationException;
import dev.grapevine.node.server.Ports;
import dev.grapevine.peer.StoppedPeer;
import dev.grapevine.peer.config.CoreYaml;
import dev.grapevine.proto.Endpoint;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A peer in a process of its own, with its chaincodes and its clients. Faults that replace the process or take its files away synchronise on
 * this object, so that none of them keeps another from undoing its damage.
 */
public final class Peer implements AutoCloseable {
    /** The value of {@code chaincode.executetimeout}. */
    public static final Duration EXECUTE_TIMEOUT = Duration.ofSeconds(4);

    /** The concurrency limit of the gateway and of Deliver. It is above the number of the peer's threads, and low enough for a cheap burst. */
    public static final int CONCURRENCY_LIMIT = 100;

    /** The concurrency limit of the endorser. A peer reads requests in stages, so only several times as many as it has threads fill its pool. */
    public static final int ENDORSER_LIMIT = 500;

    private final Network network;
    private final String name;
    private final Organisation organisation;
    private final Path directory;
    private final Endpoint endpoint = new Endpoint(Network.HOST, Ports.free());
    private final String address = endpoint.toString();
    private final String operationsAddress = Network.HOST + ":" + Ports.free();
    private final Map<String, Integer> chaincodePorts =
            Map.of(BankContract.BANK, Ports.free(), BankContract.TELLER, Ports.free());
    private final Map<String, ChaincodeService> chaincodes = new ConcurrentHashMap<>();
    private final MemberMaterial material;
    private final Connection admin;
    private final Client client;
    private final Listeners listeners = new Listeners(this);
    private final Snapshots snapshots = new Snapshots(this);
    private final Backups backups = new Backups(this);
    private volatile @Nullable PeerProcess process;
    private volatile PeerId id;
    private final AtomicLong prunedBelow = new AtomicLong();
    private volatile @Nullable SoftHsm hsm;

    Peer(Network network, String name, Organisation organisation) throws IOException {
        this.network = network;
        this.name = name;
        this.id = new PeerId(name, 0);
        this.organisation = organisation;
        this.directory = Files.createDirectories(network.directory().resolve(name));
        this.material = organisation.issuePeer(name);
        this.admin = organisation.connect(address, organisation.admin());
        this.client = connect();
    }

    /**
     * Writes the configuration and starts the process, without waiting for it.
     *
     * @param leader whether the peer pulls blocks from the orderer; otherwise it gets them by gossip
     */
    void launch(Peer bootstrap, boolean leader) throws IOException {
        Path builder = directory.resolve("builder");
        LaunchedShims.writeBuilder(builder, BankContract.TELLER, chaincodePorts.get(BankContract.TELLER));
        PeerSpec.of(write(material), endpoint, dataDirectory())
                .with("peer.chaincodeListenAddress", Network.HOST + ":0")
                .with("peer.limits.concurrency.endorserService", ENDORSER_LIMIT)
                .with("peer.limits.concurrency.gatewayService", CONCURRENCY_LIMIT)
                .with("peer.limits.concurrency.deliverService", CONCURRENCY_LIMIT)
                .with("peer.gossip.bootstrap", bootstrap.address)
                .with("peer.gossip.orgLeader", leader)
                .with("ledger.history.acceptIncomplete", "*")
                .with("peer.gossip.aliveTimeInterval", "1s")
                .with("peer.gossip.aliveExpirationTimeout", "10s")
                .with("peer.gossip.reconnectInterval", "1s")
                .with("peer.gossip.pullInterval", "1s")
                .with("peer.gossip.publishStateInfoInterval", "1s")
                .with("peer.gossip.requestStateInfoInterval", "1s")
                .with("peer.gossip.state.enabled", true)
                .with("peer.gossip.state.checkInterval", "2s")
                .with("peer.deliveryclient.reConnectBackoffThreshold", "2s")
                .with("ledger.state.stateDatabase", network.usesCouchDb() ? "CouchDB" : "goleveldb")
                .with("chaincode.executetimeout", EXECUTE_TIMEOUT.toSeconds() + "s")
                .with("chaincode.externalBuilders", List.of(Map.of("name", "teller", "path", builder.toString())))
                .with("operations.listenAddress", operationsAddress)
                .writeCoreYaml(directory);
        spawn(Map.of());
    }

    private void spawn(Map<String, String> settings) throws IOException {
        String ports = "{\"%s\":\"%d\",\"%s\":\"%d\"}"
                .formatted(
                        BankContract.BANK,
                        chaincodePorts.get(BankContract.BANK),
                        BankContract.TELLER,
                        chaincodePorts.get(BankContract.TELLER));
        Map<String, String> variables = new HashMap<>(hsm == null ? Map.of() : hsm.variables());
        variables.putAll(settings);
        variables.put("CHAINCODE_AS_A_SERVICE_BUILDER_CONFIG", ports);
        variables.putAll(network.variables());
        process = new PeerProcess(name, directory, variables, journal());
    }

    /** Waits until the peer serves its endpoints, and has the clients reconnect without their backoff. */
    public void awaitStarted() {
        Await.success("starting " + name, () -> {
            if (!process.isAlive()) {
                throw new AssertionError(name + " has exited while starting");
            }
            operations("GET", "/livez").requireSuccess();
        });
        admin.channel().resetConnectBackoff();
        client.connection().channel().resetConnectBackoff();
    }

    /** Kills the process with SIGKILL, leaves it down for a while, and starts it again. */
    public synchronized void restart(Duration downtime) {
        process.kill();
        Await.pause(downtime);
        startAgain(Map.of());
    }

    /** Restarts the peer with {@code CORE_} variables, which last until its next restart. */
    public synchronized void restartWith(Map<String, String> settings) {
        process.kill();
        startAgain(settings);
    }

    /** Kills the process, does something, and starts the peer again even if that has failed. */
    public synchronized void whileStopped(Await.Attempt meanwhile) throws Exception {
        process.kill();
        try {
            meanwhile.run();
        } finally {
            startAgain(Map.of());
        }
    }

    /** Runs an offline command in the data directory; call it within {@link #whileStopped}. A failure fails the test. */
    public void change(StoppedPeer.Operation operation) {
        try {
            StoppedPeer.change(CoreYaml.read(directory.resolve("core.yaml"), Map.of()), operation);
        } catch (IOException | ConfigurationException | RuntimeException e) {
            throw new AssertionError("an offline command has failed on " + name, e);
        }
    }

    private void startAgain(Map<String, String> settings) {
        Await.success("launching " + name, () -> spawn(settings));
        awaitStarted();
    }

    /** Sets whether the process has a reason to exit. Any other exit fails the test. */
    public void mayExit(boolean expected) {
        process.mayExit(expected);
    }

    public boolean isRunning() {
        return process.isAlive();
    }

    void serve(String chaincode, String packageId) throws IOException {
        ChaincodeService service = new ChaincodeService(
                packageId, chaincodePorts.get(chaincode), chaincode.equals(BankContract.TELLER), network.shimThreads());
        chaincodes.put(chaincode, service);
        service.start();
    }

    /** Starts the listeners, once the peer has joined the channel. */
    void listen() {
        listen(Long.MAX_VALUE);
    }

    /** @param historyFrom the block at which the history in the peer's backup begins */
    void listen(long historyFrom) {
        long firstBlock = Await.result(
                "joining " + name, () -> PeerClient.firstBlock(new PeerClient(admin).info(Network.CHANNEL.name())));
        id = new PeerId(name, firstBlock, Math.min(firstBlock, historyFrom));
        listeners.start();
    }

    /** Opens another connection for the application's user. */
    public Client connect() {
        return connect(network.user(), ByteString.EMPTY);
    }

    /**
     * Opens a connection for a client of the first organisation.
     *
     * @param trailer what the gateway client appends to the PEM text of its certificate
     */
    public Client connect(IssuedCertificate user, ByteString trailer) {
        SigningIdentity signer = network.organisations().get(0).identity(user);
        return new Client(
                this, organisation.connect(address, signer), signer, user.pem().concat(trailer));
    }

    NettyChannelBuilder channelTo(String target) {
        return organisation.channelTo(target);
    }

    /** Opens a connection for the application's user through a proxy. */
    Client connectThrough(String proxy) {
        SigningIdentity signer = organisation.identity(network.user());
        return new Client(
                this,
                organisation.connect(proxy, signer),
                signer,
                network.user().pem());
    }

    /** Has the process collect its garbage and measure its memory. */
    public MemoryReport memory() {
        return process.memory();
    }

    /** Replaces the files of the enrolment certificate and its key. */
    public void replaceCertificate(IssuedCertificate enrolment) throws IOException {
        write(new MemberMaterial(name, material.role(), enrolment, material.tls()));
    }

    /** Writes the MSP and TLS files. With an HSM, the enrolment key goes there and its file is removed. */
    private MemberFiles write(MemberMaterial member) throws IOException {
        if (hsm == null) {
            return organisation.write(member, directory.resolve("crypto"));
        }
        hsm.add(member.identity().certificate(), member.identity().privateKey());
        MemberFiles files = organisation.write(member, directory.resolve("crypto"));
        Directories.delete(files.key().getParent());
        return files;
    }

    /** Has the peer sign in SoftHSM; before {@link #launch}. */
    void useHsm() throws IOException {
        hsm = new SoftHsm(directory.resolve("hsm"));
    }

    public boolean usesHsm() {
        return hsm != null;
    }

    /** Closes the peer's sessions with its HSM, as a failover of the HSM would. */
    public void closeHsmSessions() throws IOException, InterruptedException {
        process.closeHsmSessions();
    }

    /** A response of the operations endpoint. */
    public record Reply(int status, String body) {
        public void requireSuccess() throws IOException {
            if (status >= HttpURLConnection.HTTP_MULT_CHOICE) {
                throw new IOException("the operations endpoint has answered " + status + ": " + body);
            }
        }
    }

    public Reply operations(String method, String path) throws IOException {
        HttpURLConnection http = (HttpURLConnection)
                URI.create("http://" + operationsAddress + path).toURL().openConnection(Proxy.NO_PROXY);
        http.setRequestMethod(method);
        http.setReadTimeout((int) Client.TIMEOUT.toMillis());
        int status = http.getResponseCode();
        try (InputStream body =
                status < HttpURLConnection.HTTP_BAD_REQUEST ? http.getInputStream() : http.getErrorStream()) {
            return new Reply(status, body == null ? "" : new String(body.readAllBytes(), UTF_8));
        }
    }

    /** Makes the process's writes beyond an offset fail in all files; {@code unlimited} lifts the limit. */
    public void limitFileSize(String bytes) throws IOException, InterruptedException {
        process.limitFileSize(bytes);
    }

    /** Stops the process, as a long GC pause would, while {@code meanwhile} runs. */
    public <T> T frozen(Supplier<T> meanwhile) throws IOException, InterruptedException {
        PeerProcess current = process;
        current.signal("STOP");
        try {
            return meanwhile.get();
        } finally {
            current.signal("CONT");
        }
    }

    /** Has the JVM write the stacks of its threads into the log. */
    void dumpThreads() throws IOException, InterruptedException {
        process.signal("QUIT");
    }

    public PeerId id() {
        return id;
    }

    /** Records that the peer is about to be asked to prune. */
    public void mayPruneBelow(long block) {
        prunedBelow.accumulateAndGet(block, Math::max);
    }

    /** The first block that the peer must still serve. */
    public long firstServedBlock() {
        return Math.max(id.firstBlock(), prunedBelow.get());
    }

    public Network network() {
        return network;
    }

    public Journal journal() {
        return network.journal();
    }

    public Organisation organisation() {
        return organisation;
    }

    /** The peer's {@code peer.fileSystemPath}. */
    public Path dataDirectory() {
        return directory.resolve("data");
    }

    Path tlsDirectory() {
        return directory.resolve("crypto/peers").resolve(name).resolve("tls");
    }

    Endpoint endpoint() {
        return endpoint;
    }

    String address() {
        return address;
    }

    /** The application's connection. */
    public Client client() {
        return client;
    }

    /** The connection of the organisation's administrator. */
    public Connection admin() {
        return admin;
    }

    public Listeners listeners() {
        return listeners;
    }

    public Snapshots snapshots() {
        return snapshots;
    }

    public Backups backups() {
        return backups;
    }

    public ChaincodeService chaincode(String chaincode) {
        return chaincodes.get(chaincode);
    }

    /** A height that the peer has reached; it may be higher by now. */
    public long height() {
        return listeners.height();
    }

    @Override
    public String toString() {
        return name;
    }

    @Override
    public void close() {
        listeners.close();
        if (process != null) {
            process.kill();
        }
        chaincodes.values().forEach(ChaincodeService::kill);
        client.close();
        admin.close();
    }
}
