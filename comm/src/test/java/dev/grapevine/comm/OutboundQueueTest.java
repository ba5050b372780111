package dev.grapevine.comm;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.large.LargeArrays;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.SignedGossipMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.gossip.Acknowledgement;
import org.hyperledger.fabric.protos.gossip.DataMessage;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.Payload;
import org.hyperledger.fabric.protos.gossip.PrivateDataMessage;
import org.junit.jupiter.api.Test;

class OutboundQueueTest {
    private final SendBudget budget = new SendBudget(() -> LargeArrays.LARGE / 4);
    private final List<String> resumed = new ArrayList<>();

    private OutboundQueue queueWith(Outgoing message) {
        OutboundQueue queue = new OutboundQueue(SettingValues.DEFAULTS, budget, new CommCounters(Meters.NONE));
        queue.add(message);
        return queue;
    }

    /** Returns a block of 100,000 bytes that has a compressed form of this size. */
    private static Outgoing block(int compressedSize) {
        return Outgoing.of(SignedGossipMessage.unsigned(GossipMessage.newBuilder()
                        .setDataMsg(DataMessage.newBuilder()
                                .setPayload(Payload.newBuilder().setData(ByteString.copyFrom(new byte[100_000]))))
                        .build())
                .withCompressed(ByteString.copyFrom(new byte[compressedSize])));
    }

    /** Offers ten blocks to a new queue, empties it, and returns how many it had taken. */
    private int capacity(int compressedSize) {
        OutboundQueue queue = queueWith(block(compressedSize));
        for (int offered = 1; offered < 10; offered++) {
            queue.add(block(compressedSize));
        }
        int taken = 0;
        while (queue.poll() != null) {
            taken++;
        }
        return taken;
    }

    private static Outgoing inChannel(String channel, boolean isResponse, int bytes) {
        Payload.Builder block = Payload.newBuilder().setData(ByteString.copyFrom(new byte[bytes]));
        GossipMessage.Builder message = GossipMessage.newBuilder().setChannel(ByteString.copyFromUtf8(channel));
        if (isResponse) {
            message.getStateResponseBuilder().addPayloads(block);
        } else {
            message.getDataMsgBuilder().setPayload(block);
        }
        return Outgoing.of(SignedGossipMessage.unsigned(message.build()));
    }

    /** Queues the messages, and returns their positions in the order in which they leave. */
    private List<Integer> order(List<Outgoing> messages) {
        OutboundQueue queue = queueWith(messages.get(0));
        messages.stream().skip(1).forEach(queue::add);
        return Stream.generate(queue::poll)
                .takeWhile(Objects::nonNull)
                .map(messages::indexOf)
                .toList();
    }

    @Test
    void aStateResponsePassesOnlyThePushesOfItsOwnChannel() {
        assertThat(order(List.of(
                        inChannel("lab", false, 1000), inChannel("bulk", false, 2000), inChannel("bulk", true, 2000))))
                .containsExactly(0, 2, 1);
    }

    @Test
    void theChannelsGetEqualSharesOfTheBytes() {
        List<Outgoing> messages = IntStream.range(0, 9)
                .mapToObj(place ->
                        place < 3 ? inChannel("bulk", true, 22_000 + place) : inChannel("lab", false, 10_000 + place))
                .toList();

        assertThat(order(messages)).containsExactly(3, 4, 0, 5, 6, 1, 7, 8, 2);
    }

    @Test
    void controlMessagesPrivateDataAndOtherChannelsPassBlocksThatFillTheLane() {
        List<Outgoing> messages = new ArrayList<>();
        IntStream.range(0, 10).forEach(place -> messages.add(inChannel("bulk", false, 100_000 + place)));
        messages.add(inChannel("lab", false, 40_000));
        messages.add(inChannel("lab", false, 50_000));
        GossipMessage.Builder push = GossipMessage.newBuilder();
        push.getPrivateDataBuilder().getPayloadBuilder().setPrivateRwset(ByteString.copyFrom(new byte[150_000]));
        messages.add(Outgoing.answer(SignedGossipMessage.unsigned(push.build())));
        messages.add(Outgoing.of(SignedGossipMessage.unsigned(GossipMessage.getDefaultInstance())));

        assertThat(order(messages)).containsExactly(13, 12, 10, 11, 0, 1, 2, 3, 4);
    }

    @Test
    void bothFormsOfABlockCountWhileItWaits() {
        assertThat(capacity(80_000)).isEqualTo(2);
        assertThat(capacity(0)).isEqualTo(5);

        queueWith(block(80_000));
        assertThat(capacity(0)).isEqualTo(4);
        queueWith(block(80_000));
        assertThat(capacity(0)).isEqualTo(3);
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

    @Test
    void thePushesAndAcknowledgementsOfAFullEndorserWaitAndDisplaceNoBlock() {
        Outgoing push = Outgoing.answer(SignedGossipMessage.unsigned(GossipMessage.newBuilder()
                .setPrivateData(PrivateDataMessage.getDefaultInstance())
                .build()));
        Outgoing acknowledgement = Outgoing.answer(SignedGossipMessage.unsigned(GossipMessage.newBuilder()
                .setAck(Acknowledgement.getDefaultInstance())
                .build()));
        OutboundQueue queue = queueWith(push);

        for (int round = 0; round < 2; round++) {
            for (int offered = 0; offered < 6000; offered++) {
                queue.add(push);
                queue.add(acknowledgement);
            }
            queue.add(block(0));

            assertThat(Stream.generate(queue::poll).takeWhile(Objects::nonNull).count())
                    .isEqualTo(5000 + 5000 + 1);
        }
    }
}
