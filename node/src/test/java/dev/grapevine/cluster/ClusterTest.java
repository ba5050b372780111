package dev.grapevine.cluster;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.node.data.SharedMap;
import dev.grapevine.proto.PkiId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program uses a cluster, over real links. */
@Tag("system")
class ClusterTest {
    private static final ByteString WORD = ByteString.copyFromUtf8("word");
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private TestCluster network;

    @BeforeEach
    void makeCertificates(@TempDir Path folder) throws IOException {
        network = new TestCluster(folder, "web1", "web2", "db1");
    }

    @AfterEach
    void stop() {
        network.close();
    }

    private static List<String> names(Cluster of) {
        return of.members().join().stream().map(ClusterMember::name).sorted().toList();
    }

    private static ClusterMember member(Cluster of, String name) {
        return of.members().join().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError(name + " is not there"));
    }

    @Test
    void membersFindEachOtherTalkAndNoticeWhatChanges() throws IOException {
        Cluster first = network.start(network.member("web1").properties(Map.of("role", "web")));
        Queue<MemberChange> changes = new ConcurrentLinkedQueue<>();
        first.onMembers(Runnable::run, changes::add);
        Cluster second = network.start(network.member("web2").properties(Map.of("role", "web")));
        Cluster third = network.start(network.member("db1"));
        for (Cluster each : List.of(first, second, third)) {
            eventually(() -> assertThat(names(each)).hasSize(2));
        }
        assertThat(names(first)).containsExactly("db1", "web2");
        assertThat(member(first, "web2").properties()).containsEntry("role", "web");

        second.setProperties(Map.of("role", "cache")).join();
        eventually(() -> assertThat(changes)
                .anySatisfy(change -> assertThat(change.kind() == MemberChange.Kind.UPDATED
                                && change.member().properties().containsValue("cache"))
                        .isTrue()));

        Queue<Message> heard = new ConcurrentLinkedQueue<>();
        second.onMessage("cache", Runnable::run, heard::add);
        first.tell(member(first, "web2"), "cache", WORD);
        eventually(() -> assertThat(heard).extracting(Message::value).containsExactly(WORD));
        assertThat(heard.element().from().name()).isEqualTo("web1");

        second.onQuestion("version", Runnable::run, question -> question.value().concat(WORD));
        assertThat(first.ask(member(first, "web2"), "version", WORD, PATIENCE).join())
                .isEqualTo(WORD.concat(WORD));
        Answers answers = first.ask(any -> true, "version", WORD, PATIENCE).join();
        assertThat(answers.given()).containsOnlyKeys(member(first, "web2"));
        assertThat(answers.missing()).containsExactly(Map.entry(member(first, "db1"), "has no listener for 'version'"));
        assertThat(first.roundTrip(member(first, "db1")).join()).isPositive();
        assertThatThrownBy(() -> first.tell(member(first, "db1"), "", ByteString.copyFrom(new byte[70_000])))
                .hasMessageContaining("65536 bytes");

        Queue<Departure> departures = new ConcurrentLinkedQueue<>();
        first.onDepartures(Runnable::run, departures::add);
        ClusterMember leaving = member(first, "db1");
        third.close();
        eventually(() -> assertThat(departures).containsExactly(new Departure(leaving, false)));
        eventually(() -> assertThat(changes)
                .contains(new MemberChange(
                        MemberChange.Kind.LEFT,
                        changes.stream()
                                .map(MemberChange::member)
                                .filter(each -> each.name().equals("db1"))
                                .findFirst()
                                .orElseThrow())));
        assertThat(names(first)).containsExactly("web2");
    }

    @Test
    @Tag("full")
    void labelsKeepClustersApartAndAVetoKeepsAMemberOut() throws IOException {
        Cluster strict = network.start(
                network.member("web1").admitting(member -> !member.properties().containsKey("old")));
        Cluster old = network.start(network.member("web2").properties(Map.of("old", "yes")));
        Cluster other = network.start(network.member("db1").label("other"));

        eventually(() -> assertThat(names(old)).containsExactly("web1"));
        eventually(
                () -> assertThat(old.ask(any -> true, "", WORD, PATIENCE).join().missing())
                        .containsValue("does not know this node as a member yet"));
        assertThat(names(strict)).isEmpty();
        assertThat(names(other)).isEmpty();

        old.setProperties(Map.of()).join();
        eventually(() -> assertThat(names(strict)).containsExactly("web2"));
    }

    @Test
    void someMembersShareDataThatOthersDoNotGet() throws IOException {
        Cluster first = network.start(network.member("web1").properties(Map.of("zone", "a")));
        Cluster second = network.start(network.member("web2").properties(Map.of("zone", "a")));
        Cluster other = network.start(network.member("db1").properties(Map.of("zone", "b")));
        eventually(() -> assertThat(names(first)).hasSize(2));
        eventually(() -> assertThat(names(second)).hasSize(2));
        List<SharedMap> zone = Stream.of(first, second, other)
                .map(each -> each.data(
                                "zone a",
                                member -> "a".equals(member.properties().get("zone")))
                        .join()
                        .map("routes"))
                .toList();

        zone.get(0).put("billing", WORD).heldBy(2).join();
        first.data().map("routes").put("billing", WORD).heldBy(3).join();

        assertThat(zone.get(1).get("billing")).contains(WORD);
        assertThat(zone.get(2).all()).isEmpty();
    }

    @Test
    void aFileSaysHowToGossip(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("gossip.yaml");
        Files.writeString(file, "peer: {gossip: {liveness: {detector: phi}}}");
        Cluster first = network.start(network.member("web1").settings(file));
        Cluster second = network.start(network.member("web2").settings(file));
        eventually(() -> assertThat(names(first)).containsExactly("web2"));
        eventually(() -> assertThat(names(second)).containsExactly("web1"));

        Files.writeString(file, "peer: {gossip: {liveness: {detector: guess}}}");
        assertThatThrownBy(() -> network.member("db1").settings(file))
                .hasMessageContaining("it must be swim, phi or timeout");
    }

    @Test
    void aMemberTakesNewCertificatesWhileItRuns() throws IOException {
        Cluster first = network.start(network.member("web1"));
        Cluster second = network.start(network.member("web2"));
        eventually(() -> assertThat(names(first)).containsExactly("web2"));
        Queue<Message> heard = new ConcurrentLinkedQueue<>();
        second.onMessage("cache", Runnable::run, heard::add);
        PkiId before = second.self().join().id();

        SharedMap zone = first.data("zone", any -> true).join().map("routes");
        second.data("zone", any -> true).join();

        network.renew("web2");
        second.renew().join();

        eventually(() -> assertThat(names(first)).containsExactly("web2"));
        eventually(() -> assertThat(member(first, "web2").id()).isNotEqualTo(before));
        eventually(() -> assertThat(names(second)).containsExactly("web1"));
        first.ask(member(first, "web2"), "cache", WORD, PATIENCE).join();
        assertThat(heard).hasSize(1);
        zone.put("billing", WORD).heldBy(2).join();
    }

    @Test
    @Tag("full")
    void requestsKeepTheirOrderWhenAPredicateChoosesTheReceivers() throws IOException {
        Cluster first = network.start(network.member("web1"));
        Cluster second = network.start(network.member("web2"));
        eventually(() -> assertThat(names(first)).containsExactly("web2"));
        eventually(() -> assertThat(names(second)).containsExactly("web1"));
        ClusterMember receiver = first.members().join().get(0);
        Queue<ByteString> heard = new ConcurrentLinkedQueue<>();
        second.onMessage("numbers", Runnable::run, message -> heard.add(message.value()));
        List<ByteString> sent = IntStream.range(0, 30)
                .mapToObj(number -> ByteString.copyFromUtf8("message " + number))
                .toList();

        // This waits until the listener is registered, because an earlier request would be refused.
        second.self().join();
        List<CompletableFuture<?>> responses = new ArrayList<>();
        for (int next = 0; next < sent.size(); next += 2) {
            responses.add(first.ask(any -> true, "numbers", sent.get(next), Duration.ofMinutes(1)));

            responses.add(first.ask(receiver, "numbers", sent.get(next + 1), Duration.ofMinutes(1)));
        }
        responses.forEach(CompletableFuture::join);

        assertThat(heard).containsExactlyElementsOf(sent);
    }

    @Test
    void aRenewalRepeatsNoEvent() throws IOException {
        Cluster first = network.start(network.member("web1"));
        Cluster second = network.start(network.member("web2"));
        eventually(() -> assertThat(names(first)).containsExactly("web2"));
        Consumer<String> publish = text -> first.data()
                .events("deploy")
                .publish(ByteString.copyFromUtf8(text), Duration.ofHours(1))
                .heldBy(2)
                .join();
        Queue<String> heard = new ConcurrentLinkedQueue<>();
        publish.accept("before the subscription");
        second.data()
                .events("deploy")
                .onEvent(Runnable::run, event -> heard.add(event.value().toStringUtf8()));
        publish.accept("before the renewal");

        network.renew("web2");
        second.renew().join();
        eventually(() -> assertThat(names(second)).containsExactly("web1"));
        second.data().complete().join();
        publish.accept("after the renewal");

        eventually(() -> assertThat(heard)
                .containsExactly("before the subscription", "before the renewal", "after the renewal"));
    }

    @Test
    void aStalledListenerIsToldOfTheMessagesThatItHasNoRoomFor() throws IOException {
        Cluster first = network.start(network.member("web1"));
        Cluster second = network.start(network.member("web2"));
        eventually(() -> assertThat(names(first)).hasSize(1));
        CompletableFuture<Void> released = new CompletableFuture<>();
        CompletableFuture<Long> lost = new CompletableFuture<>();
        second.onMessage("cache", Runnable::run, message -> released.join()).onLoss(lost::complete);

        ClusterMember receiver = member(first, "web2");
        for (int sent = 0; sent < 300; sent++) {
            first.tell(receiver, "cache", ByteString.copyFrom(new byte[65_536]));
            first.roundTrip(receiver).join();
        }
        released.complete(null);

        assertThat(lost).succeedsWithin(PATIENCE);
    }
}
