package dev.grapevine.state;

import static dev.grapevine.proto.metrics.BlockMetrics.GOSSIP_PAYLOAD_BUFFER_SIZE;
import static dev.grapevine.proto.metrics.BlockMetrics.GOSSIP_STATE_BLOCKS_REFUSED;

import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.settings.StateTransferKeys;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.proto.Meters;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The three ways into the buffer: gossip, which may be turned away; the orderer's stream, which is held back until there is
 * room; and state transfer, which asked only for what has room (fabric-protocol.md 10.2).
 */
final class BlockAdmission {
    private static final int MAX_WAITING = 16;

    /** A gossiped block this far ahead of the chain is kept if there is much room: it is here, verified, and will be needed. */
    private static final int GOSSIP_REACH = 512;

    private record Waiting(VerifiedBlock block, Ledger.Arrival arrival, Runnable whenRoom) {}

    private final StateContext context;
    private final SettingValues config;
    private final PayloadBuffer buffer;
    private final CommitPipeline pipeline;
    private final StreamClaim lane;
    private final ChannelHalt halt;
    private final Meters.Gauge size;
    private final List<Waiting> waiting = new ArrayList<>();
    /** The callbacks of streams whose last block is admitted, and which may not bring the next one yet. */
    private final List<Runnable> heldBack = new ArrayList<>();

    private Runnable onGap = () -> {};

    BlockAdmission(
            StateContext context,
            SettingValues config,
            PayloadBuffer buffer,
            CommitPipeline pipeline,
            StreamClaim lane,
            ChannelHalt halt) {
        this.context = context;
        this.config = config;
        this.buffer = buffer;
        this.pipeline = pipeline;
        this.lane = lane;
        this.halt = halt;
        this.size = GOSSIP_PAYLOAD_BUFFER_SIZE.in(
                context.meters(), context.channel().name());
    }

    /** Sets who is told that a block came while an earlier one is missing. */
    void onGap(Runnable listener) {
        this.onGap = listener;
    }

    /** Whether a block of this number would be of use now. */
    boolean wants(long number) {
        return !halt.isHalted() && buffer.judge(number) == PayloadBuffer.Push.ADDED;
    }

    /**
     * Takes a gossiped block, unless it is old, held already, or too far ahead of the chain: {@code blockBufferSize} blocks, or
     * {@value #GOSSIP_REACH} while three quarters of the buffer's bytes are free. Fabric always refuses the former, so that a peer which
     * falls behind a little fetches again what it is sent, and falls behind further.
     */
    boolean gossiped(VerifiedBlock block, Ledger.Arrival arrival) {
        return pushWithin(gossipReach(), block, arrival);
    }

    private int gossipReach() {
        boolean roomy = buffer.isMostlyFree();
        return roomy
                ? Math.max(GOSSIP_REACH, config.get(StateTransferKeys.BLOCK_BUFFER_SIZE))
                : config.get(StateTransferKeys.BLOCK_BUFFER_SIZE);
    }

    /** The first gossiped block that is too far ahead to be taken now. */
    long gossipLimit() {
        return buffer.next() + gossipReach();
    }

    private boolean pushWithin(int reach, VerifiedBlock block, Ledger.Arrival arrival) {
        if (Long.compareUnsigned(block.number() - buffer.next(), reach) >= 0) {
            return refuse(buffer.judge(block.number()) == PayloadBuffer.Push.OLD ? "old" : "too_far_ahead");
        }
        return push(block, arrival);
    }

    /**
     * Takes a block of the orderer's stream.
     *
     * @param whenRoom run once when the next one may come: at once, or when the buffer has emptied. Never run after a halt
     */
    void delivered(VerifiedBlock block, Ledger.Arrival arrival, Runnable whenRoom) {
        if (config.get(StateTransferKeys.NON_BLOCKING_COMMIT_MODE)) {
            pushWithin(config.get(StateTransferKeys.BLOCK_BUFFER_SIZE), block, arrival);
            whenRoom.run();
            return;
        }
        Waiting candidate = new Waiting(block, arrival, whenRoom);
        if (!admit(candidate) && !halt.isHalted()) {
            waiting.add(candidate);
            if (waiting.size() > MAX_WAITING) {
                waiting.remove(0);
                refuse("waiting_room_full");
            }
        }
    }

    /** Forgets the stream's blocks after a halt. */
    void clear() {
        waiting.clear();
        heldBack.clear();
    }

    /** Admits waiting blocks of the stream, as far as there is room. Call it when blocks have left the buffer. */
    void roomMade() {
        size.set(buffer.size());
        for (Waiting next : List.copyOf(waiting)) {
            if (fits(next.block()) && waiting.remove(next)) {
                heldBack.add(next.whenRoom());
                context.scheduler().attempt(() -> push(next.block(), next.arrival()));
            }
        }
        releaseStreams();
    }

    /** While the node's memory is used up, a channel has one block at a time: a hundred busy channels then hold a hundred blocks. */
    private void releaseStreams() {
        if (context.waiting().limit(0) > 0 || pipeline.isIdle()) {
            List<Runnable> released = List.copyOf(heldBack);
            heldBack.clear();
            released.forEach(context.scheduler()::attempt);
        }
    }

    private boolean admit(Waiting candidate) {
        if (!fits(candidate.block())) {
            return false;
        }
        push(candidate.block(), candidate.arrival());
        if (!halt.isHalted()) {
            heldBack.add(candidate.whenRoom());
            releaseStreams();
        }
        return true;
    }

    /** The stream is held back while the ledger is slow, not while an earlier block is missing that others bring. */
    private boolean fits(VerifiedBlock block) {
        if (halt.isHalted()) {
            return false;
        }
        PayloadBuffer.Push judgement = buffer.judge(block.number());
        boolean waitsForOthers = buffer.peek() == null && lane.isBeyond(buffer.next());
        boolean roomy = waitsForOthers
                || buffer.size() <= 2 * config.get(StateTransferKeys.BLOCK_BUFFER_SIZE)
                || block.number() == buffer.next();
        return judgement == PayloadBuffer.Push.ADDED
                ? roomy && buffer.hasBytesFor(block)
                : judgement != PayloadBuffer.Push.TOO_FAR_AHEAD;
    }

    /** Takes a block that has a place in the buffer. */
    boolean push(VerifiedBlock block, Ledger.Arrival arrival) {
        if (halt.isHalted()) {
            return refuse("halted");
        }
        PayloadBuffer.Push outcome = buffer.push(block);
        if (outcome != PayloadBuffer.Push.ADDED) {
            return refuse(outcome.name().toLowerCase(Locale.ROOT));
        }
        pipeline.arrived(block.number(), arrival);
        context.scheduler().attempt(pipeline::advance);
        size.set(buffer.size());
        if (buffer.size() > 0 && buffer.peek() == null) {
            onGap.run();
        }
        return true;
    }

    /** Counts a block, or an answer full of them, that was turned away. A channel that has been left must get no new series. */
    boolean refuse(String reason) {
        if (!halt.isStopped()) {
            GOSSIP_STATE_BLOCKS_REFUSED
                    .in(context.meters(), context.channel().name(), reason)
                    .increment();
        }
        return false;
    }
}
