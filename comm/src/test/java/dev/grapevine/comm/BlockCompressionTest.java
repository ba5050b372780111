package dev.grapevine.comm;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.Workers;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.Capability;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.compression.CompressedBytes;
import dev.grapevine.proto.compression.CompressedFrame;
import dev.grapevine.proto.extension.CapabilityMark;
import dev.grapevine.proto.extension.Route;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.gossip.ConnEstablish;
import org.hyperledger.fabric.protos.gossip.DataMessage;
import org.hyperledger.fabric.protos.gossip.Envelope;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.Payload;
import org.hyperledger.fabric.protos.gossip.RemoteStateResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class BlockCompressionTest {
    private static final ByteString DATA = repeated(10_000, 10);
    private static final SignedGossipMessage BLOCK = block(DATA);
    private static final Route ROUTE = Route.newBuilder().setFirst(7).build();

    private final World world = new World();
    private final World.Node node = world.node("node");
    private final World.Node source = world.node("source");
    private final World.Stranger other = world.stranger("other");
    private final SigningIdentity identity = ModelledCrypto.identity(World.ORG1, "other");

    private static ByteString repeated(int bytes, int times) {
        byte[] noise = new byte[bytes];
        new Random(1).nextBytes(noise);
        return ByteString.copyFrom(Collections.nCopies(times, ByteString.copyFrom(noise)));
    }

    private static SignedGossipMessage block(ByteString data) {
        return SignedGossipMessage.unsigned(GossipMessage.newBuilder()
                .setDataMsg(
                        DataMessage.newBuilder().setPayload(Payload.newBuilder().setData(data)))
                .build());
    }

    private static SignedGossipMessage response(List<ByteString> privateData) {
        return SignedGossipMessage.unsigned(GossipMessage.newBuilder()
                .setStateResponse(RemoteStateResponse.newBuilder()
                        .addPayloads(Payload.newBuilder().setData(DATA))
                        .addPayloads(Payload.newBuilder().addAllPrivateData(privateData)))
                .build());
    }

    /** Shakes hands as a peer of some revision, which is 0 for a Go peer. */
    private FrameStream link(World.Node with, int revision) {
        ByteString mark =
                CapabilityMark.newBuilder().setRevision(revision).build().toByteString();
        ConnEstablish.Builder conn = ConnEstablish.newBuilder()
                .setPkiId(identity.pkiId().bytes())
                .setIdentity(identity.serialized())
                .setTlsCertHash(other.transport.tlsCertificateHash())
                .setUnknownFields(UnknownFieldSet.newBuilder()
                        .addField(
                                Capability.FIELD,
                                UnknownFieldSet.Field.newBuilder()
                                        .addLengthDelimited(mark)
                                        .build())
                        .build());
        FrameStream stream = other.dial(with);
        stream.send(SignedGossipMessage.signed(
                        GossipMessage.newBuilder().setConn(conn).build(), identity)
                .wire());
        world.settle();
        stream.authenticated();
        other.frames.clear();
        return stream;
    }

    private void send(FrameStream stream, ByteString frame) {
        stream.send(frame);
        world.settle();
    }

    private static ByteString frame(byte[] payload) {
        return Envelope.newBuilder()
                .setPayload(ByteString.copyFrom(payload))
                .build()
                .toByteString();
    }

    private static byte[] compressed(SignedGossipMessage message) {
        return CompressedBytes.compress(message.envelope().getPayload().toByteArray())
                .orElseThrow();
    }

    /** Has a source send the block through a relay, which gives it another route. */
    private void relayThrough(World.Node relay) {
        relay.reaction = received ->
                relay.comm.send(received.message().withRoute(ROUTE), new RemotePeer("other:9999", identity.pkiId()));
        source.comm.compress(BLOCK, ready -> source.send(ready.withRoute(Route.getDefaultInstance()), relay));
        world.settle();
    }

    @Test
    void aRelayGetsThePlainMessageAndForwardsTheCompressedBytes() throws Exception {
        link(node, Capability.REVISION);

        relayThrough(node);

        assertThat(node.received.get(0).message().message()).isEqualTo(BLOCK.message());
        assertThat(node.transport.traffic().received()).isLessThan(DATA.size() / 8);
        ByteString forwarded = other.frames.get(0);
        assertThat(Envelope.parseFrom(forwarded).getPayload().toByteArray()).isEqualTo(compressed(BLOCK));
        assertThat(CompressedFrame.parse(forwarded).expand().route()).contains(ROUTE);
        assertThat(node.meters.value("gossip_comm_saved_bytes"))
                .isEqualTo(BLOCK.withRoute(ROUTE).size() - forwarded.size());
    }

    @Test
    void goPeersGetPlainBlocksAndMaySendNoOthers() {
        FrameStream stream = link(node, 0);

        relayThrough(node);
        send(stream, frame(compressed(BLOCK)));

        assertThat(other.frames).containsExactly(BLOCK.withRoute(ROUTE).wire());
        assertThat(node.rejected("malformed-envelope")).isOne();
    }

    @Test
    void aPeerWithoutCompressionOrExtensionsSendsPlainBlocks() {
        for (SettingValues config : List.of(
                world.config.with(ExtensionKeys.COMPRESS_BLOCKS, false),
                world.config.with(ExtensionKeys.EXTENSIONS, false))) {
            World.Node relay = world.node("relay" + config.get(ExtensionKeys.EXTENSIONS), World.ORG1, config);
            link(relay, Capability.REVISION);

            relayThrough(relay);

            assertThat(other.frames).containsExactly(BLOCK.withRoute(ROUTE).wire());
        }
    }

    @Test
    void aStateResponseIsCompressedUnlessItHasPrivateData() throws Exception {
        FrameStream stream = link(node, Capability.REVISION);
        SignedGossipMessage secret = response(List.of(ByteString.copyFromUtf8("secret")));
        node.reaction = request -> List.of(secret, response(List.of())).forEach(request::respond);

        send(stream, Messages.control(1).wire());

        assertThat(other.frames.get(0)).isEqualTo(secret.wire());
        assertThat(other.frames.get(1)).isEqualTo(frame(compressed(response(List.of()))));
    }

    @Test
    void blocksThatAReceiverWouldRefuseOrThatDoNotShrinkGoPlain() {
        for (ByteString data : List.of(repeated(10, 10_000), repeated(10_000, 1), repeated(100, 5))) {
            assertThat(CompressedFrame.compress(block(data)).compressedWire())
                    .isEqualTo(block(data).wire());
        }
    }

    static Stream<Arguments> badFrames() {
        byte[] good = compressed(BLOCK);
        byte[] wrongSize = good.clone();
        ByteBuffer.wrap(wrongSize).putInt(1, DATA.size() + 1000);
        GossipMessage noBlock = GossipMessage.newBuilder().setChannel(DATA).build();
        return Stream.of(
                Arguments.of("a wrong size", frame(wrongSize)),
                Arguments.of("trailing bytes", frame(Arrays.copyOf(good, good.length + 3))),
                Arguments.of("two payloads", frame(good).concat(frame(good))),
                Arguments.of("a bomb", frame(compressed(block(repeated(10, 10_000))))),
                Arguments.of("private data", frame(compressed(response(List.of(DATA))))),
                Arguments.of("no block", frame(compressed(SignedGossipMessage.unsigned(noBlock)))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("badFrames")
    void aBadFrameIsCountedAndEndsTheLink(String fault, ByteString frame) {
        send(link(node, Capability.REVISION), frame);

        assertThat(node.rejected("malformed-envelope")).as(fault).isOne();
        assertThat(node.received).isEmpty();
        assertThat(other.wasHungUpOn()).isTrue();
    }

    @Test
    void theExpandedSizeCountsTowardsTheBudgetOfTheLink() {
        FrameStream stream = link(node, Capability.REVISION);
        List<Runnable> releases = new ArrayList<>();
        node.reaction = received -> releases.add(received.hold());
        ByteString frame = frame(compressed(block(repeated(60_000, 55).concat(repeated(300_000, 1)))));

        Collections.nCopies(8, frame).forEach(stream::send);
        world.settle();
        assertThat(node.received).hasSize(5);

        node.loop.execute(() -> List.copyOf(releases).forEach(Runnable::run));
        world.settle();
        assertThat(node.received).hasSize(8);
    }

    @Test
    void aLocalFailureOfAnExpansionIsNotBlamedOnTheSender() {
        AtomicBoolean failsOnce = new AtomicBoolean();
        world.workers = real -> new Workers() {
            @Override
            public <T> void submit(boolean first, Callable<T> work, BiConsumer<T, Throwable> done) {
                Callable<T> failing = () -> {
                    throw new IllegalStateException("a bug of the receiver");
                };
                real.submit(first, failsOnce.getAndSet(false) ? failing : work, done);
            }
        };
        World.Node receiver = world.node("receiver");
        FrameStream stream = link(receiver, Capability.REVISION);

        failsOnce.set(true);
        send(stream, frame(compressed(BLOCK)));
        send(stream, frame(compressed(BLOCK)));

        assertThat(receiver.rejected("malformed-envelope")).isZero();
        assertThat(receiver.received).hasSize(1);
    }
}
