package dev.grapevine.services.deliver;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnknownFieldSet;
import dev.grapevine.base.large.LargeArrays;
import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Charge;
import dev.grapevine.base.memory.Quota;
import dev.grapevine.ledger.ClaimedVerdict;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.common.Block;
import org.jspecify.annotations.Nullable;

/**
 * Passes the responses for a block from the first stream that builds them to the streams that follow it. They are cached
 * only while such a stream is close behind, so a single or idle listener costs no memory. Each stream checks its own
 * client's access. This class is thread-safe.
 *
 * <p>Adding private write sets and reading archived blocks are also repeated for each stream.
 */
public final class SharedResponses {
    /** A block's responses are cached for a stream that is at most this many blocks before it. */
    static final int REACH = 64;

    /** The bytes that the objects around one response take. */
    private static final int OVERHEAD = 1 << 10;

    private static final SharedResponses OF_PROCESS = new SharedResponses(Account.SHARED_RESPONSES.quota());

    /** A view builds the responses for a block. Equal views build equal responses. */
    public interface View<T> {
        T of(Block block);

        /** Returns the messages in a result, for their sizes. */
        Collection<? extends MessageLite> messages(T result);

        /** Returns the same result with {@linkplain #encoded encoded} messages. */
        T encode(T result);
    }

    private record FeedKey(Object chain, View<?> view) {}

    /** The streams with one view of one chain. */
    private static final class Feed {
        /** The number of streams that need each block next. */
        final NavigableMap<Long, Integer> positions = new TreeMap<>();

        final NavigableMap<Long, Cached> cached = new TreeMap<>();

        boolean isNeeded(long number) {
            Long nearest = positions.floorKey(number);
            return nearest != null && nearest >= number - REACH;
        }
    }

    private record Cached(Feed feed, long number, Object result, Charge charge) {}

    private final Quota quota;
    private final Map<FeedKey, Feed> feeds = new HashMap<>();
    private final Map<Charge, Cached> byLastUse = new LinkedHashMap<>(16, 0.75f, true);

    SharedResponses(Quota quota) {
        this.quota = quota;
        quota.reclaimWith(bytes -> shrinkTo(Math.max(quota.limit() / 4, quota.used() - bytes)));
    }

    public static SharedResponses ofProcess() {
        return OF_PROCESS;
    }

    /**
     * Returns a message with the same bytes, which is only good for sending. Its fields are held as unknown ones, so that
     * serialising it is a plain copy. It shares no memory with the block that it was made from.
     */
    @SuppressWarnings("unchecked") // a builder makes messages of its kind
    public static <M extends Message> M encoded(M message) {
        try {
            return (M) message.newBuilderForType()
                    .setUnknownFields(UnknownFieldSet.parseFrom(message.toByteString()))
                    .build();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a serialised message does not parse", e);
        }
    }

    /** Returns the cursor of a new stream, which has to be closed. */
    public synchronized <T> Cursor<T> open(DeliverChain chain, View<T> view, long first) {
        Feed feed = feeds.computeIfAbsent(new FeedKey(chain.identity(), view), key -> new Feed());
        feed.positions.merge(first, 1, Integer::sum);
        return new Cursor<>(chain, view, feed, first);
    }

    private synchronized void shrinkTo(long bytes) {
        while (quota.used() > bytes && !byLastUse.isEmpty()) {
            drop(byLastUse.values().iterator().next());
        }
    }

    private void drop(Cached entry) {
        entry.feed().cached.remove(entry.number());
        byLastUse.remove(entry.charge());
        entry.charge().close();
    }

    /** One stream's position in a chain. One thread at a time may use it. */
    public final class Cursor<T> implements AutoCloseable {
        private final DeliverChain chain;
        private final View<T> view;
        private final Feed feed;
        private long number;

        private Cursor(DeliverChain chain, View<T> view, Feed feed, long number) {
            this.chain = chain;
            this.view = view;
            this.feed = feed;
            this.number = number;
        }

        /** Returns the number of the current block, which is unsigned. */
        public long number() {
            return number;
        }

        /** Returns the number of committed blocks from the current one on. */
        public long backlog() {
            return number < 0 ? 0 : Math.max(0, chain.height() - number);
        }

        /** Returns the view of the current block. It throws what {@link DeliverChain#block} throws. */
        public T read() {
            // A stream that skipped an archived block would lose the blocks that it has read ahead.
            boolean mayShare = number >= chain.firstLocal() && number < chain.settledHeight();
            T found = mayShare ? find() : null;
            if (found != null) {
                return found;
            }
            Block block = chain.block(number);
            T result = view.of(block);
            return mayShare && isFollowed() && ClaimedVerdict.isValidated(block) ? share(result) : result;
        }

        @SuppressWarnings("unchecked") // all cursors of a feed have the same view
        private @Nullable T find() {
            synchronized (SharedResponses.this) {
                Cached entry = feed.cached.get(number);
                if (entry == null) {
                    return null;
                }
                byLastUse.put(entry.charge(), entry);
                return (T) entry.result();
            }
        }

        private boolean isFollowed() {
            synchronized (SharedResponses.this) {
                return feed.positions.getOrDefault(number, 0) > 1
                        || !feed.positions.subMap(number - REACH, number).isEmpty();
            }
        }

        private T share(T result) {
            long bytes = OVERHEAD;
            for (MessageLite message : view.messages(result)) {
                bytes += OVERHEAD + (long) message.getSerializedSize();
            }
            // The readers of a large block share its array already, and encoding would copy it.
            if (bytes >= LargeArrays.LARGE) {
                return result;
            }
            T encoded = view.encode(result);
            shrinkTo(quota.limit() - bytes);
            Cached entry = new Cached(feed, number, encoded, quota.open());
            // A charge may reclaim memory from other holders, so it is made outside the lock.
            if (entry.charge().tryAdd(bytes)) {
                synchronized (SharedResponses.this) {
                    if (feed.cached.putIfAbsent(number, entry) == null) {
                        byLastUse.put(entry.charge(), entry);
                    } else {
                        entry.charge().close();
                    }
                }
            }
            return encoded;
        }

        /** Moves to the next block. */
        public void advance() {
            synchronized (SharedResponses.this) {
                leave();
                Cached passed = feed.cached.get(number);
                if (passed != null && !feed.isNeeded(number)) {
                    drop(passed);
                }
                number++;
                feed.positions.merge(number, 1, Integer::sum);
            }
        }

        private void leave() {
            feed.positions.merge(number, -1, Integer::sum);
            feed.positions.remove(number, 0);
        }

        /** Releases what only this stream has needed. Call it once. */
        @Override
        public void close() {
            synchronized (SharedResponses.this) {
                leave();
                feed.cached.tailMap(number).values().stream()
                        .limit(REACH + 1)
                        .filter(entry -> !feed.isNeeded(entry.number()))
                        .toList()
                        .forEach(SharedResponses.this::drop);
                if (feed.positions.isEmpty()) {
                    feeds.remove(new FeedKey(chain.identity(), view));
                }
            }
            chain.release();
        }
    }
}
