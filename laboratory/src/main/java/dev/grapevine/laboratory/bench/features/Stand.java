package dev.grapevine.laboratory.bench.features;

import com.google.common.io.Closer;
import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.LifecycleClient;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.crypto.config.OrdererSection.BatchLimits;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.laboratory.bench.rig.Await;
import dev.grapevine.laboratory.bench.rig.Linux;
import dev.grapevine.laboratory.bench.rig.LoadChaincode;
import dev.grapevine.laboratory.bench.rig.Network;
import dev.grapevine.laboratory.bench.rig.Peer;
import dev.grapevine.laboratory.bench.rig.Place;
import dev.grapevine.laboratory.bench.rig.Program;
import dev.grapevine.laboratory.bench.rig.RunningOrderer;
import dev.grapevine.laboratory.bench.rig.Testbed;
import dev.grapevine.laboratory.bench.rig.ThrowawaySigner;
import dev.grapevine.laboratory.bench.rig.ValidChains;
import dev.grapevine.ledger.compose.DefinedChaincode;
import dev.grapevine.node.server.Ports;
import dev.grapevine.orderer.DevelopmentOrderer;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.common.Block;
import org.jspecify.annotations.Nullable;

/** The network of one kind of peer: one organisation, an orderer, and the chaincode service in this process. A peer starts when a row first needs it. */
final class Stand implements AutoCloseable {
    /** The genesis block, the approval and the definition precede a channel's contents. */
    static final int FIRST_BLOCKS = 3;

    private static final String INDEX = "{\"index\":{\"fields\":[\"serial\"]},\"type\":\"json\"}";

    /** Only the leader and the follower know each other, and only they warm up. */
    enum Role {
        LEADER,
        FOLLOWER,
        RICH_QUERIES,
        REBUILT,
        RESTARTED
    }

    private final Path directory;
    private final Program program;
    private final Size size;
    private final boolean warmUp;
    private final Closer closer = Closer.create();
    private final Map<Role, Peer> peers = new EnumMap<>(Role.class);
    private final Map<Role, Client> running = new EnumMap<>(Role.class);
    private final Map<ChannelId, ByteString> emptyChannels = new LinkedHashMap<>();
    private final ValidChains chains;
    private final ThrowawaySigner admin;
    private final ThrowawaySigner endorser;
    private final LoadChaincode chaincode;
    private final Connection toOrderer;
    private final Ledgers ledgers = new Ledgers(this);
    private @Nullable Cost startCost;
    private @Nullable Cost warmUpCost;

    Stand(Path directory, Program program, @Nullable String goOrderer, Size size, boolean warmUp) throws IOException {
        this.directory = directory;
        this.program = program;
        this.size = size;
        this.warmUp = warmUp;
        Path keys = directory.resolve("keys");
        List<BatchLimits> batches =
                Arrays.stream(Chain.values()).map(Chain::batch).toList();
        chains = Testbed.generate(
                keys, Testbed.LOOPBACK.describe(keys, 1, Role.values().length + 2), List.of(), batches);
        admin = ThrowawaySigner.of(admin());
        endorser = ThrowawaySigner.of(chains.network().peer(1, 0));
        Network network = new Network(chains, directory, goOrderer);
        closer.register(network::close);
        for (Role role : Role.values()) {
            peers.put(role, network.addQuietGateway(Place.local(1, peers.size()), program, settings(role)));
        }
        toOrderer = chains.connectToOrderer("Admin");
        closer.register(toOrderer::close);
        chaincode = new LoadChaincode(
                FeatureScript::run,
                new Endpoint("127.0.0.1", Ports.free()),
                new TreeMap<>(Map.of("statedb/couchdb/indexes/serial.json", ByteString.copyFromUtf8(INDEX))));
        closer.register(chaincode::close);
    }

    private Map<String, String> settings(Role role) {
        Map<String, String> variables = new HashMap<>(Map.of(
                "CORE_PEER_GOSSIP_USELEADERELECTION",
                "false",
                "CORE_PEER_GOSSIP_ORGLEADER",
                String.valueOf(role != Role.FOLLOWER),
                "CORE_PEER_GOSSIP_STATE_CHECKINTERVAL",
                "1s",
                "CORE_LEDGER_STATE_STATEDATABASE",
                role == Role.RICH_QUERIES ? "CouchDB" : "goleveldb"));
        if (role == Role.FOLLOWER) {
            variables.put(
                    "CORE_PEER_GOSSIP_BOOTSTRAP",
                    peer(Role.LEADER).place().endpoint().toString());
        }
        if (!isGo()) {
            variables.put("CORE_PEER_GOSSIP_STATE_ORDERERFALLBACK", "false");
            variables.put(
                    "CORE_PEER_WARMUP_ENABLED",
                    String.valueOf(warmUp && (role == Role.LEADER || role == Role.FOLLOWER)));
            variables.put("FABRIC_LOGGING_SPEC", "warning:dev.grapevine.cli.warmup=info");
        }
        return variables;
    }

    private Peer peer(Role role) {
        return Objects.requireNonNull(peers.get(role));
    }

    boolean isGo() {
        return program.mode().isGo();
    }

    Optional<Path> goPeer() {
        return Optional.ofNullable(program.binary()).map(Path::of);
    }

    MemberFiles admin() {
        return chains.network().user(1, "Admin");
    }

    Size size() {
        return size;
    }

    Path directory() {
        return directory;
    }

    Ledgers ledgers() {
        return ledgers;
    }

    Connection toOrderer() {
        return toOrderer;
    }

    Path genesis(Chain chain) {
        return chains.genesis(chain.id());
    }

    DefinedChaincode chaincode(Chain chain) {
        return new DefinedChaincode(chain.id(), LoadChaincode.NAME, admin, List.of(endorser));
    }

    /** Returns one of two identities that no peer uses. */
    MemberFiles libraryMember(int number) {
        return chains.network().peer(1, peers.size() + number);
    }

    /** Returns the leader's cost from its start to its first response. */
    Cost startCost() {
        if (startCost == null) {
            Client leader = start(Role.LEADER);
            running.put(Role.LEADER, leader);
            startCost = leader.costSoFar();
        }
        return startCost;
    }

    /** Returns the leader's cost from its first response to the end of its warm-up. */
    Cost warmUpCost() {
        if (warmUpCost == null) {
            Cost before = startCost();
            Client leader = Objects.requireNonNull(running.get(Role.LEADER));
            awaitWarmUp(leader);
            warmUpCost = leader.costSoFar().minus(before);
        }
        return warmUpCost;
    }

    Client leader() {
        warmUpCost();
        return Objects.requireNonNull(running.get(Role.LEADER));
    }

    Client follower() {
        warmUpCost();
        if (!running.containsKey(Role.FOLLOWER)) {
            awaitWarmUp(running.computeIfAbsent(Role.FOLLOWER, this::start));
        }
        return Objects.requireNonNull(running.get(Role.FOLLOWER));
    }

    Client richPeer() {
        return running.computeIfAbsent(Role.RICH_QUERIES, this::start);
    }

    /** Starts a peer on the directory of its role, and waits for its first response. */
    Client start(Role role) {
        Peer peer = peer(role);
        long started = System.nanoTime();
        peer.start();
        peer.awaitPort();
        // A Go peer's discovery service needs a client certificate.
        Path tls = admin().tls();
        TlsFiles files = new TlsFiles(tls.resolve("ca.crt"), tls.resolve("client.crt"), tls.resolve("client.key"));
        Client client = new Client(peer, Connection.open(peer.place().endpoint().toString(), admin, files), started);
        closer.register(client.connection()::close);
        client.awaitSuccess("the peer does not respond", client.system()::channels);
        return client;
    }

    /** The warm-up's thread may begin just after the first response. */
    private void awaitWarmUp(Client client) {
        if (warmUp
                && Await.within(
                        Duration.ofSeconds(2),
                        Await.LOOK,
                        () -> Linux.hasThread(client.handle(), "grapevine-warm-up"))) {
            client.peer().awaitWarmUp();
        }
    }

    void join(Client peer, Chain chain) {
        peer.system().join(Input.read(genesis(chain)));
    }

    /** Joins a peer to a channel, and defines the chaincode there. The approval fails until the orderer has elected itself. */
    void deploy(Client peer, Chain chain) {
        join(peer, chain);
        chaincode.installOn(peer.peer());
        int pushes = chain == Chain.GOSSIP ? 1 : 0;
        var definition = chaincode.definition(List.of(admin.mspId()), pushes, pushes);
        LifecycleClient lifecycle = new LifecycleClient(peer.connection(), chain.channel());
        peer.awaitSuccess("the chaincode is not approved", () -> lifecycle.approve(definition));
        lifecycle.commit(definition, List.of(admin.mspId().name()));
    }

    /** Returns channels without transactions. The development orderer serves them, because Fabric's reserves 128 MB for each. */
    Map<ChannelId, ByteString> emptyChannels(int count) {
        if (emptyChannels.isEmpty()) {
            try {
                Endpoint ordering = new Endpoint("127.0.0.1", Ports.free());
                NetworkDescription network = chains.network().withOrderers(ordering);
                Path data = directory.resolve("empty-channels");
                for (int number = 0; number < count; number++) {
                    ChannelId channel = new ChannelId("empty" + number);
                    Block genesis = GenesisBlock.of(network.profile(channel));
                    DevelopmentOrderer.store(data, channel, List.of(genesis).iterator());
                    emptyChannels.put(channel, genesis.toByteString());
                }
                closer.register(new RunningOrderer(chains, ordering, data)::close);
            } catch (IOException e) {
                throw new CommandFailure("cannot create the empty channels", e);
            }
        }
        return emptyChannels;
    }

    @Override
    public void close() throws IOException {
        closer.close();
    }
}
