package dev.grapevine.node.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.data.Scope;
import dev.grapevine.discovery.MembershipListener;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.node.Member;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.DataNames;
import dev.grapevine.proto.extension.Extension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A member closes its port right after its leave message, so another member can find the port closed before it has verified that message. */
class LateLeaveMessageTest {
    private final Hosts hosts = new Hosts(1);
    private final Host leaving = hosts.add("web").start();
    private final PkiId leaver = idOf(leaving);
    private final List<String> events = new ArrayList<>();

    @Test
    void aNeighbourThatIsStillVerifyingTheMessageReportsNoFailure() {
        Host last = hosts.add("web").seededBy(List.of(leaving)).start();
        hosts.run(15);

        closeAndBeDialledBy(last);

        assertThat(events).containsExactly("left");
        assertOwesNothingAsTheLastMember(last);
    }

    @Test
    void aMemberThatHearsTheMessageAfterItHasReportedAFailureDoesNotWaitForTheLeaver() {
        for (int count = 0; count < 11; count++) {
            hosts.add("web").seededBy(List.of(leaving)).start();
        }
        hosts.run(30);
        Host last = hosts.running.stream()
                .filter(host -> host != leaving)
                .filter(host -> !host.member().membership().neighbours().contains(leaver))
                .findFirst()
                .orElseThrow();

        closeAndBeDialledBy(last);

        assertThat(events).containsExactly("failed");
        assertOwesNothingAsTheLastMember(last);
    }

    private void closeAndBeDialledBy(Host caller) {
        caller.member().membership().addListener(new MembershipListener() {
            @Override
            public void left(NetworkMember member) {
                events.add("left");
            }

            @Override
            public void failed(NetworkMember member) {
                events.add("failed");
            }
        });
        hosts.running.forEach(host -> host.slowWorkers(Duration.ofMillis(500)));
        hosts.await(leaving.close());
        Extension any = Extension.newBuilder()
                .setDataNames(DataNames.getDefaultInstance())
                .build();
        caller.execute(member -> member.data().send(any, leaver));
        hosts.run(5);
        hosts.running.forEach(host -> host.slowWorkers(Duration.ofMillis(1)));
    }

    private void assertOwesNothingAsTheLastMember(Host last) {
        for (Host other : List.copyOf(hosts.running)) {
            if (other != last) {
                hosts.await(other.close());
                hosts.run(2);
            }
        }
        last.write(Scope.EVERYBODY, "key");
        Member member = last.member();
        hosts.await(last.close());

        assertThat(member.owedData()).isEmpty();
    }

    private static PkiId idOf(Host host) {
        return host.member().membership().self().pkiId();
    }
}
