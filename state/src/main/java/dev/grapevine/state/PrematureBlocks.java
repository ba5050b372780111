package dev.grapevine.state;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.SharedBytes;
import dev.grapevine.crypto.BlockVerdict;
import dev.grapevine.proto.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * The one place where blocks wait for a configuration that is still to come. Nobody can tell yet whether such a block is good, so the room
 * is bounded: the block with the highest number, which is needed last, gives way.
 */
final class PrematureBlocks {
    private static final long MAX_BYTES = 32L << 20;
    private static final long MIN_CHARGE_BYTES = 4096;

    /** A block that waits, and who is told its verdict in the end. */
    record Held(
            BlockSource source,
            long number,
            ByteString block,
            BlockVerdict.Premature claim,
            Consumer<BlockVerdict> done) {

        /** Why the block's claim is false, if the first {@code height} blocks and their last configuration show that. */
        Optional<Rejection> falsehood(long height, long inForce) {
            long named = claim.lastConfig();
            String text = "block " + Long.toUnsignedString(number) + " names block " + Long.toUnsignedString(named)
                    + " as its configuration";
            if (Long.compareUnsigned(named, number) >= 0) {
                return Optional.of(new Rejection("impossible-last-config", text));
            }
            // A configuration block does not name its predecessor: its verdict stands for any block after the
            // configuration in force.
            long latest = named == inForce + 1 ? number - 1 : named;
            return Long.compareUnsigned(latest, height) < 0
                    ? Optional.of(new Rejection("false-last-config", text + ", which is not a configuration block"))
                    : Optional.empty();
        }

        /** The ordering service's stream bounds and accounts for its own blocks. */
        private long charge() {
            return source == BlockSource.ORDERING_SERVICE ? 0 : Math.max(block.size(), MIN_CHARGE_BYTES);
        }

        void giveUp() {
            done.accept(claim);
        }
    }

    private final TreeMap<Long, List<Held>> blocks = new TreeMap<>(Long::compareUnsigned);
    private final SharedBytes memory;
    private long bytes;

    PrematureBlocks(SharedBytes memory) {
        this.memory = memory;
    }

    /** Holds a block. Other blocks may be given up for it, or the block itself. */
    void hold(Held block) {
        blocks.computeIfAbsent(block.number(), number -> new ArrayList<>()).add(block);
        account(block.charge());
        while (bytes > Math.min(MAX_BYTES, memory.limit(bytes))) {
            Held last = blocks.descendingMap().values().stream()
                    .flatMap(List::stream)
                    .filter(held -> held.charge() > 0)
                    .findFirst()
                    .orElseThrow();
            remove(last);
            last.giveUp();
        }
    }

    /** Passes on the numbers of the blocks that state transfer has brought, so that nobody is asked for them again. */
    void forEachTransferred(LongConsumer receiver) {
        select(held -> held.source() == BlockSource.STATE_TRANSFER).forEach(held -> receiver.accept(held.number()));
    }

    /** Hands out, by number, the blocks that wait for a configuration block below {@code end}. */
    List<Held> release(long end) {
        return take(held -> Long.compareUnsigned(held.claim().lastConfig(), end) < 0);
    }

    /** Forgets the blocks of a stream that has ended. */
    void streamEnded() {
        take(held -> held.source() == BlockSource.ORDERING_SERVICE);
    }

    void clear() {
        take(held -> true);
    }

    private List<Held> select(Predicate<Held> condition) {
        return blocks.values().stream().flatMap(List::stream).filter(condition).toList();
    }

    private List<Held> take(Predicate<Held> condition) {
        List<Held> taken = select(condition);
        taken.forEach(this::remove);
        return taken;
    }

    private void remove(Held block) {
        blocks.computeIfPresent(block.number(), (number, same) -> same.remove(block) && same.isEmpty() ? null : same);
        account(-block.charge());
    }

    private void account(long more) {
        bytes += more;
        memory.take(more);
    }
}
