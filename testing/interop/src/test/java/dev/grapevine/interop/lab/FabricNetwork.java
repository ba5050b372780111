package dev.grapevine.interop.lab;

import dev.grapevine.cli.Grapevine;
import dev.grapevine.node.Await;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A network of Fabric's own processes on fixed ports of the loopback interface: an etcdraft orderer, two Go peers of Org1, one
 * of Org2, TLS on every connection and the channel {@value #CHANNEL}, joined by all of them; and our node, which is neither
 * started nor joined. The keys are always the same: by PKI-ID peer1.org1 is before our node and peer0.org1.
 *
 * <p>Only one can run at a time in a network namespace. What is left running is ended with this JVM.
 */
public final class FabricNetwork implements AutoCloseable {
    /** The one channel. */
    public static final String CHANNEL = "lab";

    private static final String CONNECTED = "config-connected";
    private static final Pattern OVERRIDES = Pattern.compile("^( *)addressOverrides:\n", Pattern.MULTILINE);

    private final LabScript script;
    private final OrderingService ordering;
    private final List<GoPeer> goPeers;
    private final GrapevineNode grapevine;
    private final List<GrapevineNode> others = new ArrayList<>();
    private final Thread ending = new Thread(this::end);

    private FabricNetwork(LabScript script) {
        this.script = script;
        this.ordering = new OrderingService(script);
        Path folder = script.folder();
        this.goPeers = List.of(
                new GoPeer("peer0.org1", Organisation.ofPeers(folder, 1), 17151, script),
                new GoPeer("peer1.org1", Organisation.ofPeers(folder, 1), 17161, script),
                new GoPeer("peer0.org2", Organisation.ofPeers(folder, 2), 17251, script));
        this.grapevine =
                new GrapevineNode(folder, "peer2.org1", Organisation.ofPeers(folder, 1), 17171, script.environment());
    }

    /** Starts a new network and waits until all have joined. */
    public static FabricNetwork start(String name) {
        return start(name, Map.of());
    }

    /**
     * The same.
     *
     * @param environment variables for every process, such as {@code LAB_PEER_MTLS} or a {@code CORE_…} for each peer
     */
    public static FabricNetwork start(String name, Map<String, String> environment) {
        FabricNetwork network = prepare(name, environment);
        network.up();
        return network;
    }

    /** The folder of a network, in which nothing runs yet: who wants other keys or another genesis block puts them there. */
    public static FabricNetwork prepare(String name, Map<String, String> environment) {
        FabricPrograms programs = FabricPrograms.required();
        Path folder = Folders.fresh(programs.work().resolve(name));
        List.of("logs", "run", "data", "config").forEach(each -> Folders.fresh(folder.resolve(each)));
        ServedChaincodes.configure(folder);
        return new FabricNetwork(new LabScript(programs, folder, environment));
    }

    /** Makes the keys before {@link #up}, by a changed form of the lab's configuration for {@code cryptogen}. */
    public void generateKeys(UnaryOperator<String> change) throws IOException {
        String original = Files.readString(programs().script().resolveSibling("crypto-config.yaml"));
        Path changed = Files.writeString(folder().resolve("crypto-config.yaml"), change.apply(original));
        Command.succeed(
                folder(),
                Map.of(),
                List.of(
                        programs().binary("cryptogen").toString(),
                        "generate",
                        "--config=" + changed,
                        "--output=crypto"));
    }

    /** Starts everything of Fabric's. */
    public void up() {
        Runtime.getRuntime().addShutdownHook(ending);
        script.run(Map.of(), "up");
    }

    /** Whether its programs are of v3. */
    public boolean isFabric3() {
        return GoRelease.given().major() == 3;
    }

    FabricPrograms programs() {
        return script.programs();
    }

    /** Where keys, ledgers and logs are. */
    public Path folder() {
        return script.folder();
    }

    /** The channel's genesis block. */
    public Path genesis() {
        return folder().resolve("lab.block");
    }

    /** Makes another channel like {@value #CHANNEL}, which the orderers serve; its genesis block, for peers to join by. */
    public Path addChannel(String name) {
        Path genesis = folder().resolve(name + ".block");
        FabricPrograms programs = script.programs();
        Command.succeed(
                folder(),
                Map.of("FABRIC_CFG_PATH", folder().resolve("config").toString()),
                List.of(
                        programs.binary("configtxgen").toString(),
                        "-profile=Lab",
                        "-channelID=" + name,
                        "-outputBlock=" + genesis));
        joinOrderers(name, genesis);
        return genesis;
    }

    /** Has all orderers join a channel. */
    public void joinOrderers(String name, Path genesis) {
        FabricPrograms programs = script.programs();
        Path admin = orderers().user("Admin");
        for (String orderer : ordering.names()) {
            Command.succeed(
                    folder(),
                    Map.of(),
                    List.of(
                            programs.binary("osnadmin").toString(),
                            "channel",
                            "join",
                            "--channelID=" + name,
                            "--config-block=" + genesis,
                            "--orderer-address=localhost:" + OrderingService.adminPort(orderer),
                            "--ca-file=" + orderers().tlsAuthority(),
                            "--client-cert=" + admin.resolve("tls/client.crt"),
                            "--client-key=" + admin.resolve("tls/client.key")));
        }
    }

    /** Fabric's {@code peer} command as the administrator of an organisation. */
    public Command.Result peerCommand(LabPeer peer, String... arguments) {
        String organisation = peer.organisation().domain().substring("org".length(), "org".length() + 1);
        return script.attempt(Stream.concat(
                        Stream.of("peercli", organisation, peer.address().substring("localhost:".length())),
                        Stream.of(arguments))
                .toArray(String[]::new));
    }

    /** Fabric's {@code discover} command as the administrator of the peer's organisation; what it prints. */
    public String discover(LabPeer peer, String query, String... more) {
        Command.Result result = discoverAs("Admin", peer, query, more);
        if (result.exit() != 0) {
            throw new AssertionError("discover " + query + " failed: " + result.output() + result.errors());
        }
        return result.output();
    }

    /** The same, as a user of the peer's organisation, who may be refused. */
    public Command.Result discoverAs(String user, LabPeer peer, String query, String... more) {
        Organisation organisation = peer.organisation();
        Path folder = organisation.user(user);
        List<String> command = new ArrayList<>(List.of(
                script.programs().binary("discover").toString(),
                "--peerTLSCA=" + organisation.tlsAuthority(),
                "--tlsCert=" + folder.resolve("tls/client.crt"),
                "--tlsKey=" + folder.resolve("tls/client.key"),
                "--userKey=" + folder.resolve("msp/keystore/priv_sk"),
                "--userCert=" + folder.resolve("msp/signcerts/" + user + "@" + organisation.domain() + "-cert.pem"),
                "--MSP=" + organisation.mspId().name(),
                query,
                "--server=" + peer.address()));
        command.addAll(List.of(more));
        // That of Fabric v3 logs each step of its connection beside what it says.
        return Command.run(folder(), Map.of("FABRIC_LOGGING_SPEC", "fatal"), command);
    }

    public GoPeer peer0() {
        return goPeers.get(0);
    }

    public GoPeer peer1() {
        return goPeers.get(1);
    }

    public GoPeer peer0OfOrg2() {
        return goPeers.get(2);
    }

    public List<GoPeer> goPeers() {
        return goPeers;
    }

    /** The Go peers of Org1, then our node. */
    public List<LabPeer> org1() {
        return List.of(peer0(), peer1(), grapevine);
    }

    /** Whether Fabric's {@code discover} command, asked of {@code observer}, lists a peer under this endpoint. */
    public boolean lists(LabPeer observer, String endpoint) {
        return discover(observer, "peers", "--channel=" + CHANNEL).contains("\"" + endpoint + "\"");
    }

    public OrderingService ordering() {
        return ordering;
    }

    /** Has the ordering service order so many envelopes of random bytes; it makes a block of ten, or of what came in a second. */
    public void submit(int envelopes, int bytes) {
        ordering.submit(ordering.entrance(), envelopes, bytes);
    }

    /** The organisation of the ordering service. */
    public Organisation orderers() {
        return Organisation.ofOrderers(folder());
    }

    /** Our node. */
    public GrapevineNode grapevine() {
        return grapevine;
    }

    /** Starts our node and has it join by Fabric's own command. */
    public GrapevineNode joinGrapevine(Map<String, String> environment) {
        grapevine.start(environment);
        join(grapevine);
        return grapevine;
    }

    /** Starts another node of ours in place of a Go peer of Org1, with its name, keys and address. */
    public GrapevineNode replace(GoPeer peer) {
        peer.wipe();
        GrapevineNode node = takeOver(peer);
        join(node);
        return node;
    }

    /** Stops a Go peer, and starts a node of ours with its name, keys, address and folder. */
    public GrapevineNode takeOver(GoPeer peer) {
        peer.stop();
        GrapevineNode node = nodeInPlaceOf(peer, peer.port());
        node.start();
        return node;
    }

    /** A node of ours with the name and keys of a Go peer, at another port; it is neither started nor joined. */
    public GrapevineNode nodeInPlaceOf(GoPeer peer, int port) {
        GrapevineNode node = new GrapevineNode(folder(), peer.name(), peer.organisation(), port, script.environment());
        others.add(node);
        return node;
    }

    /** The command {@code grapevine chaincode}, in this JVM, as the administrator of the peer's organisation; gives what it prints. */
    public String chaincodeCommand(LabPeer peer, String command, String channel, List<String> arguments) {
        List<String> words = new ArrayList<>(List.of(
                "chaincode",
                command,
                "-c",
                channel,
                "--peer=" + peer.address(),
                "--identity=" + peer.organisation().user("Admin"),
                "--msp-id=" + peer.organisation().mspId().name()));
        words.addAll(arguments);
        StringWriter said = new StringWriter();
        if (Grapevine.run(new PrintWriter(said), words) != 0) {
            throw new AssertionError(words + " failed: " + said);
        }
        return said.toString().strip();
    }

    private void join(GrapevineNode node) {
        Command.Result joined =
                peerCommand(node, "channel", "join", "-b", genesis().toString());
        if (joined.exit() != 0) {
            throw new AssertionError("our node refused to join: " + joined.errors());
        }
    }

    public GrapevineNode joinGrapevine() {
        return joinGrapevine(Map.of());
    }

    /**
     * From their next start on, Go peers find nobody at the orderer's address. Our node does, if it is given
     * {@link #connected()}.
     */
    public void cutGoPeersOffFromTheOrderer() {
        Path configuration = folder().resolve("config/core.yaml");
        try {
            String whole = Files.readString(configuration);
            Files.createDirectories(folder().resolve(CONNECTED));
            Files.writeString(folder().resolve(CONNECTED).resolve("core.yaml"), whole);
            Path authority = orderers().tlsAuthority();
            String nobody = ordering.names().stream()
                    .map(name -> "$1  - {from: '%s', to: 'localhost:1', caCertsFile: '%s'}\n"
                            .formatted(ordering.address(name), authority))
                    .collect(Collectors.joining());
            Files.writeString(configuration, OVERRIDES.matcher(whole).replaceFirst("$0" + nobody));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot change " + configuration, e);
        }
    }

    /** Variables for our node where the Go peers are cut off. */
    public Map<String, String> connected() {
        return Map.of("FABRIC_CFG_PATH", folder().resolve(CONNECTED).toString());
    }

    /** Waits until these peers have at least so many blocks, and then the same chain. */
    public static Duration awaitHeight(Duration limit, long height, List<? extends LabPeer> peers) {
        return Await.until(
                limit,
                "height " + height + " on " + peers,
                () -> peers.stream().allMatch(peer -> peer.height() >= height));
    }

    /** Waits until each of these peers sees so many others in the channel. */
    public static Duration awaitMembers(Duration limit, int others, List<? extends LabPeer> peers) {
        return Await.until(
                limit,
                others + " others known to each of " + peers,
                () -> peers.stream()
                        .allMatch(peer -> peer.metric("gossip_membership_total_peers_known")
                                        .orElse(0)
                                == others));
    }

    @Override
    public void close() {
        end();
        Runtime.getRuntime().removeShutdownHook(ending);
    }

    private void end() {
        Stream.of(goPeers, others, List.of(grapevine)).forEach(peers -> peers.forEach(LabPeer::stopPolling));
        grapevine.kill();
        others.forEach(GrapevineNode::kill);
        script.attempt("down");
    }
}
