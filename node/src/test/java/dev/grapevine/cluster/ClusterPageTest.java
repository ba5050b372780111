package dev.grapevine.cluster;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.data.SetRule;
import dev.grapevine.data.lease.Lease;
import dev.grapevine.discovery.liveness.LivenessConfig;
import dev.grapevine.node.TestMembers;
import dev.grapevine.node.data.SharedMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Java of docs/embed/cluster.md stands here to the letter, and runs. */
@Tag("system")
class ClusterPageTest {
    private static final Pattern SNIPPET = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);

    private final Executor executor = Runnable::run;
    private final Queue<String> printed = new ConcurrentLinkedQueue<>();
    private TestCluster network;

    @BeforeEach
    void makeCertificates(@TempDir Path folder) throws IOException {
        network = new TestCluster(folder, "web1", "web2", "web3");
    }

    @AfterEach
    void stop() {
        network.close();
    }

    private void print(String line) {
        printed.add(line);
    }

    private void serve() {
        eventually(() -> assertThat(printed).contains("web2 has JOINED", "web2 says hello"));
    }

    private static String withoutSpace(String text) {
        return text.replaceAll("\\s", "");
    }

    @Test
    void allJavaOfThePageIsHere() throws IOException {
        String page = Files.readString(Path.of("../docs/embed/cluster.md"));
        String here =
                withoutSpace(Files.readString(Path.of("src/test/java/dev/grapevine/cluster/ClusterPageTest.java")));

        assertThat(SNIPPET.matcher(page).results())
                .isNotEmpty()
                .allSatisfy(snippet -> assertThat(here).contains(withoutSpace(snippet.group(1))));
    }

    @Test
    void membersGreetEachOther() throws IOException {
        Cluster other = network.start(network.member("web2"));
        other.onMembers(executor, change -> other.tell(change.member(), "greeting", ByteString.EMPTY));

        greet(
                network.identity("web1"),
                TestMembers.freeAddress(),
                "localhost:" + other.member().port());

        eventually(() -> assertThat(other.members().join()).isEmpty());
    }

    private void greet(Path identity, String address, String seed) {
        try (Cluster cluster = Cluster.of(identity, address).seeds(seed).start().join()) {
            cluster.onMessage(
                    "greeting", executor, message -> print(message.from().name() + " says hello"));
            cluster.onMembers(executor, change -> {
                print(change.member().name() + " has " + change.kind()); // JOINED, LEFT or UPDATED
                cluster.tell(change.member(), "greeting", ByteString.EMPTY);
            });
            serve();
        }
    }

    @Test
    void membersTalkShareAndTakeTurns() throws IOException {
        Cluster second = network.start(network.member("web2"));
        network.start(network.member("web3"));
        Cluster cluster = network.start(network.member("web1"));
        eventually(() -> assertThat(cluster.members().join()).hasSize(2));
        eventually(() -> assertThat(second.members().join()).hasSize(2));
        second.onQuestion("version", executor, question -> ByteString.copyFromUtf8("6"));
        ClusterMember member = cluster.members().join().stream()
                .filter(each -> each.name().equals("web2"))
                .findFirst()
                .orElseThrow();
        List<String> voters = List.of("web1", "web2", "web3");

        cluster.onQuestion("version", executor, question -> ByteString.copyFromUtf8("7"));

        ByteString one = cluster.ask(member, "version", ByteString.EMPTY, Duration.ofSeconds(10))
                .join();
        Answers all = cluster.ask(any -> true, "version", ByteString.EMPTY, Duration.ofSeconds(10))
                .join();
        all.missing().forEach((who, why) -> print(who.name() + " " + why));

        assertThat(one.toStringUtf8()).isEqualTo("6");
        assertThat(printed).containsExactly("web3 has no listener for 'version'");

        cluster.data()
                .events("deploy")
                .onEvent(executor, event -> print(event.value().toStringUtf8()));
        cluster.data()
                .events("deploy")
                .publish(ByteString.copyFromUtf8("version 8"), Duration.ofMinutes(1))
                .join();

        SharedMap routes = cluster.data().map("routes");
        routes.onChange(executor, change -> print(change.key()));
        routes.put("billing", ByteString.copyFromUtf8("10.0.0.9:80"), Duration.ofHours(1))
                .heldBy(2)
                .join(); // two members have it

        cluster.data().own("load").put(ByteString.copyFromUtf8("70 %")).join(); // nobody else can change it
        cluster.data().set("banned", SetRule.ADDITION_WINS).add("mallory").join();
        cluster.data().counter("jobs").add(1).join();

        Lease lease = cluster.data()
                .leases(voters)
                .take("nightly-report", Duration.ofMinutes(1))
                .join();
        if (lease.holds()) {
            print("reporting with token " + lease.token());
        }

        eventually(() -> assertThat(second.data().counter("jobs").get()).isEqualTo(1));
        eventually(() -> assertThat(printed)
                .contains("version 8", "billing")
                .anyMatch(line -> line.startsWith("reporting with token")));
    }

    @Test
    void theOptionsArePossible() throws IOException {
        Path identity = network.identity("web1");
        String address = TestMembers.freeAddress();

        ClusterBuilder options = Cluster.of(identity, address)
                .listeningAt("0.0.0.0:7946") // in a container, where the address is that of the host
                .label("billing") // never meets a cluster with another label
                .properties(Map.of("role", "web", "zone", "a", "version", "7"))
                .admitting(member -> member.properties().containsKey("version"))
                .pace(LivenessConfig.wan()); // for round trips of some hundred milliseconds

        Cluster cluster = network.start(options.listeningAt(address));
        assertThat(cluster.self().join().properties()).containsEntry("zone", "a");
    }

    @Test
    void aMemberCanBeMorePatient() throws IOException {
        Path identity = network.identity("web1");
        String address = TestMembers.freeAddress();

        ClusterBuilder patient =
                Cluster.of(identity, address).pace(LivenessConfig.lan().withSuspicionTime(Duration.ofSeconds(10)));

        assertThat(network.start(patient).self().join().name()).isEqualTo("web1");
    }

    @Test
    void aTestMakesItsOwnIdentities(@TempDir Path directory) throws IOException {
        TestIdentities identities = TestIdentities.create(directory, "web1", "web2");
        Cluster first = Cluster.of(identities.of("web1"), "localhost:0").start().join();
        Cluster second = Cluster.of(identities.of("web2"), "localhost:0")
                .seeds(first.self().join().address())
                .start()
                .join();

        try (first;
                second) {
            eventually(() ->
                    assertThat(first.members().join()).map(ClusterMember::name).containsExactly("web2"));
        }
        assertThatThrownBy(() -> TestIdentities.create(directory, "web3")).hasMessageContaining("already has a CA");
    }
}
