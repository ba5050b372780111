package dev.grapevine.cluster;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.discovery.FailureDetection;
import dev.grapevine.discovery.liveness.LivenessConfig;
import dev.grapevine.node.config.MemberSettings;
import dev.grapevine.node.data.SharedData;
import dev.grapevine.node.data.SharedMap;
import dev.grapevine.node.data.Write;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.api.OperationRefusedException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members start with unusual addresses and directories, and return after a stop. */
@Tag("system")
class ClusterStartTest {
    private static final ByteString VALUE = ByteString.copyFromUtf8("value");

    private TestCluster network;

    @BeforeEach
    void makeCertificates(@TempDir Path folder) throws IOException {
        network = new TestCluster(folder, "web1", "web2");
    }

    @AfterEach
    void stop() {
        network.close();
    }

    private ClusterBuilder member(String name) {
        return Cluster.of(network.identity(name), "localhost:0");
    }

    @Test
    void aMemberPublishesItsCertificateForAsLongAsItRuns() {
        ClusterBuilder builder = Cluster.of(Path.of("unused"), "localhost:7946");

        assertThat(builder.settings().discovery().get(MembershipKeys.PUBLISH_CERT_PERIOD))
                .isGreaterThan(Duration.ofDays(36_500));
    }

    @Test
    @Tag("full")
    void storedDataCanBeReadAsSoonAsTheMemberHasStarted() throws IOException {
        ClusterBuilder builder = network.member("web1");
        try (Cluster first = builder.start().join()) {
            for (SharedData data :
                    List.of(first.data(), first.data("group", any -> true).join())) {
                IntStream.range(0, 200)
                        .forEach(key ->
                                data.map("routes").put("key" + key, VALUE).join());
            }
        }
        Cluster again = network.start(builder);

        assertThat(again.data().map("routes").all()).hasSize(200);
        assertThat(again.data("group", any -> true).join().map("routes").all()).hasSize(200);
    }

    @Test
    @Tag("full")
    void aListenerReadsAllDataDuringARenewalWhichEndsOpenConfirmations() throws IOException {
        Cluster member = network.start(network.member("web1"));
        SharedMap routes = member.data().map("routes");
        IntStream.range(0, 200).forEach(key -> routes.put("key" + key, VALUE).join());
        Queue<Integer> sizes = new ConcurrentLinkedQueue<>();
        routes.onChange(Runnable::run, change -> sizes.add(routes.all().size()));
        Write write = member.data().own("load").put(VALUE);
        write.join();
        CompletableFuture<Void> confirmed = write.heldBy(2);

        Map<PkiId, ByteString> loads = new ConcurrentHashMap<>();
        member.data()
                .own("load")
                .onChange(Runnable::run, event -> loads.put(event.publisher(), event.value()), loads::remove);
        eventually(() -> assertThat(loads).hasSize(1));

        network.renew("web1");
        CompletableFuture<Void> renewed = member.renew();
        while (!renewed.isDone()) {
            assertThat(member.data().map("routes").get("key199")).contains(VALUE);
        }
        renewed.join();

        eventually(() -> assertThat(sizes).hasSize(200).containsOnly(200));
        eventually(() -> assertThat(confirmed).isCompletedExceptionally());
        PkiId self = member.self().join().id();
        assertThat(member.data().own("load").all()).isEqualTo(Map.of(self, VALUE));
        eventually(() -> assertThat(loads).isEqualTo(Map.of(self, VALUE)));
    }

    @Test
    @Tag("full")
    void onlyTheFirstListenerReceivesTheEventsThatArrivedBeforeIt() {
        Cluster first = network.start(member("web1"));
        first.data().events("deploy").publish(VALUE, Duration.ofHours(1)).join();
        Cluster late = network.start(member("web2").seeds(first.self().join().address()));
        late.data().complete().join();
        Queue<ByteString> one = new ConcurrentLinkedQueue<>();
        Queue<ByteString> other = new ConcurrentLinkedQueue<>();

        late.data().events("deploy").onEvent(Runnable::run, event -> one.add(event.value()));
        eventually(() -> assertThat(one).containsExactly(VALUE));
        late.data().events("deploy").onEvent(Runnable::run, event -> other.add(event.value()));
        late.data()
                .events("deploy")
                .publish(ByteString.EMPTY, Duration.ofHours(1))
                .join();

        eventually(() -> assertThat(other).containsExactly(ByteString.EMPTY));
    }

    @Test
    void aWildcardIsBoundButNeitherAdvertisedNorDialled() {
        MemberAddress address = MemberAddress.of("0.0.0.0:7946");

        assertThat(address.bound().host()).isEqualTo("0.0.0.0");
        assertThat(address.advertised().host()).isNotEqualTo("0.0.0.0");
        assertThat(address.isOwn(new InetSocketAddress(InetAddress.getLoopbackAddress(), 7946)))
                .isTrue();
        assertThat(address.isOwn(new InetSocketAddress(InetAddress.getLoopbackAddress(), 7947)))
                .isFalse();
        assertThat(MemberAddress.of("localhost:7946").isOwn(new InetSocketAddress("localhost", 7946)))
                .isTrue();
        assertThat(MemberAddress.of("127.0.0.1:7946").isOwn(new InetSocketAddress("127.0.0.2", 7946)))
                .isFalse();
    }

    private ClusterBuilder pacedWith(String gossipKeys) throws IOException {
        Path file = Files.writeString(
                network.identity("web1").resolve("core.yaml"), "peer: {gossip: {" + gossipKeys + "}}");
        return member("web1").pace(LivenessConfig.wan()).settings(file);
    }

    @Test
    void aPaceAndASettingsFileBothCount() throws IOException {
        MemberSettings merged = pacedWith("aliveTimeInterval: 7s").settings();

        assertThat(merged.discovery().detection()).isEqualTo(FailureDetection.swim(LivenessConfig.wan()));
        assertThat(merged.discovery().get(MembershipKeys.ALIVE_TIME_INTERVAL)).isEqualTo(Duration.ofSeconds(7));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"detector: phi", "preset: lan", "probeInterval: 1s", "probeTimeout: 100ms", "suspicionTime: 9s"})
    void aPaceAndAFileThatSetsTheDetectionAreRefused(String key) throws IOException {
        ClusterBuilder builder = pacedWith("liveness: {" + key + "}");

        assertThatThrownBy(() -> network.start(builder))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("pace(...)");
    }

    @Test
    void aWriteAndItsConfirmationFailWithTheDisk(@TempDir Path folder) throws IOException {
        Path storage = folder.resolve("storage");
        Cluster member = network.start(member("web1").storage(storage));
        Files.move(storage, folder.resolve("moved"));
        Files.createFile(storage);

        Write write = member.data().map("routes").put("billing", VALUE);

        for (CompletableFuture<Void> each : List.of(write, write.heldBy(1))) {
            assertThatThrownBy(each::join)
                    .hasCauseInstanceOf(OperationRefusedException.class)
                    .hasMessageContaining("not on this member's disk");
        }
    }

    @Test
    void anUnwritableDirectoryNamesTheOption() throws IOException {
        // Permissions would not stop root.
        Files.createFile(network.identity("web1").resolve("storage"));

        assertThatThrownBy(() -> network.start(member("web1"))).hasMessageContaining("storage(...)");
    }
}
