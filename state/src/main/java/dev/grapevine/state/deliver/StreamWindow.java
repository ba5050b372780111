package dev.grapevine.state.deliver;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockVerdict;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.proto.Rejection;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The blocks of one stream between their arrival and the sink: verified side by side on the workers, handed over in order and
 * one at a time.
 *
 * <p>
 * Bounded by {@link #hasRoom()}, which whoever requests blocks must ask.
 */
final class StreamWindow {
    /** Blocks taken from the stream and not yet settled in the sink; enough to keep the workers busy while one commits. */
    static final int MAX_BLOCKS = 8;

    /** No further block is asked for while these hold more bytes than this, or than there is memory for. */
    static final long MAX_BYTES = 32L << 20;

    private final DeliverContext context;
    private final BlockSink sink;
    private final Owner owner;
    private final Deque<Slot> slots = new ArrayDeque<>();
    private long nextNumber;
    private ByteString lastHash;
    private long bytes;
    private boolean awaitingRoom;
    private boolean closed;

    /** Receives the events of a window. */
    interface Owner {
        /** The sink has got this block. */
        void passed(VerifiedBlock block);

        /** Blocks have moved: the window may have room, or be empty. */
        void settled();

        /** Nothing more can come of this stream. */
        void failed(Failure failure);

        /** Runs the handler of an event. If that throws, what was to follow is lost, and so is the stream. */
        void handle(Runnable event);
    }

    private static final class Slot {
        private boolean held;
        private @Nullable BlockVerdict verdict;
    }

    /**
     * @param first number of the first block to come
     * @param previousHash header hash of the block before it; empty if it is not known here
     */
    StreamWindow(DeliverContext context, BlockSink sink, long first, ByteString previousHash, Owner owner) {

        this.context = context;
        this.sink = sink;
        this.nextNumber = first;
        this.lastHash = previousHash;
        this.owner = owner;
    }

    boolean hasRoom() {
        int blocks = slots.size() + (awaitingRoom ? 1 : 0);
        return blocks == 0
                || (blocks < MAX_BLOCKS
                        && bytes < Math.min(MAX_BYTES, context.waiting().limit(bytes)));
    }

    /** Number of the block to be taken next. */
    long next() {
        return nextNumber;
    }

    /** Whether every block that was taken has been handed over. */
    boolean isDrained() {
        return slots.isEmpty();
    }

    /** Whether some block waits for a configuration to be applied. */
    boolean isHolding() {
        return slots.stream().anyMatch(slot -> slot.held);
    }

    /** Takes the next block of the stream. */
    void take(ByteString block) {
        Slot slot = new Slot();
        slots.add(slot);
        bytes += block.size();
        context.waiting().take(block.size());
        sink.verify(
                nextNumber++,
                block,
                () -> owner.handle(() -> onHeld(slot)),
                verdict -> owner.handle(() -> onVerdict(slot, verdict)));
    }

    private void onHeld(Slot slot) {
        slot.held = true;
        owner.settled();
    }

    /** Nothing is handed over any more. */
    void close() {
        closed = true;
        slots.clear();
        context.waiting().release(bytes);
        bytes = 0;
    }

    private void onVerdict(Slot slot, BlockVerdict verdict) {
        if (closed) {
            return;
        }
        if (verdict instanceof BlockVerdict.Failed failed) {
            owner.failed(Failure.trouble("verification-failed", failed.why()));
        } else if (verdict instanceof BlockVerdict.Refused refused) {
            owner.failed(Failure.badBlock(refused.why()));
        } else if (verdict instanceof BlockVerdict.Premature) {
            owner.failed(Failure.trouble(
                    "configuration-not-applied",
                    "there was no room to hold a block until its configuration is applied"));
        } else {
            slot.verdict = verdict;
            slot.held = false;
            proceed();
        }
    }

    private void proceed() {
        handOver();
        if (!closed) {
            owner.settled();
        }
    }

    private void handOver() {
        while (!closed && !awaitingRoom) {
            Slot head = slots.peek();
            if (head == null || !(head.verdict instanceof BlockVerdict.Verified verified)) {
                return;
            }
            VerifiedBlock block = verified.block();
            if (!lastHash.isEmpty() && !lastHash.equals(block.previousHash())) {
                owner.failed(Failure.badBlock(
                        new Rejection("wrong-previous-hash", "block " + block + " does not follow the one before it")));
                return;
            }
            slots.remove();
            pass(block);
        }
    }

    private void pass(VerifiedBlock block) {
        lastHash = block.headerHash();
        awaitingRoom = true;
        owner.passed(block);
        int size = block.bytes().size();
        sink.add(block, () -> owner.handle(() -> onRoom(size)));
    }

    private void onRoom(int size) {
        if (closed) {
            return;
        }
        awaitingRoom = false;
        bytes -= size;
        context.waiting().release(size);
        proceed();
    }
}
