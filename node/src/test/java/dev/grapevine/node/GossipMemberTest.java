package dev.grapevine.node;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.discovery.MembershipListener;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.PkiId;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.MembershipRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program that wants membership and messages depends on this module alone. */
@Tag("system")
class GossipMemberTest {
    @Test
    void twoMembersFindEachOtherSendMessagesAndNoticeTheOthersEnd(@TempDir Path folder) throws Exception {
        try (TestMembers members = new TestMembers(folder)) {
            String address = TestMembers.freeAddress();
            GossipMember first = members.start(address, Meters.NONE);
            Queue<PkiId> left = new ConcurrentLinkedQueue<>();
            first.onMembership(Runnable::run, new MembershipListener() {
                @Override
                public void left(NetworkMember member) {
                    left.add(member.pkiId());
                }
            });
            GossipMember second = members.start(TestMembers.freeAddress(), Meters.NONE, address);

            eventually(() -> assertThat(first.peers().join())
                    .extracting(NetworkMember::pkiId)
                    .containsExactly(second.pkiId()));
            eventually(() -> assertThat(second.peers().join())
                    .extracting(NetworkMember::pkiId)
                    .containsExactly(first.pkiId()));

            Queue<GossipMessage> received = new ConcurrentLinkedQueue<>();
            second.accept(GossipMessage::hasMemReq, Runnable::run, message -> received.add(message.message()));
            GossipMessage request = GossipMessage.newBuilder()
                    .setTag(GossipMessage.Tag.EMPTY)
                    .setMemReq(MembershipRequest.getDefaultInstance())
                    .build();
            first.send(request, List.of(first.peers().join().get(0).remotePeer()));
            eventually(() -> assertThat(received).contains(request));

            second.close();
            eventually(() -> assertThat(left).containsExactly(second.pkiId()));
            assertThat(first.peers().join()).isEmpty();
            assertThat(first.health().join()).isEmpty();
        }
    }
}
