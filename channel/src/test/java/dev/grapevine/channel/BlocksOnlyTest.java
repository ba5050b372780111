package dev.grapevine.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.proto.SignedGossipMessage;
import java.time.Duration;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.PvtDataDigest;
import org.hyperledger.fabric.protos.gossip.PvtDataElement;
import org.hyperledger.fabric.protos.gossip.RemotePvtDataRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BlocksOnlyTest extends StateInfoFixture {
    private final FakePeer whole = joined(ORG1, "whole");
    private final FakePeer service = peer(ORG1, "service", "");

    @BeforeEach
    void join() {
        whole.meet(service);
        service.meet(whole);
        service.join(CHANNEL, ORG1, ORG2).replicateBlocksOnly(push -> {});
    }

    @Test
    void theFirstStateInfoHasTheMark() {
        GossipChannel seen = whole.channel(CHANNEL);
        assertThat(network.time.runUntil(() -> !seen.peers().isEmpty(), PUBLISH.multipliedBy(2)))
                .isTrue();
        assertThat(seen.wholePeers()).isEmpty();
        network.time.runFor(PUBLISH);
        assertThat(service.channel(CHANNEL).wholePeers())
                .extracting(ChannelPeer::pkiId)
                .containsExactly(whole.id());
    }

    @Test
    void onlyAPullThatDelaysACommitGetsAnEmptyElement() {
        PvtDataDigest reconciled = PvtDataDigest.newBuilder().setBlockSeq(7).build();
        PvtDataDigest committing = reconciled.toBuilder().setTxId("tx").build();
        FakeReceived request = service.receive(
                SignedGossipMessage.unsigned(GossipMessage.newBuilder()
                        .setChannel(CHANNEL.bytes())
                        .setTag(GossipMessage.Tag.CHAN_ONLY)
                        .setPrivateReq(RemotePvtDataRequest.newBuilder()
                                .addDigests(reconciled)
                                .addDigests(committing))
                        .build()),
                whole.connection());
        network.time.runFor(Duration.ofMillis(100));
        assertThat(request.answers)
                .flatMap(answer -> answer.message().getPrivateRes().getElementsList())
                .containsExactly(
                        PvtDataElement.newBuilder().setDigest(committing).build());
    }
}
