package dev.grapevine.node;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.generate.MemberMaterial;
import dev.grapevine.data.Scope;
import dev.grapevine.data.SetRule;
import dev.grapevine.data.lease.Lease;
import dev.grapevine.node.data.Leases;
import dev.grapevine.node.data.SharedData;
import dev.grapevine.node.data.SharedEvents;
import dev.grapevine.node.data.SharedMap;
import dev.grapevine.node.data.SharedSet;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Data that programs share through real links. */
@Tag("system")
class SharedDataTest {
    private static final ByteString ADDRESS = ByteString.copyFromUtf8("10.0.0.1:80");
    private static final ByteString OTHER = ByteString.copyFromUtf8("10.0.0.2:80");

    @Test
    void whatOneMemberWritesAllHaveAlsoThoseThatComeLater(@TempDir Path folder) throws Exception {
        try (TestMembers members = new TestMembers(folder)) {
            String address = TestMembers.freeAddress();
            GossipMember first = members.start(address, Meters.NONE);
            GossipMember second = members.start(TestMembers.freeAddress(), Meters.NONE, address);
            SharedData here = first.data(Scope.EVERYBODY);
            SharedData there = second.data(Scope.EVERYBODY);
            Queue<SharedMap.Change> changes = new ConcurrentLinkedQueue<>();
            there.map("routes").onChange(Runnable::run, changes::add);

            here.map("routes").put("billing", ADDRESS).join();
            here.own("load").put(OTHER).join();
            assertThat(here.map("routes").get("billing")).contains(ADDRESS);
            eventually(() -> assertThat(there.map("routes").all()).containsEntry("billing", ADDRESS));
            eventually(() -> assertThat(there.own("load").of(first.pkiId())).contains(OTHER));

            there.map("routes").put("billing", OTHER).join();
            eventually(() -> assertThat(here.map("routes").get("billing")).contains(OTHER));
            eventually(() -> assertThat(changes)
                    .extracting(SharedMap.Change::value)
                    .containsExactlyElementsOf(List.of(Optional.of(ADDRESS), Optional.of(OTHER))));

            GossipMember third = members.start(TestMembers.freeAddress(), Meters.NONE, address);
            SharedMap late = third.data(Scope.EVERYBODY).map("routes");
            eventually(() -> assertThat(late.get("billing")).contains(OTHER));
            late.remove("billing").join();
            eventually(() -> assertThat(here.map("routes").all()).isEmpty());

            Queue<SharedEvents.Event> events = new ConcurrentLinkedQueue<>();
            here.events("deploy").onEvent(Runnable::run, events::add);
            here.own("load").onChange(Runnable::run, events::add);
            Queue<Object> more = new ConcurrentLinkedQueue<>();
            here.set("banned", SetRule.ADDITION_WINS).onChange(Runnable::run, more::add);
            here.counter("jobs").onChange(Runnable::run, more::add);
            there.events("deploy").publish(ADDRESS, Duration.ofMinutes(1)).join();
            there.set("banned", SetRule.ADDITION_WINS).add("mallory").join();
            there.counter("jobs").add(2).join();
            here.counter("jobs").add(3).join();
            eventually(() -> assertThat(events)
                    .extracting(SharedEvents.Event::value, SharedEvents.Event::publisher)
                    .containsExactlyInAnyOrder(tuple(OTHER, first.pkiId()), tuple(ADDRESS, second.pkiId())));
            eventually(() ->
                    assertThat(here.set("banned", SetRule.ADDITION_WINS).all()).containsExactly("mallory"));
            eventually(() -> assertThat(here.counter("jobs").get()).isEqualTo(5));
            eventually(() -> assertThat(more).contains(new SharedSet.Change("mallory", true), 5L));
            ByteString largest = ByteString.copyFrom(new byte[64 << 10]);
            here.map("routes").put("largest", largest).heldBy(3).join();
            there.own("load").put(OTHER).join();
            eventually(() -> assertThat(events)
                    .extracting(SharedEvents.Event::value, SharedEvents.Event::publisher)
                    .contains(tuple(OTHER, second.pkiId())));
        }
    }

    @Test
    void aWriteAndAStopCompleteWhenTheDataIsOnTheDisk(@TempDir Path folder) throws Exception {
        try (TestMembers members = new TestMembers(folder)) {
            GossipMember member = members.start(TestMembers.freeAddress(), Meters.NONE);
            SharedMap routes = member.data(Scope.EVERYBODY).map("routes");
            Runnable release = members.holdWorkers();
            CompletableFuture<Void> written = routes.put("billing", ADDRESS);

            CompletableFuture<Void> stopped = member.stop();

            try {
                assertThat(stopped).failsWithin(Duration.ofMillis(300));
                assertThat(written).isNotDone();
            } finally {
                release.run();
            }
            assertThat(stopped).succeedsWithin(Duration.ofSeconds(10));
            assertThat(written).succeedsWithin(Duration.ofSeconds(10));
            try (Stream<Path> files = Files.walk(folder)) {
                assertThat(files).anyMatch(file -> file.getFileName().toString().startsWith("data-"));
            }
        }
    }

    @Test
    void aMemberHasNoDataOfAnotherOrganisation(@TempDir Path folder) throws Exception {
        try (TestMembers members = new TestMembers(folder)) {
            GossipMember member = members.start(TestMembers.freeAddress(), Meters.NONE);

            member.data(Scope.organisation(member.organisation()))
                    .map("routes")
                    .put("billing", ADDRESS)
                    .join();

            assertThatThrownBy(() -> member.data(Scope.organisation(new MspId("Org9MSP"))))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("does not belong to organisation/Org9MSP");
        }
    }

    @Test
    void oneMemberAtATimeHasALease(@TempDir Path folder) throws Exception {
        try (TestMembers members = new TestMembers(folder)) {
            List<String> voters = members.organisation().material().nodes().stream()
                    .map(MemberMaterial::name)
                    .toList();
            String address = TestMembers.freeAddress();
            GossipMember first = members.start(address, Meters.NONE);
            GossipMember second = members.start(TestMembers.freeAddress(), Meters.NONE, address);
            eventually(() -> assertThat(first.peers().join()).hasSize(1));
            Duration duration = Duration.ofMinutes(1);

            Lease lease = first.data(Scope.EVERYBODY)
                    .leases(voters)
                    .take("report", duration)
                    .join();
            Lease refused = second.data(Scope.EVERYBODY)
                    .leases(voters)
                    .take("report", duration)
                    .join();
            assertThat(lease.holds()).isTrue();
            assertThat(refused.holds()).isFalse();

            lease.close();
            Lease next = second.data(Scope.EVERYBODY)
                    .leases(voters)
                    .take("report", duration)
                    .join();
            assertThat(next.holds()).isTrue();
            assertThat(next.token()).isGreaterThan(lease.token());
            assertThat(Stream.of(first, second)
                            .map(member -> member.data(Scope.EVERYBODY)
                                    .isResponsible("thumbnails")
                                    .join()))
                    .containsExactlyInAnyOrder(true, false);
        }
    }

    @Test
    void aLeaseThatNobodyReceivesIsReleased(@TempDir Path folder) throws Exception {
        try (TestMembers members = new TestMembers(folder)) {
            Leases leases = members.start(TestMembers.freeAddress(), Meters.NONE)
                    .data(Scope.EVERYBODY)
                    .leases(List.of(
                            members.organisation().material().nodes().get(0).name()));
            Runnable release = members.holdWorkers();
            assertThat(leases.take("report", Duration.ofHours(1)).cancel(false)).isTrue();
            release.run();
            eventually(() -> assertThat(
                            leases.take("report", Duration.ofHours(1)).join().holds())
                    .isTrue());
        }
    }
}
