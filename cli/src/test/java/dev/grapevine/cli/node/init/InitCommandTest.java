package dev.grapevine.cli.node.init;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.cli.console.Input;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.generate.ChannelProfile;
import dev.grapevine.crypto.generate.ConfigChange;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.node.EnrolledTls;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.TestMembers;
import dev.grapevine.node.TestOrganisation;
import dev.grapevine.orderer.OrdererServer;
import dev.grapevine.peer.GossipPeer;
import dev.grapevine.peer.PeerOptions;
import dev.grapevine.peer.config.CoreYaml;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.msp.FabricMSPConfig;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A network in this JVM: an ordering node, and a peer of each of two organisations in the channel lab. */
@Tag("system")
class InitCommandTest {
    private static final ChannelId LAB = new ChannelId("lab");
    /** Not the customary Org1MSP, so that it has to be asked for. */
    private static final MspId OWN = new MspId("Growers");

    @TempDir
    private static Path network;

    private static NodeResources resources;
    private static TestOrganisation org1;
    private static TestOrganisation org2;
    private static TestOrganisation ordering;
    private static String ordererAddress;
    private static String ownPeer;
    private static String foreignPeer;
    private static final Deque<AutoCloseable> RUNNING = new ArrayDeque<>();

    @TempDir
    private Path work;

    private final List<GossipPeer> started = new ArrayList<>();

    @AfterEach
    void stopTheNewPeer() {
        started.forEach(GossipPeer::close);
    }

    @BeforeAll
    static void startTheNetwork() throws IOException {
        resources = NodeResources.create(1, 2);
        RUNNING.push(resources);
        org1 = TestOrganisation.peers("Org1", 2, network);
        org2 = TestOrganisation.peers("Org2", 1, network);
        ordering = TestOrganisation.orderers(network);
        ordererAddress = TestMembers.freeAddress();
        ownPeer = TestMembers.freeAddress();
        foreignPeer = TestMembers.freeAddress();
        Block lab = genesis(LAB, ordererAddress);
        startOrderer(ordererAddress, List.of(), lab);
        startPeer(org1, OWN, ownPeer, lab);
        startPeer(org2, org2.mspId(), foreignPeer, lab);
    }

    private static Block genesis(ChannelId channel, String orderer) {
        ChannelProfile.Organisation own = ChannelProfile.Organisation.ofPeers(
                "Org1", org1.material().mspConfig(OWN), Endpoint.parse(ownPeer).value());
        return GenesisBlock.of(ChannelProfile.of(
                channel, List.of(own, org2.asPeers()), List.of(ordering.asOrderers(orderer)), Instant.now()));
    }

    private static OrdererServer startOrderer(String address, List<X509Certificate> clientRoots, Block genesis)
            throws IOException {
        OrdererServer server = OrdererServer.start(
                ordering.node(0),
                Files.createTempDirectory(network, "orderer"),
                Endpoint.parse(address).value(),
                clientRoots,
                List.of(genesis),
                resources);
        RUNNING.push(server);
        return server;
    }

    private static void startPeer(TestOrganisation organisation, MspId id, String address, Block genesis) {
        Path files = organisation.folder(organisation.material().nodes().get(0));
        GossipPeer peer = GossipPeer.create(
                PeerOptions.embedded(files.resolve("msp"), id, address, network.resolve(id.name()))
                        .withTls(files.resolve("tls")),
                resources,
                Meters.NONE);
        RUNNING.push(peer);
        peer.start().join();
        peer.join(genesis).join().value();
    }

    @AfterAll
    static void stopTheNetwork() throws Exception {
        while (!RUNNING.isEmpty()) {
            RUNNING.pop().close();
        }
    }

    private Path folder() {
        return work.resolve("peer7");
    }

    private CommandRun init(Path from, String node, String... more) {
        return CommandRun.of(Stream.concat(
                        Stream.of("node", "init", folder().toString(), "--json", "--from=" + from, "--network=" + node),
                        Stream.of(more))
                .toArray(String[]::new));
    }

    private static Path folderOfPeer(int number) {
        return org1.folder(org1.material().nodes().get(number));
    }

    /** Starts the peer of the new folder, and joins it by the printed command. */
    private GossipPeer start(CommandRun init) throws Exception {
        assertThat(init.exitCode()).as(init.err()).isZero();
        GossipPeer peer = GossipPeer.create(
                PeerOptions.of(CoreYaml.read(folder().resolve("core.yaml"), Map.of())), resources, Meters.NONE);
        started.add(peer);
        peer.start().join();
        CommandRun join = CommandRun.of(Pattern.compile("'[^']*'|\\S+")
                .matcher(init.json().at("/commands/1").asText())
                .results()
                .skip(1)
                .map(word -> word.group().replace("'", ""))
                .toArray(String[]::new));
        assertThat(join.exitCode()).as(join.err()).isZero();
        return peer;
    }

    private void assertRefused(CommandRun run, String... reasons) {
        assertThat(run.exitCode()).as(run.out()).isEqualTo(1);
        assertThat(run.err()).contains(reasons);
        assertThat(work).isEmptyDirectory();
    }

    @Test
    void makesAPeerOfAnOrganisationsFolderAndTheAddressOfOneOfItsPeers() throws Exception {
        CommandRun run = init(org1.folder(), ownPeer);

        GossipPeer peer = start(run);

        assertThat(run.json().get("msp_id").asText()).isEqualTo("Growers");
        assertThat(peer.channels()).containsExactly(LAB);
        eventually(() -> assertThat(peer.peers(LAB).join()).isNotEmpty());
    }

    @Test
    void aPeerWithAZoneElectsAndOtherPeersListThatZone() throws Exception {
        start(init(org1.folder(), ownPeer, "--zone=eu-1"));

        assertThat(CoreYaml.read(folder().resolve("core.yaml"), Map.of())
                        .settings()
                        .get(ElectionKeys.USE_LEADER_ELECTION))
                .isTrue();
        eventually(() -> assertThat(CommandRun.of(
                                "peers",
                                "--peer=" + ownPeer,
                                "--tls-cert=" + folder().resolve("tls/server.crt"),
                                "--tls-key=" + folder().resolve("tls/server.key"),
                                "--msp-id=Growers",
                                "--tls-ca=" + folder().resolve("tls/ca.crt"),
                                "--msp-dir=" + org1.folder().resolve("users/Admin@org1.example/msp"))
                        .out())
                .contains("ZONE", "eu-1"));
    }

    @Test
    void takesTheNewestKeyAndTheIntermediateCaOfFabricCa(@TempDir Path enrolled) throws Exception {
        Files.createSymbolicLink(enrolled.resolve("msp"), folderOfPeer(1).resolve("msp"));
        EnrolledTls tls =
                EnrolledTls.write(enrolled.resolve("tls"), org1.material().tlsAuthority());

        CommandRun run = init(enrolled, ownPeer, "--address=" + TestMembers.freeAddress());

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(Input.read(folder().resolve("tls/server.key")))
                .isEqualTo(tls.leaf().keyPem());
        assertThat(Input.read(folder().resolve("tls/server.crt")))
                .isEqualTo(tls.leaf().pem().concat(tls.intermediate().pem()));
    }

    @Test
    void refusesAServerCertificateFromBeforeAReenrollment(@TempDir Path enrolled) throws Exception {
        Files.createSymbolicLink(enrolled.resolve("msp"), folderOfPeer(1).resolve("msp"));
        Path tls = enrolled.resolve("tls");
        EnrolledTls.write(tls, org1.material().tlsAuthority());
        Files.copy(tls.resolve("signcerts/cert.pem"), tls.resolve("server.crt"));
        Files.copy(tls.resolve("keystore/b_sk"), tls.resolve("server.key"));
        EnrolledTls.write(tls, org1.material().tlsAuthority());

        assertRefused(init(enrolled, ownPeer), "server.crt seems to be outdated", "again, or delete them");
    }

    @Test
    void givesTheReasonForRefusingThePeersCertificate(@TempDir Path enrolled) throws Exception {
        Files.createSymbolicLink(enrolled.resolve("msp"), folderOfPeer(1).resolve("msp"));
        Instant yesterday = Instant.now().minus(Duration.ofDays(1));
        EnrolledTls.write(
                enrolled.resolve("tls"),
                org1.material().tlsAuthority().withValidity(new Validity(yesterday.minusSeconds(60), yesterday)));

        assertRefused(init(enrolled, ownPeer), "is refused, because its TLS certificate has expired");
    }

    @Test
    void refusesAMalformedZone() {
        assertRefused(init(org1.folder(), ownPeer, "--zone=a b"), "peer.gossip.zone is 'a b'");
    }

    @Test
    void copiesAPeersOwnCertificatesAndFindsItsAnchorPeerThroughAnOrderingNode() throws Exception {
        String address = TestMembers.freeAddress();

        start(init(folderOfPeer(1), ordererAddress, "--channel=lab", "--msp-id=Growers", "--address=" + address));

        assertThat(folder().resolve("tls/server.crt"))
                .hasSameTextualContentAs(folderOfPeer(1).resolve("tls/server.crt"));
        assertThat(folder().resolve("core.yaml")).content().contains("bootstrap: [\"" + ownPeer + "\"]", address);
    }

    @Test
    void takesTheGenesisBlockFromAPeerOfAnotherOrganisation() {
        CommandRun run = init(org1.folder(), foreignPeer, "--channel=lab", "--msp-id=Growers");

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(Input.block(folder().resolve("lab.block")).getHeader().getNumber())
                .isZero();
    }

    @Test
    void reachesAnOrderingNodeThatItsChannelNamesOtherwiseAndThatWantsCertificates() throws Exception {
        String published = TestMembers.freeAddress();
        String named = "127.0.0.2:" + Endpoint.parse(published).value().port();
        startOrderer(published, org1.tlsRoots(), genesis(new ChannelId("boxed"), named));

        start(init(org1.folder(), published, "--channel=boxed", "--msp-id=Growers"));

        assertThat(folder().resolve("core.yaml"))
                .content()
                .contains(
                        "{from: \"" + named + "\", to: \"" + published + "\"",
                        "clientAuthRequired: true",
                        "orgLeader: true");
    }

    @Test
    void findsTheKeysOfFabricCaWhereTestNetworkKeepsThemAndCopiesNoSecretOfTheOrganisation(@TempDir Path organizations)
            throws IOException {
        Path organisation = org1.material().writeTo(organizations);
        Path keystore = Files.createDirectories(organizations.resolve("fabric-ca/org1/msp/keystore"));
        Files.move(organisation.resolve("ca/priv_sk"), keystore.resolve("1f_sk"));
        Files.move(organisation.resolve("tlsca/priv_sk"), keystore.resolve("2e_sk"));
        Files.write(keystore.resolve("IssuerSecretKey"), new byte[] {-1, 0, 7});
        Files.write(
                keystore.resolve("IssuerRevocationPrivateKey"),
                Pem.encode("PRIVATE KEY", ByteString.copyFromUtf8("of Idemix")).toByteArray());
        Path registrar = Files.createDirectories(organisation.resolve("msp/keystore"));
        Files.write(
                registrar.resolve("3d_sk"),
                org1.material().admin().identity().keyPem().toByteArray());

        CommandRun run = init(organisation, ownPeer);

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(folder().resolve("msp/keystore").toFile().list()).containsExactly("priv_sk");
    }

    @Test
    void believesNoNodeOfAnUnknownAuthority(@TempDir Path alone) throws IOException {
        Path organisation = org1.material().writeInto(alone.resolve("mine/org1.example"));
        ordering.material().writeTo(alone);
        Path authority = ordering.folder().resolve("tlsca/tlsca.orderer.example-cert.pem");

        assertRefused(
                init(organisation, ordererAddress, "-c=lab", "--msp-id=Growers"), "tlsca.orderer.example", "--tls-ca");
        assertThat(init(organisation, ordererAddress, "-c=lab", "--msp-id=Growers", "--tls-ca=" + authority)
                        .exitCode())
                .isZero();
    }

    @Test
    void namesWhatIsWrongWithTheNetworkAndWritesNothing() throws IOException {
        assertRefused(init(org1.folder(), TestMembers.freeAddress()), "cannot be reached", "--network");
        assertRefused(init(org1.folder(), ordererAddress), "does not list its channels", "--channel");
        assertRefused(init(org1.folder(), ownPeer, "--channel=other"), "channel other", "NOT_FOUND");
        assertRefused(init(org1.folder(), ordererAddress, "--channel=lab"), "as a peer of Org1MSP", "--msp-id");
        assertRefused(init(org1.folder(), ownPeer, "--msp-id=Org1MSP"), "the MSP ID Growers");
        assertRefused(init(org1.folder(), ownPeer, "--address=" + foreignPeer), "the port is in use");
    }

    @Test
    void namesWhatIsWrongWithTheCertificatesAndWritesNothing(@TempDir Path copy) throws IOException {
        Path keyless = org1.material().writeTo(copy);
        Files.delete(keyless.resolve("ca/priv_sk"));

        assertRefused(init(network, ownPeer), "msp/cacerts", "--from");
        assertRefused(init(keyless, ownPeer), "no CA with its private key");
        assertRefused(init(folderOfPeer(0), ownPeer), "two peers cannot share one");
        assertRefused(init(folderOfPeer(1), ownPeer, "--address=elsewhere.invalid:7051"), "not for elsewhere.invalid");
    }

    @Test
    void overwritesNothing() throws IOException {
        Path kept = Files.writeString(Files.createDirectory(folder()).resolve("core.yaml"), "mine");

        assertThat(init(org1.folder(), ownPeer).err()).contains("already exists");
        assertThat(kept).hasContent("mine");
    }

    @Test
    @Tag("full")
    void catchesUpThroughConfigurationsWithFormerAddressesAndTlsCas() throws Exception {
        ChannelId moved = new ChannelId("moved");
        String address = TestMembers.freeAddress();
        String first = TestMembers.freeAddress();
        String second = TestMembers.freeAddress();
        FabricMSPConfig formerCa = ordering.material().mspConfig(ordering.mspId()).toBuilder()
                .setTlsRootCerts(0, org2.msp().tlsRootPems().get(0))
                .build();
        List<Block> stages = Stream.of(
                        ordering.asOrderers(first),
                        ordering.asOrderers(second),
                        ChannelProfile.Organisation.ofOrderers("Orderer", formerCa, address),
                        ordering.asOrderers(address))
                .map(orderers -> GenesisBlock.of(
                        ChannelProfile.of(moved, List.of(org2.asPeers()), List.of(orderers), Instant.now())))
                .toList();
        OrdererServer server = startOrderer(address, List.of(), stages.get(0));
        ChannelConfig config = config(stages.get(0));
        for (Block stage : stages.subList(1, stages.size())) {
            ConfigChange change =
                    ConfigChange.between(config, config(stage).message().getChannelGroup());
            Envelope update = change.signedBy(
                    List.of(ordering.identity(ordering.material().admin())));
            assertThat(server.orderer().submit(update).join().getInfo()).isEmpty();
            config = config.next(change.resultOf(update)).value();
        }
        eventually(() -> assertThat(server.orderer().height(moved)).contains(4L));

        GossipPeer peer = start(init(org2.folder(), address, "--channel=moved"));

        for (String former : List.of(first, second, address)) {
            assertThat(folder().resolve("core.yaml"))
                    .content()
                    .contains("{from: \"" + former + "\", to: \"" + address + "\"");
        }
        eventually(() -> assertThat(peer.ledger(moved).height()).isEqualTo(4));
    }

    private static ChannelConfig config(Block block) {
        return ChannelConfig.ofBlock(block, SignatureProvider.fastest()).value();
    }

    @Test
    void avoidsThePortsOfAPeerThatHasNotStartedYet() throws IOException {
        JsonNode first = init(org1.folder(), ownPeer).json();
        Files.move(folder(), work.resolve("first"));

        JsonNode second = init(org1.folder(), ownPeer).json();

        assertThat(second.get("address").asText())
                .isNotEqualTo(first.get("address").asText());
        assertThat(second.get("operations").asText())
                .isNotEqualTo(first.get("operations").asText());
        assertThat(folder().resolve("core.yaml"))
                .content()
                .contains("chaincodeListenAddress: \"127.0.0.1:0\"")
                .doesNotContain("addressOverrides", ":7052");
    }
}
