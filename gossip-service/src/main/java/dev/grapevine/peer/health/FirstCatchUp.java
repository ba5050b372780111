package dev.grapevine.peer.health;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.peer.replication.JoinedChannel;
import dev.grapevine.proto.BoundedParser;
import dev.grapevine.proto.PkiId;
import dev.grapevine.state.lag.Heights;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Payload;

/**
 * Decides when a new ledger has reached the end of its channel. Announced heights are not enough, because all peers of an
 * organisation may be new. So the blocks must also have paused, or be recent. On the loop only.
 */
public final class FirstCatchUp {
    public static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final int QUIET_LOOKS = 3;
    private static final Duration RECENT = Duration.ofMinutes(1);

    /** A busy channel whose clients have wrong clocks is neither quiet nor recent. */
    private static final int MOST_LEVEL_LOOKS = 300;

    private final Supplier<Instant> clock;
    private final Consumer<VerifiedBlock> onCommit = this::committed;
    private long goal;
    private int quietLooks;
    private int levelLooks;
    private boolean isRecent;

    public FirstCatchUp(Supplier<Instant> clock) {
        this.clock = clock;
    }

    /** Names what the channel still waits for. Call it once in each {@link #INTERVAL}, until the result is empty. */
    public Optional<String> look(JoinedChannel channel, PkiId self) {
        List<ChannelPeer> peers = channel.peers();
        boolean hasSource = channel.roleOf(self).supplies()
                || peers.stream()
                        .anyMatch(peer -> peer.ledgerHeight() > 1
                                || channel.roleOf(peer.pkiId()).supplies());
        Optional<String> wait = look(hasSource, channel.heights());
        channel.commits().remove(onCommit);
        if (wait.isPresent()) {
            channel.commits().add(onCommit);
        }
        return wait;
    }

    Optional<String> look(boolean hasSource, Heights heights) {
        long height = heights.durable();
        long known = heights.known();
        boolean isLevel = hasSource && Long.compareUnsigned(height, goal) >= 0;
        goal = known;
        levelLooks = isLevel ? levelLooks + 1 : 0;
        quietLooks = isLevel && Long.compareUnsigned(height, known) >= 0 ? quietLooks + 1 : 0;
        if (quietLooks >= QUIET_LOOKS || levelLooks >= (isRecent ? 2 : MOST_LEVEL_LOOKS)) {
            return Optional.empty();
        }
        return Optional.of((hasSource ? "is catching up" : "has no source of blocks yet") + ", at height " + height);
    }

    private void committed(VerifiedBlock block) {
        committedAt(timeOf(block));
    }

    void committedAt(Instant transactionTime) {
        quietLooks = 0;
        isRecent = Duration.between(transactionTime, clock.get()).abs().compareTo(RECENT) < 0;
    }

    private static Instant timeOf(VerifiedBlock block) {
        try {
            Envelope first = BoundedParser.parse(block.block().getData().getData(0), Envelope.getDefaultInstance());
            Payload payload = BoundedParser.parse(first.getPayload(), Payload.getDefaultInstance());
            return Instant.ofEpochSecond(
                    BoundedParser.parse(payload.getHeader().getChannelHeader(), ChannelHeader.getDefaultInstance())
                            .getTimestamp()
                            .getSeconds());
        } catch (InvalidProtocolBufferException | DateTimeException e) {
            return Instant.EPOCH;
        }
    }
}
