package dev.grapevine.cli.demo;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import dev.grapevine.node.operations.OperationsEndpoint;
import dev.grapevine.node.operations.Pages;
import dev.grapevine.node.operations.Reply;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.admin.BlockSupply;
import dev.grapevine.proto.admin.ChannelAgreement;
import dev.grapevine.proto.admin.ListedPeer;
import dev.grapevine.proto.admin.MissingCollection;
import dev.grapevine.proto.admin.PeerList;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import dev.grapevine.replication.page.NetworkPage;
import dev.grapevine.replication.page.NetworkView;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shows the status page in a real browser, with views that a real network has only for moments. */
@Tag("system")
@Tag("full")
class StatusClaimsTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final String HEALTH = "#health";
    private static final String CHECKS = "#findings";
    private static final Pages PAGES = new Pages();

    @AutoClose
    private static OperationsEndpoint endpoint;

    @AutoClose
    private static Browser browser;

    @BeforeAll
    static void open(@TempDir Path profile) throws IOException {
        Optional<Path> chromium = Browser.installed();
        assumeTrue(chromium.isPresent(), "there is no Chromium on the path");
        serve(List.of());
        endpoint = OperationsEndpoint.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Optional.empty(), PAGES);
        browser = Browser.open(
                chromium.get(),
                profile,
                "http://127.0.0.1:" + endpoint.address().getPort() + "/");
        browser.resize(1200, 900);
        awaitText(HEALTH, "Ready, all is well");
    }

    @BeforeEach
    void beginWithASoundNetwork() throws IOException {
        serve(List.of(), channel("first", peer(0), leader(), peer(2)));
        browser.evaluate("window.previous = true; location.reload()");
        eventually(
                PATIENCE, () -> assertThat(browser.evaluate("!window.previous")).isEqualTo("true"));
        awaitText(HEALTH, "Ready, all is well");
    }

    @Test
    void aSuspectedLeaderIsNeitherWellNorCountedAsAlive() throws IOException {
        serve(List.of(), channel("first", peer(0), leader().setState(ListedPeer.State.SUSPECTED), peer(2)));

        awaitText(HEALTH, "Ready, but peer1.org1.local is suspected");
        assertThat(browser.text("#facts")).contains("2 of 3", "peer1 (suspected)");
    }

    @Test
    void aLaggingPeerIsNamedInAnyChannel() {
        NetworkView.Channel second =
                channel("second", peer(0), leader(), peer(2).setHeight(45).setLag(93));
        serve(List.of(), channel("first", peer(0), leader(), peer(2)), second);

        awaitText(HEALTH, "Ready, but peer2.org1.local is 93 blocks behind in second");
    }

    @Test
    void aNoteIsNotCalledWell() {
        serve(List.of(Problem.CHAINCODE_STARTING.of("chaincode shop", "is launching")), channel("first", peer(0)));

        awaitText(HEALTH, "Ready, 1 note");
    }

    @Test
    void aHeightThatMayBeOutdatedBoundsTheLag() throws IOException {
        serve(List.of(), channel("first", peer(0), leader(), peer(2).setHeight(136)));

        awaitText(row(2) + " [title=height]", "136");
        assertThat(browser.text(row(2) + " [title=lag]")).isEqualTo("≤ 2");
        assertThat(browser.text(row(1) + " [title=lag]")).isEqualTo("0");
        assertThat(browser.text(HEALTH)).isEqualTo("Ready, all is well");
    }

    @Test
    void thePageOfADeadPeerClaimsNothingUntilThePeerIsBack() throws IOException {
        NetworkView.Channel lacking = channel(
                "first",
                List.of(MissingCollection.newBuilder()
                        .setChaincode("shop")
                        .setSets(1)
                        .build()),
                peer(0),
                leader());
        serve(List.of(Problem.ISOLATED.of("peer", "reaches nobody")), lacking);
        awaitText(HEALTH, "Ready, 1 to check");
        openChecks();
        awaitText(CHECKS, "peer1 sees this peer");

        breakRoute("/doctor");
        breakRoute("/network");

        eventually(PATIENCE, () -> assertThat(browser.text(HEALTH)).startsWith("No response"));
        awaitText(CHECKS, "This peer does not respond.");
        assertThat(browser.text("main")).doesNotContain("reaches nobody", "Private data missing");
        assertThat(left(row(1) + " [title=role]")).isEqualTo(left("#headings :nth-child(5)"));

        serve(List.of(), lacking);
        awaitText(CHECKS, "peer1 sees this peer");
    }

    @Test
    void aCheckThatFailsIsRepeatedWhileThePeerResponds() throws IOException {
        breakRoute("/doctor");
        openChecks();
        awaitText(CHECKS, "This peer does not respond.");

        serve(List.of(), channel("first", peer(0)));
        awaitText(CHECKS, "peer1 sees this peer");
    }

    /** A proxy in front of a dead peer responds so. */
    private static void breakRoute(String path) {
        PAGES.add(path, (method, body) -> Reply.json(502, "error", "no peer"));
    }

    private static void openChecks() throws IOException {
        browser.evaluate("document.querySelector('#doctor summary').click()");
    }

    private static void awaitText(String selector, String text) {
        eventually(PATIENCE, () -> assertThat(browser.text(selector).strip()).isEqualTo(text));
    }

    private static String left(String selector) throws IOException {
        return browser.evaluate("document.querySelector('" + selector + "').getBoundingClientRect().left");
    }

    private static String row(int number) {
        return "#peer-" + id(number).hex();
    }

    private static PkiId id(int number) {
        return new PkiId(ByteString.copyFromUtf8("peer" + number));
    }

    private static ListedPeer.Builder peer(int number) {
        return ListedPeer.newBuilder()
                .setPkiId(id(number).hex())
                .setName("peer" + number + ".org1.local")
                .setOrganisation("Org1MSP")
                .setExtended(true)
                .setHeight(138)
                .setLag(0);
    }

    private static ListedPeer.Builder leader() {
        return peer(1).setSupply(BlockSupply.newBuilder().setRole(BlockSupply.Role.ROLE_LEADER));
    }

    private static NetworkView.Channel channel(String name, ListedPeer.Builder... members) {
        return channel(name, List.of(), members);
    }

    private static NetworkView.Channel channel(
            String name, List<MissingCollection> missing, ListedPeer.Builder... members) {
        PeerList.Builder list = PeerList.newBuilder();
        Stream.of(members).forEach(list::addPeers);
        return new NetworkView.Channel(
                new ChannelId(name),
                0,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                list.build(),
                Map.of(),
                Map.of(),
                missing,
                ChannelAgreement.getDefaultInstance(),
                Optional.empty());
    }

    /** Serves the page of peer0, which knows the members of its first channel. */
    private static void serve(List<HealthFinding> findings, NetworkView.Channel... channels) {
        PeerList peers = channels.length > 0
                ? channels[0].members()
                : PeerList.newBuilder().addPeers(peer(0)).build();
        NetworkView view = new NetworkView(id(0), peers, List.of(channels));
        PAGES.add(
                "/doctor",
                (method, body) ->
                        Reply.json(200, "{\"findings\": [{\"level\": \"GOOD\", \"what\": \"peer1 sees this peer\"}]}"));
        NetworkPage.addTo(
                PAGES,
                () -> CompletableFuture.completedFuture(view),
                channel -> Optional.empty(),
                () -> CompletableFuture.completedFuture(findings));
    }
}
