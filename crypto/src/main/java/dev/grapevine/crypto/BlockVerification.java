package dev.grapevine.crypto;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.Account;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.base.time.Workers;
import dev.grapevine.proto.ChannelId;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies the blocks of a node, whether gossip, state transfer, an ordering service or the embedding program brings them: on the
 * workers, and each distinct block once. On the loop only.
 *
 * <p>Orderers sign a header, and the header has the hash of the data: once a block is verified, whatever else comes under its
 * header is the same block or a forgery, and the verified one is the answer to both. Nothing follows from a copy that is not
 * verified: the next one with other bytes is checked for itself, so that a liar cannot suppress the true block by being early.
 *
 * <p>Every source bounds what it has under way, and is held back while that is much: a link delivers no more, a stream and state
 * transfer ask for no more.
 */
public final class BlockVerification {
    private static final Logger LOG = LoggerFactory.getLogger(BlockVerification.class);

    /** Checks one block: {@link MessageCrypto#verifyBlock}. Called on the workers. */
    public interface Check {
        BlockVerdict verify(ChannelId channel, long number, ByteString block) throws Exception;
    }

    private record Name(ChannelId channel, long number, ByteString headerHash) {}

    private record Copy(ByteString bytes, Consumer<BlockVerdict> done) {}

    private final Scheduler scheduler;
    private final Workers workers;
    private final Check check;
    private final Map<Name, Queue<Copy>> underWay = new LinkedHashMap<>();
    private final Recent recent = new Recent();

    public BlockVerification(Scheduler scheduler, Workers workers, Check check) {
        this.scheduler = scheduler;
        this.workers = workers;
        this.check = check;
    }

    /**
     * Verifies a block under the configuration in force, unless one of the same header was verified lately or is being
     * verified.
     *
     * @param since number of a configuration block; what was verified under an older one is verified again
     * @param number the number the sender claims
     * @param block a serialised common.Block
     * @param done told the verdict on the loop, later. The verified block has the same header, but perhaps not the same bytes:
     *     metadata is not all signed, and {@code block} may be forged
     */
    public void verify(ChannelId channel, long since, long number, ByteString block, Consumer<BlockVerdict> done) {
        Copy copy = new Copy(block, done);
        Optional<ByteString> headerHash = BlockHash.ofHeaderIn(block);
        if (headerHash.isEmpty()) {
            check(channel, number, copy, done);
            return;
        }
        Name name = new Name(channel, number, headerHash.get());
        VerifiedBlock verified = recent.get(name);
        Queue<Copy> waiting = underWay.get(name);
        if (verified != null && Long.compareUnsigned(verified.verifiedUnder(), since) >= 0) {
            scheduler.execute(() -> done.accept(new BlockVerdict.Verified(verified)));
        } else if (waiting != null) {
            waiting.add(copy);
        } else {
            Queue<Copy> others = new ArrayDeque<>();
            underWay.put(name, others);
            check(name, copy, others);
        }
    }

    private void check(Name name, Copy copy, Queue<Copy> others) {
        check(name.channel(), name.number(), copy, verdict -> checked(name, copy, others, verdict));
    }

    private void check(ChannelId channel, long number, Copy copy, Consumer<BlockVerdict> done) {
        workers.submit(() -> check.verify(channel, number, copy.bytes()), (verdict, failure) -> {
            if (verdict == null) {
                LOG.error(
                        "Block verification failed unexpectedly: block={} channel={}",
                        Long.toUnsignedString(number),
                        channel,
                        failure);
            }
            done.accept(verdict == null ? new BlockVerdict.Failed(String.valueOf(failure)) : verdict);
        });
    }

    private void checked(Name name, Copy copy, Queue<Copy> others, BlockVerdict verdict) {
        if (verdict instanceof BlockVerdict.Verified verified) {
            underWay.remove(name);
            recent.add(name, verified.block(), scheduler.nanoTime());
            scheduler.attempt(() -> copy.done().accept(verdict));
            others.forEach(other -> scheduler.attempt(() -> other.done().accept(verdict)));
        } else {
            Copy next = others.poll();
            if (next == null) {
                underWay.remove(name);
            } else {
                check(name, next, others);
            }
            copy.done().accept(verdict);
        }
    }

    /** The blocks that were verified last, within a bound of bytes. Copies follow within seconds, so a quiet peer need not fill that bound. */
    private static final class Recent {
        private static final long MAX_BYTES = 8L << 20;
        private static final long MIN_CHARGE_BYTES = 4096;
        private static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(30);

        private record Entry(VerifiedBlock block, long time) {}

        private final Map<Name, Entry> blocks = new LinkedHashMap<>();
        private final long limit =
                Math.min(MAX_BYTES, Account.CACHED_BLOCKS.quota().limit() / 2);
        private long bytes;

        @Nullable
        VerifiedBlock get(Name name) {
            Entry entry = blocks.get(name);
            return entry == null ? null : entry.block();
        }

        void add(Name name, VerifiedBlock block, long now) {
            Entry added = new Entry(block, now);
            bytes += charge(added) - charge(blocks.remove(name));
            blocks.put(name, added);
            for (Iterator<Entry> oldest = blocks.values().iterator(); oldest.hasNext(); ) {
                Entry entry = oldest.next();
                if (bytes <= limit && now - entry.time() <= MAX_AGE_NANOS) {
                    return;
                }
                bytes -= charge(entry);
                oldest.remove();
            }
        }

        private static long charge(@Nullable Entry entry) {
            return entry == null ? 0 : Math.max(entry.block().bytes().size(), MIN_CHARGE_BYTES);
        }
    }
}
