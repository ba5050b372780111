package dev.grapevine.gossipservice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.MemoryBudget;
import dev.grapevine.base.memory.SharedBytes;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.metrics.RejectionLog;
import dev.grapevine.state.OrdererEndpoint;
import dev.grapevine.state.OrdererStream;
import dev.grapevine.state.deliver.DeliverContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockMetadataIndex;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.orderer.SeekInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Scripted peers serve the recorded channel in virtual time. */
class CodeStreamTest {
    private static final MspId OWN = new MspId("Org1MSP");
    private static final int FIRST = 2;
    private static final int END = 20;
    private static final Block BLOCK = RecordedBlocks.block(FIRST);

    private final VirtualTime time = new VirtualTime(1);
    private final VirtualTime.Node loop = time.newNode();
    private final Map<String, ChannelPeer> peers = new TreeMap<>();
    private final Map<String, Script> scripts = new HashMap<>();
    private final List<String> dialled = new ArrayList<>();
    private final Set<OrdererStream> open = new HashSet<>();
    private final List<ValidatedBlock> received = new ArrayList<>();
    private final CodeStream codes = new CodeStream(
            new ChannelId("lab"),
            new DeliverContext(
                    loop,
                    loop,
                    new ModelledCrypto(OWN)::verifyHeader,
                    ModelledCrypto.identity(OWN, "self"),
                    ByteString.EMPTY,
                    this::dial,
                    new SharedBytes(MemoryBudget.AMPLE),
                    Meters.NONE,
                    new RejectionLog(loop, Meters.NONE)),
            new CodeSources(() -> List.copyOf(peers.values()), OWN, loop),
            List::of);
    private Duration latency = Duration.ofMillis(5);

    private interface Script {
        void respond(long number, OrdererStream.Listener to);
    }

    private static void serve(long number, OrdererStream.Listener to) {
        to.onBlock(RecordedBlocks.block(number).toBuilder().clearData().build().toByteString());
    }

    private void add(String name, MspId organisation, long first, long height, Script script) {
        NetworkMember member =
                new NetworkMember(new PkiId(ByteString.copyFromUtf8(name)), name, "", ByteString.EMPTY, 0);
        peers.put(name, new ChannelPeer(member, organisation, height, first, List.of()));
        scripts.put(name, script);
    }

    private OrdererStream dial(OrdererEndpoint peer, Envelope seek, OrdererStream.Listener listener) {
        dialled.add(peer.address());
        SeekInfo wanted = assertDoesNotThrow(
                () -> SeekInfo.parseFrom(Payload.parseFrom(seek.getPayload()).getData()));
        Alarm response = new Alarm(loop);
        OrdererStream stream = new OrdererStream() {
            private long next = wanted.getStart().getSpecified().getNumber();

            @Override
            public void request() {
                response.set(latency, () -> scripts.get(peer.address()).respond(next++, listener));
            }

            @Override
            public void cancel() {
                response.cancel();
                open.remove(this);
            }
        };
        open.add(stream);
        stream.request();
        return stream;
    }

    private void follow(long number) {
        CompletableFuture<ValidatedBlock> result = new CompletableFuture<>();
        loop.execute(() -> codes.fetch(UnvalidatedBlock.of(RecordedBlocks.block(number)), result));
        var unused = result.thenAccept(block -> {
            received.add(block);
            if (number + 1 < END) {
                follow(number + 1);
            }
        });
    }

    private void assertCompleteAfter(int seconds) {
        time.runFor(Duration.ofSeconds(seconds));
        assertThat(received)
                .hasSize(END - FIRST)
                .allSatisfy(block -> assertThat(block.transactions())
                        .map(transaction -> (byte) transaction.code().getNumber())
                        .containsExactlyElementsOf(RecordedBlocks.block(block.number())
                                .getMetadata()
                                .getMetadata(BlockMetadataIndex.TRANSACTIONS_FILTER_VALUE)));
        assertThat(codes.finding()).isEmpty();
    }

    private static Arguments fault(String reason, Script script) {
        return Arguments.of(reason, script);
    }

    static Stream<Arguments> faults() {
        Block fork = BLOCK.toBuilder()
                .setHeader(BLOCK.getHeader().toBuilder().clearDataHash())
                .build();
        return Stream.of(
                fault("event/Block", (number, to) -> to.onStatus(Status.FORBIDDEN)),
                fault("does not have the block", (number, to) -> to.onStatus(Status.NOT_FOUND)),
                fault("no route", (number, to) -> to.onClosed("no route")),
                fault("in time", (number, to) -> {}),
                fault("differs", (number, to) -> serve(number + 1, to)),
                fault("differs", (number, to) -> to.onBlock(fork.toByteString())),
                fault("differs", (number, to) -> to.onBlock(ByteString.copyFromUtf8("no block"))),
                fault(
                        "lacks validation codes",
                        (number, to) -> to.onBlock(UnvalidatedBlock.of(BLOCK).bytes())),
                fault(
                        "lacks validation codes",
                        (number, to) -> to.onBlock(
                                BLOCK.toBuilder().clearMetadata().build().toByteString())));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("faults")
    void namesAFaultyPeerAndMovesToAnother(String reason, Script script) {
        add("faulty", OWN, 0, END + 1, script);
        follow(FIRST);
        time.runFor(Duration.ofSeconds(11));

        assertThat(received).isEmpty();
        assertThat(dialled).hasSizeBetween(2, 4);
        assertThat(codes.finding().orElseThrow().text()).contains("block 2: faulty", reason);

        add("sound", OWN, 0, END, CodeStreamTest::serve);
        assertCompleteAfter(2);
        assertThat(open).hasSize(1);
    }

    @Test
    void asksNeitherAnotherOrganisationNorAPeerThatBeginsLater() {
        add("foreign", new MspId("Org2MSP"), 0, END, CodeStreamTest::serve);
        add("pruned", OWN, FIRST + 1, END, CodeStreamTest::serve);
        follow(FIRST);
        time.runFor(Duration.ofSeconds(11));

        assertThat(dialled).isEmpty();
        assertThat(codes.finding().orElseThrow().text()).endsWith("block 2: pruned begins with block 3");
    }

    @Test
    void leavesAPeerThatKeepsSendingButIsBehind() {
        latency = Duration.ofSeconds(1);
        add("behind", OWN, 0, END / 2, CodeStreamTest::serve);
        follow(FIRST);
        time.runFor(latency);
        add("ahead", OWN, 0, END, CodeStreamTest::serve);

        assertCompleteAfter(30);
        assertThat(dialled).containsExactly("behind", "ahead");
    }

    @Test
    void waitsLongEnoughForASlowLink() {
        latency = Duration.ofSeconds(20);
        add("slow", OWN, 0, END, CodeStreamTest::serve);
        follow(FIRST);

        assertCompleteAfter(1500);
    }

    @Test
    void keepsAnIdleStreamUntilItsPeerLeaves() {
        add("stale", OWN, 0, 1, CodeStreamTest::serve);
        follow(FIRST);
        assertCompleteAfter(600);
        assertThat(dialled).hasSize(1);
        assertThat(open).hasSize(1);

        peers.clear();
        time.runFor(Duration.ofSeconds(2));
        assertThat(open).isEmpty();
    }

    @Test
    void closingEndsTheStreamAndTheRetries() {
        add("silent", OWN, 0, END, (number, to) -> {});
        follow(FIRST);
        loop.schedule(Duration.ofSeconds(1), codes::close);
        time.runFor(Duration.ofMinutes(1));

        assertThat(dialled).hasSize(1);
        assertThat(open).isEmpty();
    }
}
