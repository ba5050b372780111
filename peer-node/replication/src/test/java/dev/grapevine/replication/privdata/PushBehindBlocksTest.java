package dev.grapevine.replication.privdata;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.gossipservice.privdata.ChannelMembers;
import dev.grapevine.gossipservice.privdata.Copies;
import dev.grapevine.gossipservice.privdata.Pushes;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The only other member is behind a slow line, on which a block is ahead of the pushes. */
class PushBehindBlocksTest implements ChannelMembers {
    private static final RemotePeer FAR = new RemotePeer("far:7051", new PkiId(ByteString.copyFromUtf8("far")));

    private final VirtualTime time = new VirtualTime(1);
    private final VirtualTime.Node loop = time.newNode();
    private final long start = loop.nanoTime();
    private Duration blockTakes = Duration.ZERO;
    private boolean reportsProgress;

    @ParameterizedTest
    @CsvSource(textBlock = """
            # bytes, block seconds, progress, copies, after seconds
            100,     4,             true,     1,      4
            100,     11,            true,     1,      11
            100,     60,            true,     0,      12
            100,     4,             false,    0,      3
            500000,  4,             true,     0,      3
            """)
    void aSmallPushWaitsForABlockThatKeepsArriving(int bytes, int block, boolean progress, int copies, int seconds) {
        blockTakes = Duration.ofSeconds(block);
        reportsProgress = progress;
        List<String> outcomes = new ArrayList<>();
        GossipMessage.Builder message = GossipMessage.newBuilder();
        message.getPrivateDataBuilder().getPayloadBuilder().setPrivateRwset(ByteString.copyFrom(new byte[bytes]));
        StaticCollectionConfig collection = StaticCollectionConfig.newBuilder()
                .setRequiredPeerCount(1)
                .setMaximumPeerCount(1)
                .build();

        loop.execute(() -> new Pushes(loop, this, SettingValues.DEFAULTS)
                .push(
                        SignedGossipMessage.unsigned(message.build()),
                        List.of(FAR),
                        collection,
                        made -> outcomes.add(
                                made.count() + " after " + elapsed().toSeconds())));
        time.runFor(Duration.ofMinutes(2));

        assertThat(outcomes).containsExactly(copies + " after " + seconds);
    }

    private Duration elapsed() {
        return Duration.ofNanos(loop.nanoTime() - start);
    }

    @Override
    public void push(
            SignedGossipMessage message, List<RemotePeer> receivers, Duration patience, Consumer<Copies> done) {
        Duration ahead = blockTakes.minus(elapsed());
        if (ahead.compareTo(patience) < 0) {
            loop.schedule(ahead, () -> done.accept(new Copies(1, "")));
        } else {
            loop.schedule(patience, () -> done.accept(new Copies(0, "no acknowledgement")));
        }
    }

    @Override
    public boolean isReceiving(RemotePeer member, Duration within) {
        return reportsProgress;
    }

    @Override
    public List<Member> all() {
        return List.of(new Member(FAR, ByteString.EMPTY, true, 1));
    }

    @Override
    public ByteString self() {
        return ByteString.EMPTY;
    }

    @Override
    public Optional<ByteString> identity(PkiId peer) {
        return Optional.empty();
    }

    @Override
    public void send(SignedGossipMessage message, RemotePeer receiver) {
        throw new AssertionError("a required copy must be acknowledged");
    }
}
