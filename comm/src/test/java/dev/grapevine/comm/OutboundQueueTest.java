package dev.grapevine.comm;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.large.LargeArrays;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.protos.gossip.DataMessage;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.Payload;
import org.junit.jupiter.api.Test;

class OutboundQueueTest {
    private final SendBudget budget = new SendBudget(() -> LargeArrays.LARGE / 4);
    private final List<String> resumed = new ArrayList<>();

    private OutboundQueue queueWith(Outgoing message) {
        OutboundQueue queue = new OutboundQueue(CommConfig.defaults(), budget, new CommCounters(Meters.NONE));
        queue.add(message);
        return queue;
    }

    @Test
    void linksTakeTurnsWithALargeBlockWhileControlMessagesPass() {
        Outgoing block = Outgoing.of(SignedGossipMessage.unsigned(GossipMessage.newBuilder()
                .setDataMsg(DataMessage.newBuilder()
                        .setPayload(Payload.newBuilder().setData(ByteString.copyFrom(new byte[LargeArrays.LARGE]))))
                .build()));
        Outgoing control = Outgoing.of(SignedGossipMessage.unsigned(GossipMessage.getDefaultInstance()));
        OutboundQueue first = queueWith(block);
        OutboundQueue second = queueWith(block);

        assertThat(first.pollForStream(() -> resumed.add("first"))).isSameAs(block);
        assertThat(second.pollForStream(() -> resumed.add("second"))).isNull();
        second.add(control);
        assertThat(second.pollForStream(() -> {})).isSameAs(control);

        first.sent();
        assertThat(resumed).containsExactly("second");
        assertThat(second.pollForStream(() -> {})).isSameAs(block);
    }
}
