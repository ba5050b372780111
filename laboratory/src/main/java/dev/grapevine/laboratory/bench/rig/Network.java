package dev.grapevine.laboratory.bench.rig;

import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.LifecycleClient;
import dev.grapevine.cli.demo.NodeProcess;
import dev.grapevine.cli.demo.PeerStatus;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.MspId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;
import org.jspecify.annotations.Nullable;

/** An orderer, the peer processes of one mode and, for gateway clients, a chaincode service in this process. */
public final class Network implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(500);

    private final ValidChains chain;
    private final Path directory;
    private final Orderers.Running orderer;
    private final List<Peer> peers = new ArrayList<>();
    private @Nullable LoadChaincode chaincode;

    /** Starts Fabric's orderer if its binary is given, and otherwise the development orderer. */
    public Network(ValidChains chain, Path directory, @Nullable String goOrderer) throws IOException {
        this(chain, directory, goOrderer, chain.endpoint());
    }

    /** Has the orderer listen at another address than the one that the peers dial. */
    public Network(ValidChains chain, Path directory, @Nullable String goOrderer, Endpoint listener)
            throws IOException {
        this.chain = chain;
        this.directory = directory;
        this.orderer = Orderers.start(goOrderer, chain, listener, directory.resolve("orderer"));
    }

    /**
     * Adds a peer without starting it. Its directory has its name, and its ledger is in {@code data} there.
     *
     * @param settings variables that replace those of the mode
     */
    public Peer add(String name, Place place, Program program, Map<String, String> settings) throws IOException {
        Path own = Files.createDirectories(directory(name));
        Map<String, String> variables = new HashMap<>(program.mode().variables());
        variables.put("CORE_PEER_FILESYSTEMPATH", own.resolve("data").toString());
        variables.putAll(settings);
        peers.add(new Peer(name, chain, place, own, program.command(own), variables));
        return peers.getLast();
    }

    /** Adds a peer that serves gateway clients with a chaincode service. */
    public Peer addGateway(String name, Place place, Program program, Map<String, String> settings) throws IOException {
        Path own = Files.createDirectories(directory(name));
        if (program.mode().isGo()) {
            GoConfiguration.write(own);
        }
        Map<String, String> variables = new HashMap<>(settings);
        variables.putIfAbsent("CORE_PEER_DISCOVERY_ENABLED", "true");
        variables.putIfAbsent("CORE_PEER_GATEWAY_ENABLED", "true");
        variables.putIfAbsent("FABRIC_CFG_PATH", own.toString());
        variables.putIfAbsent("NO_PROXY", "*");
        return add(name, place, program, variables);
    }

    /** Adds a gateway that logs only warnings. At the level "info", a Go peer would log several lines for each call. */
    public Peer addQuietGateway(Place place, Program program, Map<String, String> settings) throws IOException {
        Map<String, String> variables = new HashMap<>(settings);
        variables.putIfAbsent("FABRIC_LOGGING_SPEC", System.getenv().getOrDefault("FABRIC_LOGGING_SPEC", "warning"));
        return addGateway("peer" + place.number() + ".org" + place.organisation(), place, program, variables);
    }

    /** Returns the directory of the peer with this name. */
    public Path directory(String name) {
        return directory.resolve(name);
    }

    public ValidChains chain() {
        return chain;
    }

    public List<Peer> peers() {
        return List.copyOf(peers);
    }

    public Orderers.Running orderer() {
        return orderer;
    }

    /** Starts the network's one chaincode service. */
    public void serve(LoadChaincode.Writes writes, String host) throws IOException {
        chaincode = new LoadChaincode(writes, new Endpoint(host, Ports.free()));
    }

    /** Joins a peer to the first channel, and installs the served chaincode on it. */
    public void enter(Peer peer) {
        peer.join(ValidChains.FIRST);
        Objects.requireNonNull(chaincode).installOn(peer);
    }

    /** Defines the served chaincode, with a collection of the first organisations. Private data must reach one other peer. */
    public void define(int collectionMembers, int maxPeerCount) {
        List<MspId> members = chain.network().organisations().stream()
                .limit(collectionMembers)
                .map(organisation -> organisation.mspId())
                .toList();
        define(Objects.requireNonNull(chaincode).definition(members, 1, maxPeerCount));
    }

    /** Approves a definition through the first peer of each organisation, and commits it in the first channel. */
    public void define(ApproveChaincodeDefinitionForMyOrgArgs definition) {
        List<Peer> first =
                peers.stream().filter(peer -> peer.place().number() == 0).toList();
        first.forEach(peer -> administer(peer, lifecycle -> lifecycle.approve(definition)));
        administer(
                first.getFirst(),
                lifecycle -> lifecycle.commit(
                        definition, first.stream().map(Peer::mspId).toList()));
    }

    /** A step is repeated because it fails until the orderer has elected itself and the endorsers have committed the step before. */
    private static void administer(Peer peer, Consumer<LifecycleClient> step) {
        try (Connection admin = peer.connect("Admin")) {
            Await.success(
                    "the chaincode is not deployed",
                    BETWEEN_ATTEMPTS,
                    peer::requireAlive,
                    () -> step.accept(new LifecycleClient(admin, Testbed.CHANNEL)));
        }
    }

    /** Waits until a turn has succeeded at all these gateways at once, and fails if one of the peers exits. */
    public static void awaitService(Load.Turn turn, List<AsyncGateway> gateways, List<Peer> peers) {
        Await.until("the peers commit no transaction", INTERVAL, () -> {
            peers.forEach(Peer::requireAlive);
            return CompletableFuture.allOf(gateways.stream()
                            .map(gateway -> turn.start(gateway, 0))
                            .toArray(CompletableFuture<?>[]::new))
                    .handle((done, failure) -> failure == null)
                    .join();
        });
    }

    /** Waits until all peers have the same chain in the first channel. */
    public void awaitAgreement() {
        Await.until(
                "the peers' chains differ",
                INTERVAL,
                () -> peers.stream().map(Peer::info).distinct().count() == 1);
    }

    /** Returns the peers that report themselves as leaders, or nothing unless every peer knows all others in the first channel. */
    public Optional<List<Peer>> leadersOnceAllHaveMet() {
        List<Peer> leaders = new ArrayList<>();
        for (Peer peer : peers) {
            Optional<PeerStatus> status = peer.status().filter(each -> each.members() == peers.size() - 1);
            if (status.isEmpty()) {
                return Optional.empty();
            }
            if (status.get().leader()) {
                leaders.add(peer);
            }
        }
        return Optional.of(leaders);
    }

    /** Returns the CPU time of each process so far. That of the clients includes the chaincode and the development orderer. */
    public Map<String, Duration> cpuTimes() {
        peers.forEach(Peer::requireAlive);
        Map<String, Duration> times = new LinkedHashMap<>();
        peers.forEach(peer -> times.put(
                "peer" + (times.size() + 1), Linux.cpuTime(peer.process().handle())));
        orderer.process().ifPresent(process -> times.put("orderer", Linux.cpuTime(process)));
        times.put("clients", Linux.cpuTime(ProcessHandle.current()));
        return times;
    }

    /** Returns the mean private memory of the peers. */
    public double mebibytesPerPeer() {
        return peers.stream()
                .mapToDouble(peer -> Linux.anonymousMebibytes(peer.process().handle()))
                .average()
                .orElseThrow();
    }

    /** Sends SIGTERM to all running peers at once, and returns their processes. */
    public List<ProcessHandle> terminatePeers() {
        List<ProcessHandle> running = peers.stream()
                .map(Peer::process)
                .filter(NodeProcess::isAlive)
                .map(NodeProcess::handle)
                .toList();
        running.forEach(ProcessHandle::destroy);
        return running;
    }

    @Override
    public void close() {
        terminatePeers();
        peers.forEach(Peer::close);
        Optional.ofNullable(chaincode).ifPresent(LoadChaincode::close);
        orderer.close();
    }
}
