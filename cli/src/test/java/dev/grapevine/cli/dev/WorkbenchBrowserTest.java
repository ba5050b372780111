package dev.grapevine.cli.dev;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.io.Closer;
import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpServer;
import dev.grapevine.cli.demo.Browser;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.devnet.DevContract;
import dev.grapevine.devnet.DevNetwork;
import dev.grapevine.devnet.ca.EnrolledUsers;
import dev.grapevine.devnet.layout.Layout;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Does a developer's tasks on the workbench in a real browser. The tests share one network and one browser, and each has its own keys. */
@Tag("system")
@Tag("full")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WorkbenchBrowserTest {
    private static final String HOSTILE =
            "<img src=x onerror=document.title='taken'></li><script>document.title='taken'</script>";
    private static final Closer running = Closer.create();
    private static final List<String> terminal = new CopyOnWriteArrayList<>();

    @TempDir
    static Path directory;

    private static ShopContract contract;
    private static DevNetwork network;
    private static LedgerPage server;
    private static Browser browser;
    private static WorkbenchUser user;

    @BeforeAll
    static void start() throws IOException {
        Optional<Path> chromium = Browser.installed();
        assumeTrue(chromium.isPresent(), "there is no Chromium on the path");
        assumeTrue(Files.exists(ShopContract.LIBRARIES), "the example contract has not been packaged");
        contract = new ShopContract(directory.resolve("shop"));
        contract.create();
        // The side effects spare the processes for second simulations.
        network = DevNetwork.builder()
                .organisations("Org1")
                .contract(DevContract.ofDirectory("shop", contract.directory()).withSideEffects())
                .reloading()
                .output(terminal::add)
                .start();
        running.register(network::close);
        server = LedgerPage.bind(0);
        running.register(() -> server.close());
        server.serve(network, terminal::add);
        browser = Browser.open(chromium.get(), directory.resolve("browser"), server.url() + "/");
        running.register(browser::close);
        user = new WorkbenchUser(browser);
        user.sees("#functions", "put");
    }

    @AfterAll
    static void stop() throws IOException {
        running.close();
    }

    @BeforeEach
    void openAFreshPage() throws IOException {
        browser.evaluate("addEventListener('pagehide', () => sessionStorage.clear())");
        user.opens(server.url());
        user.sees("#functions", "callers", "whoAmI", "shop", "get", "put");
    }

    private static ByteString stored(String key) {
        return network.ledger(DevNetwork.CHANNEL, "Org1")
                .get("shop", key)
                .join()
                .orElseThrow()
                .value();
    }

    /** Changes the network past the page, as a script does. */
    private static void post(String route, Map<String, Object> body) throws IOException {
        HttpResponse<String> response = HttpClient.newHttpClient()
                .sendAsync(
                        HttpRequest.newBuilder(URI.create(server.url() + route))
                                .header("Content-Type", "application/json")
                                .POST(HttpRequest.BodyPublishers.ofString(new ObjectMapper().writeValueAsString(body)))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .join();
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    @Test
    void aCallNeedsOnlyTheKeyboardAndSurvivesAReloadOfThePage() throws IOException {
        user.focuses("[value=\"shop:hide\"]");
        browser.press(Browser.Key.RIGHT);
        user.sees("#arguments", "key string", "value string");
        browser.press(Browser.Key.ENTER);
        browser.type("typed");
        browser.press(Browser.Key.TAB);
        browser.press(Browser.Key.TAB);
        browser.type(" by hand ");
        browser.press(Browser.Key.ENTER);
        user.sees("#result", "VALID Block");
        assertThat(stored("typed").toStringUtf8()).isEqualTo(" by hand ");

        user.opens(server.url());
        user.awaits("document.querySelector('#arguments textarea')?.value === 'typed'");
        user.clicks("#recent", "Repeat");
        user.sees("#recent", "put(typed", "VALID", "put(typed", "VALID");
        user.clicks("#recent", "Command");
        user.sees(
                "dialog", "grapevine chaincode invoke -c mychannel -n shop", "User1@", "-- shop:put typed ' by hand '");
    }

    @Test
    void jsonKeepsItsBytesAndATransactionShowsWhatItChanged() throws IOException {
        String json = "{\"z\":12345678901234567890,\n\t\"1\":[1.10,{}], \"owner\":\"ann\"}\n";
        user.commits("put", "json", json);
        assertThat(stored("json").toStringUtf8()).isEqualTo(json);
        user.commits("put", "json", json.replace("ann", "bob"));
        user.finds(network.ledger(DevNetwork.CHANNEL, "Org1")
                .history("shop", "json", 1)
                .join()
                .get(0)
                .transactionId());
        user.sees(".before", "{\n  \"z\": 12345678901234567890,\n  \"1\": [\n    1.10,\n    {}\n  ],");
        user.sees(".before mark", "ann");
        user.sees(".after mark", "bob");
        user.clicks(".before", "Raw");
        user.sees(".before", json);
        user.clicks("dialog", "json");
        user.sees("dialog", "History of json", "bob", "ann");
        user.closesTheDialog();

        user.types("#query", "{\"selector\":\n{\"owner\": \"bob\"}}");
        user.clicks("#state-view", "Run");
        user.sees("#note", "without an index");
        user.sees("#state li:only-child", "json");
    }

    @Test
    void binaryAndLongValuesAreShownWholeAndFitAPhone() throws IOException {
        browser.resize(390, 800);
        user.commits("put", "long", "x".repeat(9_997) + "end");
        user.fillsIn("put", "binary", "ff 00 c3");
        browser.select("#arguments .field:last-child select", "hex");
        user.commits("put");
        assertThat(stored("binary")).isEqualTo(ByteString.fromHex("ff00c3"));
        user.types("#prefix", "bin");
        user.sees("#state", "ff00c3", "hex");

        user.fillsIn("get", "long");
        browser.press(Browser.Key.ENTER);
        user.clicks("#result", "Show all 10,000 bytes");
        user.sees("#result", "EVALUATED", "xend");
        user.awaits("document.documentElement.scrollWidth <= 390");
        browser.resize(1440, 900);
    }

    @Test
    void aLongErrorArrivesWholeWithItsLines() throws IOException {
        String key = "x".repeat(9_000);
        user.fillsIn("get", key);
        user.clicks("#call", "Evaluate");
        user.sees("#result", "FAILED", key + " is missing\n  reported by");
    }

    @Test
    void compositeKeysAreBrowsedByTheirParts() throws IOException {
        user.commits("stock", "Tom", "51");
        user.commits("stock", "Tomas", "1");
        user.sees("#arguments", "count int32");
        user.clicks("#result", "the transaction");
        user.sees("dialog .part:nth-child(2)", "Tomas");
        user.closesTheDialog();

        user.types("#prefix", "owner~");
        user.clicks("#parts", "owner~id");
        user.sees("#parts", "Tom", "Tomas");
        user.clicks("#parts", "Tom");
        user.sees("#parts", "item10");
        user.clicks("#state-view", "Next keys");
        user.sees("#state li:only-child", "owner~id", "Tom", "item60");
        user.clicks("#state-view", "Previous keys");
        user.sees("#state", "item10", "item59");
    }

    @Test
    void aPrivateWriteShowsTheValueThatWasRead() throws IOException {
        user.fillsIn("hide");
        user.clicks("#call", "Add transient data");
        browser.type("price");
        for (String price : List.of("ten", "twelve")) {
            user.types("#transient textarea", price);
            user.commits("hide");
        }
        user.clicks("#result", "the transaction");
        user.sees("dialog", "price", "_implicit_org_Org1MSP", "Before", "ten", "After", "twelve");
        user.closesTheDialog();
        browser.select("#collection", "_implicit_org_Org1MSP");
        user.sees("#state", "price", "twelve");
    }

    @Test
    void aWaitingCallLearnsOfItsConflict() throws IOException {
        user.clicks("#controls", "Hold the next block");
        user.sees("#outcome", "is held back");
        for (String owner : List.of("ann", "bob")) {
            user.fillsIn("put", "mars", owner);
            user.clicks("#call", "Submit");
            user.sees("#result", "waits in the held block");
        }
        user.clicks("#controls", "Release the held block");
        user.sees("#result", "MVCC_READ_CONFLICT", "mars");
        user.sees("#recent", "bob", "MVCC_READ_CONFLICT", "ann", "VALID");
        user.finds(Long.toString(network.ledger(DevNetwork.CHANNEL, "Org1").height() - 1));
        user.clicks("dialog", "shop shop:put(mars, bob)");
        user.sees("dialog", "User1@org1.example.com of Org1MSP", "not applied", "ann", "bob", "Reads", "did not exist");
    }

    @Test
    void aFindingLinksToItsTransactionUntilARestoreRemovesIt() throws IOException {
        user.clicks("#controls", "Save");
        user.sees("#outcome", "saved as default");
        user.commits("readBack");
        user.sees("#problems", "READ_AFTER_WRITE", "readBack");
        user.clicks("#problems", "Show the transaction");
        user.sees("dialog", "readBack()", "fresh", "did not exist", "new");
        user.closesTheDialog();
        user.restores("default");
        user.seesNo("#problems", "READ_AFTER_WRITE");
    }

    @Test
    void aDoubleClickActsOnce() throws IOException {
        user.fillsIn("put", "once", "only");
        assertThat(user.doubleClicks("#submit", () -> user.sees("#result", "VALID Block")))
                .isEmpty();
        assertThat(user.doubleClicks("#hold", () -> user.sees("#hold", "Release")))
                .isEmpty();
        user.clicks("#controls", "Release the held block");
        user.sees("#outcome", "is released");
    }

    @Test
    void theListChoosesTheStateThatWasSavedAndARestoreMarksTheUndoneCalls() throws IOException {
        user.commits("put", "kept", "1");
        user.saves("early");
        user.commits("put", "lost", "2");
        user.saves("late");
        user.awaits("document.querySelector('#saved').value === 'late'");

        user.restores("early");
        user.sees("#recent", "lost", "UNDONE", "kept", "VALID");
        user.seesNo("#result", "Block");
        user.restores("late");
        user.sees("#result", "VALID Block");
    }

    @Test
    void aRestoreByTheCommandMarksTheUndoneCalls() throws IOException {
        post("/save", Map.of("name", "command"));
        user.commits("put", "fleeting", "1");
        post("/restore", Map.of("name", "command"));
        user.sees("#result", "UNDONE");
    }

    @Test
    void aChangeThatDestroysWorkAsksFirstAndNamesIt() throws IOException {
        user.saves("scratch");
        user.sees("#saved", "scratch");
        browser.select("#saved", "scratch");
        terminal.clear();
        for (String button : List.of("Save", "Restore", "Delete")) {
            user.clicks("#controls", button);
            user.sees("dialog[open]", "scratch");
            user.clicks("dialog", "Cancel");
        }
        assertThat(user.doubleClicks("#delete", () -> user.sees("dialog[open]", "Delete", "scratch")))
                .isEmpty();
        user.clicks("dialog", "Delete");
        user.sees("#outcome", "scratch is deleted");
        assertThat(terminal)
                .filteredOn(line -> line.startsWith("The "))
                .containsExactly("The saved state scratch is deleted.");
    }

    /** Submits a call that has read its key when this method returns, and continues when the returned file is deleted. */
    private static Path submitStalled(String key) throws IOException {
        Path gate = directory.resolve(key);
        user.fillsIn("stall", key, gate.toString());
        user.clicks("#call", "Submit");
        eventually(() -> assertThat(gate).exists());
        return gate;
    }

    private static boolean isSaving() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Arrays::stream)
                .anyMatch(frame -> frame.getClassName().equals(Workbench.class.getName())
                        && frame.getMethodName().equals("save"));
    }

    @Test
    void callsAndASaveWaitForEachOther() throws IOException {
        Path gate = submitStalled("running");
        user.types("#name", "overlap");
        user.clicks("#controls", "Save");
        eventually(() -> assertThat(isSaving()).isTrue());
        user.fillsIn("put", "queued", "1");
        user.clicks("#call", "Submit");
        Files.delete(gate);
        user.sees("#outcome", "saved as overlap");
        user.sees("#recent", "queued", "VALID", "running", "VALID");
    }

    @Test
    void aRestartEndsTheClaimThatABlockIsHeld() throws IOException {
        user.clicks("#controls", "Hold the next block");
        user.sees("#outcome", "is held back");
        server.close();
        user.sees("#health", "not running");
        server = LedgerPage.bind(URI.create(server.url()).getPort());
        // This restarts the nodes, and spares the test a new start of the contract.
        network.save();
        server.serve(network, terminal::add);
        user.seesNo("#health", "not running");
        user.seesNo("#controls", "held");
    }

    @Test
    void aRefusalThatTheShimHidesHasItsReason() throws IOException {
        String reason = "invalid key [_x], cannot begin with \"_\"";
        user.fillsIn("put", "_x", "x");
        user.clicks("#call", "Submit");
        user.sees("#result", "FAILED", reason);
        user.sees("#problems", reason);
        assertThat(terminal).anyMatch(line -> line.contains("FAILED") && line.contains(reason));

        user.fillsIn("put", "document", "{\"_id\": 1}");
        user.clicks("#call", "Evaluate");
        user.sees("#result", "FAILED", "field [_id] is not valid");
    }

    @Test
    void aConflictWithoutAHeldBlockLinksToItsTransaction() throws IOException {
        Path gate = submitStalled("contested");
        post("/submit", Map.of("chaincode", "shop", "function", "put", "arguments", List.of("contested", "first")));
        Files.delete(gate);
        user.sees("#recent", "MVCC_READ_CONFLICT");
        user.sees("#result", "MVCC_READ_CONFLICT Block", "contested");
        user.clicks("#result", "the transaction");
        user.sees("dialog", "not applied", "first", "resumed");
    }

    @Test
    void aBinaryValueIsNoCompositeKey() throws IOException {
        for (String hex : List.of("00000000", "00000100")) {
            user.fillsIn("put", "counter", hex);
            browser.select("#arguments .field:last-child select", "hex");
            user.commits("put");
        }
        user.clicks("#result", "the transaction");
        user.sees(
                "dialog",
                "put(counter, \\u0000\\u0000\\u0001\\u0000)",
                "Before",
                "00000000",
                "hex",
                "After",
                "00000100",
                "hex");
    }

    @Test
    void aKeyThatLooksLikeAnEscapeKeepsItsName() throws IOException {
        String key = "lit\\u0041";
        user.fillsIn("get", key);
        user.clicks("#call", "Evaluate");
        user.sees("#result", key + " is missing");
        user.sees("#problems", "get(" + key + ")", key + " is missing");
    }

    @Test
    void aTimeHasItsDate() throws IOException {
        user.commits("put", "dated", "1");
        user.clicks("#views", "Transactions");
        user.sees("#blocks li", "dated");
        Instant time = network.ledger(DevNetwork.CHANNEL, "Org1")
                .history("shop", "dated", 1)
                .join()
                .get(0)
                .timestamp();
        user.sees("#blocks li", browser.evaluate("new Date('" + time + "').toLocaleDateString()"));
    }

    @Test
    void theNextKeysBeginInView() throws IOException {
        user.commits("stock", "Una", "100");
        user.clicks("#parts", "owner~id");
        user.clicks("#parts", "Una");
        user.sees("#state li", "Una", "item10");
        user.sees("#parts", "Una", "item10");
        browser.evaluate("document.querySelector('#next').scrollIntoView()");
        user.clicks("#state-view", "Next keys");
        user.sees("#state li", "item50");
        user.awaits("document.querySelector('#state').getBoundingClientRect().top >= 0");
    }

    @Test
    void aLongKeyHasAShortRow() throws IOException {
        post(
                "/submit",
                Map.of("chaincode", "shop", "function", "put", "arguments", List.of("wide".repeat(25_000), "small")));
        user.types("#prefix", "wide");
        user.sees("#state li:only-child", "small");
        user.awaits("document.querySelector('#state').offsetHeight < 300");
        browser.evaluate("document.querySelector('#state button').click()");
        user.sees("dialog li", "small");
        user.awaits("document.querySelector('dialog').scrollHeight < 600");
    }

    @Test
    void aSearchForADeletedKeyLeadsToItsHistory() throws IOException {
        user.commits("put", "gone", "former");
        user.commits("remove", "gone");
        user.types("#prefix", "gone");
        user.awaits("getComputedStyle(document.querySelector('#state'), '::after').content.includes('No key matches')");
        user.clicks("#state-view", "History of gone");
        user.sees("dialog", "deleted", "former");
        user.closesTheDialog();

        post("/submit", Map.of("chaincode", "shop", "function", "put", "arguments", List.of("\0sold\0car\0", "red")));
        post("/submit", Map.of("chaincode", "shop", "function", "remove", "arguments", List.of("\0sold\0car\0")));
        user.types("#prefix", "\\u0000sold\\u0000car");
        user.clicks("#state-view", "History of soldcar");
        user.sees("dialog", "deleted", "red");
    }

    @Test
    void findTakesAnIdInCapitalsOrItsBeginning() throws IOException {
        user.commits("put", "sought", "1");
        String id = network.ledger(DevNetwork.CHANNEL, "Org1")
                .history("shop", "sought", 1)
                .join()
                .get(0)
                .transactionId();
        user.commits("put", "later", "1");
        for (String wanted : List.of(id.toUpperCase(Locale.ROOT), id.substring(0, 16))) {
            user.finds(wanted);
            user.sees("dialog[open]", "put(sought", id);
            user.closesTheDialog();
        }
        user.finds("99999999999999999999:0");
        user.sees("dialog[open]", "no block has this transaction");
    }

    @Test
    void aResultSurvivesAReloadOfThePage() throws IOException {
        user.fillsIn("whoAmI");
        user.clicks("#call", "Evaluate");
        user.sees("#result", "EVALUATED", "CN=User1");
        user.opens(server.url());
        user.sees("#result", "EVALUATED", "CN=User1");
    }

    @Test
    void anEnrolledUserCanCall() throws IOException {
        Organisation organisation = network.layout().organisation("Org1");
        new EnrolledUsers(organisation)
                .add(organisation
                        .readAuthorities()
                        .authority()
                        .issueIdentity("carol", List.of("client"))
                        .pem());
        user.sees("#user", "carol (enrolled)");
        browser.select("#user", "enrolled:carol");
        // The bare name would reach the default contract, so a click must still qualify it.
        user.types("#function", "whoAmI");
        user.fillsIn("whoAmI");
        user.clicks("#call", "Evaluate");
        user.sees("#result", "CN=carol");
        user.sees("#recent", "carol of Org1, on shop in mychannel");
    }

    @Test
    void aLongHistoryContinuesWhereTheKeyboardIs() throws IOException {
        user.fillsIn("put", "busy", "oldest");
        for (int change = 0; change < 51; change++) {
            user.commits("put");
            user.fillsIn("put", "busy", "newer");
        }
        user.types("#prefix", "busy");
        user.clicks("#state", "busy");
        user.clicks("dialog", "Show older changes");
        user.awaits("document.activeElement.textContent === 'shop shop:put(busy, oldest)'");
        user.awaits("document.querySelectorAll('dialog li').length === 51");
    }

    @Test
    void anOutdatedFailureDoesNotDropTheLatestResponse() throws IOException {
        browser.evaluate("""
                import('./api.js').then(async ({follower}) => {
                  const shown = [];
                  const follow = follower(query => query === 'old' ? Promise.reject(new Error()) : query, each => shown.push(each));
                  await Promise.allSettled([follow('old'), follow('new')]);
                  document.title = `shown: ${shown}`;
                })
                """);
        user.sees("title", "shown: new");
    }

    @Test
    void usersTextStaysText() throws IOException {
        String joined = "می\u200cروم";
        user.fillsIn("get", HOSTILE);
        user.clicks("#call", "Evaluate");
        user.sees("#problems", "FAILED", HOSTILE + " is missing");
        user.clicks("#problems-card", "Clear");
        user.seesNo("#problems", "FAILED");

        user.commits("put", HOSTILE + '"', "\u001b[2J" + Character.toString(0x202e) + joined + HOSTILE);
        user.types("#prefix", "<");
        user.sees("#state", HOSTILE + '"', "\\u001b[2J\\u202e" + joined + HOSTILE);
        user.clicks("#views", "Events");
        user.sees("#events", "stored", HOSTILE);
        user.clicks("#result", "the transaction");
        user.sees("dialog", "put(" + HOSTILE, "Changes", HOSTILE);
        assertThat(browser.evaluate("document.querySelectorAll('body img, body script').length"))
                .isEqualTo("0");
    }

    @Test
    void anotherWebOriginCannotChangeTheNetwork() throws IOException {
        terminal.clear();
        byte[] foreignPage = """
                <!doctype html><body><iframe name="sink"></iframe><form method="post" enctype="text/plain" target="sink" action="URL"></form>
                <script>
                const post = (mode, type) => fetch('URL', {method: 'POST', mode, headers: {'Content-Type': type}, body: '{}'});
                const form = new Promise(sent => { document.querySelector('iframe').onload = sent; document.forms[0].submit(); });
                Promise.allSettled([form, post('no-cors', 'text/plain'), post('cors', 'application/json'), fetch('URL', {mode: 'no-cors'})])
                  .then(() => document.title = 'sent');
                </script>
                """.replace("URL", server.url() + "/hold").getBytes(StandardCharsets.UTF_8);
        HttpServer foreign = HttpServer.create(Layout.onLoopback(0), 0);
        foreign.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, foreignPage.length);
                exchange.getResponseBody().write(foreignPage);
            }
        });
        foreign.start();
        try {
            user.opens("http://localhost:" + foreign.getAddress().getPort());
            user.awaits("document.title === 'sent'");
        } finally {
            foreign.stop(0);
        }
        assertThat(terminal).noneMatch(line -> line.contains("held back"));
    }

    @Test
    @Order(Integer.MAX_VALUE) // It replaces the contract.
    void aReloadedChaincodeWithoutMetadataTakesFreeTextAndDoesNotNoticeTheRequest() throws IOException {
        contract.packageWith("Shop$Plain");
        user.sees("#functions-note", "has no metadata");
        browser.evaluate("""
                const working = fetch;
                fetch = (url, options) => url === 'functions' ? Promise.reject(new Error()) : working(url, options);
                """);
        user.clicks("#call", "Ask again");
        user.sees("#functions-note", "cannot be listed");
        browser.evaluate("fetch = working");
        user.clicks("#call", "Ask again");
        user.sees("#functions-note", "has no metadata");
        user.types("#function", "count");
        user.clicks("#call", "Add an argument");
        browser.type("sheep");
        browser.press(Browser.Key.ENTER);
        user.sees("#result", "call 1 with [sheep]");
        eventually(() -> assertThat(terminal).anyMatch(line -> line.endsWith("called count")));
        assertThat(terminal).noneMatch(line -> line.contains("GetMetadata"));
    }
}
