package dev.grapevine.cluster;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.node.Subscription;
import dev.grapevine.node.data.OwnValues;
import dev.grapevine.node.data.SharedEvents;
import dev.grapevine.proto.PkiId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application adds seeds, lists the dead, addresses itself, and takes its data back. */
@Tag("system")
class ClusterOperationsTest {
    private static final ByteString WORD = ByteString.copyFromUtf8("word");
    private static final Duration LONG = Duration.ofMinutes(10);
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private TestCluster network;

    @BeforeEach
    void makeCertificates(@TempDir Path folder) throws IOException {
        network = new TestCluster(folder, "web1", "web2", "web3", "web4");
    }

    @AfterEach
    void stop() {
        network.close();
    }

    @Test
    void addedSeedsJoinOtherClustersAndAMemberThatLeavesIsListedAsDead() throws IOException {
        Cluster first = network.start(network.member("web1"));
        network.start(network.member("web2"));
        Cluster third = network.start(network.member("web3").seeds());
        Cluster fourth = network.start(network.member("web4").seeds());
        eventually(() -> assertThat(first.members().join()).hasSize(1));
        ClusterMember leaving = fourth.self().join();

        first.addSeeds(third.self().join().address(), leaving.address()).join();

        eventually(PATIENCE, () -> assertThat(first.members().join()).hasSize(3));
        eventually(() -> assertThat(fourth.members().join()).hasSize(3));
        assertThat(first.deadMembers().join()).isEmpty();
        fourth.close();
        eventually(() -> assertThat(first.deadMembers().join()).containsExactly(leaving));
        assertThatThrownBy(() -> first.addSeeds("web5")).hasMessageStartingWith("'web5' is not a valid seed address");
    }

    @Test
    void aRequestToOneselfIsAnsweredOrEndsWithItsHandler() throws IOException {
        Cluster member = network.start(network.member("web1"));
        ClusterMember self = member.self().join();
        member.onQuestion("echo", Runnable::run, Message::value);
        assertThat(member.ask(self, "echo", WORD, LONG))
                .succeedsWithin(PATIENCE)
                .isEqualTo(WORD);
        assertThat(member.roundTrip(self).join()).isPositive();

        CompletableFuture<Runnable> queued = new CompletableFuture<>();
        Subscription stalled = member.onQuestion("stalled", queued::complete, Message::value);
        CompletableFuture<ByteString> response = member.ask(self, "stalled", WORD, LONG);
        assertThat(queued).succeedsWithin(PATIENCE);
        stalled.close();

        assertThat(response)
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .withMessageContaining("web1 has no listener for 'stalled'");
    }

    @Test
    void anOwnValueCanExpireOrBeRemoved() throws IOException {
        Cluster owner = network.start(network.member("web1"));
        OwnValues own = owner.data().own("load");
        OwnValues seen = network.start(network.member("web2")).data().own("load");
        Map<PkiId, ByteString> heard = new ConcurrentHashMap<>();
        seen.onChange(Runnable::run, event -> heard.put(event.publisher(), event.value()), heard::remove);

        for (Runnable end : List.<Runnable>of(
                () -> own.remove().join(),
                () -> own.put(WORD, Duration.ofMillis(200)).join())) {
            own.put(WORD).join();
            eventually(() -> assertThat(heard).containsValue(WORD));
            end.run();
            eventually(() -> assertThat(heard).isEmpty());
            assertThat(seen.all()).isEmpty();
            assertThat(own.of(owner.self().join().id())).isEmpty();
        }
    }

    @Test
    void anEventHasTheSameTimeAndIdAfterARestart() throws IOException {
        SharedEvents events = network.start(network.member("web1")).data().events("deploy");
        Instant before = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        events.publish(WORD, LONG).join();
        events.publish(WORD, LONG).join();
        Instant after = Instant.now();

        ClusterBuilder listener = network.member("web2");
        List<SharedEvents.Event> heard = new CopyOnWriteArrayList<>();
        for (int expected : List.of(2, 4)) {
            try (Cluster run = listener.start().join()) {
                run.data().events("deploy").onEvent(Runnable::run, heard::add);
                eventually(() -> assertThat(heard).hasSize(expected));
            }
        }

        assertThat(heard).allSatisfy(event -> assertThat(event.time()).isBetween(before, after));
        List<String> ids = heard.stream().map(SharedEvents.Event::id).toList();
        assertThat(ids.subList(0, 2)).doesNotHaveDuplicates().isEqualTo(ids.subList(2, 4));
    }

    @Test
    @Tag("full")
    void afterARestartADeadMemberIsNamedByItsAddress(@TempDir Path storage) throws Exception {
        Cluster first = network.start(network.member("web1").storage(storage));
        Cluster second = network.start(network.member("web2"));
        String address = second.self().join().address();
        ClusterBuilder again = network.member("web1").storage(storage).seeds();
        eventually(() -> assertThat(storage.resolve("peers"))
                .binaryContent()
                .asString(StandardCharsets.ISO_8859_1)
                .contains(address));
        first.close();
        second.close();

        assertThat(network.start(again).deadMembers().join())
                .extracting(ClusterMember::name)
                .containsExactly(address);
    }
}
