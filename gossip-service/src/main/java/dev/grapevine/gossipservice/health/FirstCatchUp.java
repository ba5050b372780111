package dev.grapevine.gossipservice.health;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.ClaimedTime;
import dev.grapevine.channel.Standing;
import dev.grapevine.channel.SupplyRole;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.crypto.wire.FieldSpan;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.crypto.wire.MessageType;
import dev.grapevine.gossipservice.replication.JoinedChannel;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.state.lag.Heights;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.common.Payload;

/**
 * Decides when a new ledger has reached the end of its channel. Announced heights are not enough, because all peers of an
 * organisation may be new. So the blocks must also have paused, or be recent. On the loop only.
 */
public final class FirstCatchUp {
    public static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final MessageType CHANNEL_HEADER = MessageType.of(ChannelHeader.getDescriptor());

    private static final int QUIET_LOOKS = 3;
    private static final int DORMANT_LOOKS = 10;
    private static final Duration RECENT = Duration.ofMinutes(1);

    /** A busy channel whose clients have wrong clocks is neither quiet nor recent. */
    private static final int MOST_LEVEL_LOOKS = 300;

    /** This exceeds the longest backoff towards an anchor peer with the default settings. */
    private static final int MOST_MEMBER_LOOKS = 40;

    private final Supplier<Instant> clock;
    private final Consumer<VerifiedBlock> onCommit = this::committed;
    private long firstHeight = Long.MAX_VALUE;
    private long goal;
    private int dormantLooks;
    private int memberLooks;
    private int quietLooks;
    private int levelLooks;
    private boolean isRecent;

    public FirstCatchUp(Supplier<Instant> clock) {
        this.clock = clock;
    }

    /** Names what the channel still waits for. Call it once in each {@link #INTERVAL}, until the result is empty. */
    public Optional<String> look(JoinedChannel channel, PkiId self, MspId organisation) {
        firstHeight = Math.min(firstHeight, channel.ledger().height());
        boolean hasSource = channel.supply().roleOf(self).supplies()
                || channel.peers().stream()
                        .anyMatch(peer -> vouches(
                                channel.gossip().roles().standingOf(peer.pkiId()),
                                channel.supply().roleOf(peer.pkiId()),
                                peer.ledgerHeight(),
                                firstHeight));
        Optional<String> wait = look(hasSource, channel.state().heights())
                .or(() -> awaitMembers(seesAnchoredOrganisations(channel, organisation)));
        channel.commits().remove(onCommit);
        if (wait.isPresent()) {
            channel.commits().add(onCommit);
        }
        return wait;
    }

    /**
     * Whether another peer's height tells where the channel ends. A gossip service announces a role but no first catch-up, so it counts only
     * with a stream from an orderer. A Go peer announces neither.
     */
    static boolean vouches(Optional<Standing> standing, SupplyRole role, long height, long ownFirstHeight) {
        if (standing.filter(Standing::isNew).isPresent()) {
            return false;
        }
        boolean isEstablished = standing.isPresent() || role == SupplyRole.UNKNOWN;
        return role.supplies() || (isEstablished && height > 1 && height >= ownFirstHeight);
    }

    /** Whether the channel has only its genesis block, which misleads no client, and nobody has offered more for a while. */
    public boolean isDormant() {
        return dormantLooks >= DORMANT_LOOKS;
    }

    Optional<String> look(boolean hasSource, Heights heights) {
        long height = heights.durable();
        long known = heights.known();
        boolean isLevel = hasSource && Long.compareUnsigned(height, goal) >= 0;
        goal = known;
        memberLooks = hasSource ? memberLooks : Math.min(memberLooks + 1, MOST_MEMBER_LOOKS);
        dormantLooks = !hasSource && height == 1 && Long.compareUnsigned(known, 1) <= 0 ? dormantLooks + 1 : 0;
        levelLooks = isLevel ? levelLooks + 1 : 0;
        quietLooks = isLevel && Long.compareUnsigned(height, known) >= 0 ? quietLooks + 1 : 0;
        if (quietLooks >= QUIET_LOOKS || levelLooks >= (isRecent ? 2 : MOST_LEVEL_LOOKS)) {
            return Optional.empty();
        }
        return Optional.of((hasSource ? "is catching up" : "has no source of blocks yet") + ", at height " + height);
    }

    /**
     * After an outage, the blocks can return before the other organisations, without which the gateway cannot endorse. The backoff towards
     * them has grown with the outage, so the wait is no longer than that was.
     */
    Optional<String> awaitMembers(boolean seesAll) {
        return seesAll || memberLooks-- <= 0
                ? Optional.empty()
                : Optional.of("waits for the peers of the other organisations");
    }

    private static boolean seesAnchoredOrganisations(JoinedChannel channel, MspId own) {
        return channel.settings().anchors().stream()
                .allMatch(anchor -> anchor.organisation().equals(own)
                        || channel.peers().stream()
                                .anyMatch(peer -> peer.organisation().equals(anchor.organisation())));
    }

    private void committed(VerifiedBlock block) {
        committedAt(timeOf(block));
    }

    void committedAt(Instant transactionTime) {
        quietLooks = 0;
        isRecent = Duration.between(transactionTime, clock.get()).abs().compareTo(RECENT) < 0;
    }

    private static Instant timeOf(VerifiedBlock block) {
        ByteString header = FieldSpan.of(block.block().getData().getData(0))
                .last(Envelope.PAYLOAD_FIELD_NUMBER)
                .last(Payload.HEADER_FIELD_NUMBER, Header.CHANNEL_HEADER_FIELD_NUMBER)
                .bytes();
        Fields fields = Fields.read(CHANNEL_HEADER, header);
        return fields == null
                ? Instant.EPOCH
                : ClaimedTime.of(fields.toMessage(ChannelHeader.parser()).getTimestamp());
    }
}
