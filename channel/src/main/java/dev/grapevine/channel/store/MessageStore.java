package dev.grapevine.channel.store;

import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.Timestamp;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.jspecify.annotations.Nullable;

/**
 * The newest message of each subject: state info and leadership messages. There is one entry for each, so a new message need not be
 * compared with all others, as Fabric does.
 */
public final class MessageStore<K> {
    /** The results of adding a message. */
    public enum Outcome {
        /** The message is stored, and the messages that it makes obsolete are gone. */
        ADDED,
        /** The same or a newer one is remembered already. */
        STALE,
        /** The store's bytes are used up. */
        FULL
    }

    private final Function<SignedGossipMessage, K> subject;
    private final long maxBytes;
    private final Map<K, Entry> entries = new LinkedHashMap<>();
    private @Nullable Aging<K> aging;
    private long bytes;

    private static final class Entry {
        private final SignedGossipMessage message;
        private boolean hidden;

        Entry(SignedGossipMessage message) {
            this.message = message;
        }
    }

    /**
     * A store whose messages stay until they are superseded or removed.
     *
     * @param subject what a message is about: a peer, say
     */
    public MessageStore(Function<SignedGossipMessage, K> subject, long maxBytes) {
        this.subject = subject;
        this.maxBytes = maxBytes;
    }

    /** A store that hides a message after {@code timeToLive} and forgets it after twice that. */
    public MessageStore(
            Function<SignedGossipMessage, K> subject, long maxBytes, Scheduler scheduler, Duration timeToLive) {
        this(subject, maxBytes);
        this.aging = new Aging<>(scheduler, timeToLive, this::hide, this::drop);
    }

    /** Whether a message is neither a duplicate nor older than what is remembered: the check before its signature's. */
    public boolean isFresh(SignedGossipMessage message) {
        Entry held = entries.get(subject.apply(message));
        return held == null || time(message).isNewerThan(time(held.message));
    }

    private static Timestamp time(SignedGossipMessage message) {
        GossipMessage content = message.message();
        return Timestamp.of(
                content.hasStateInfo()
                        ? content.getStateInfo().getTimestamp()
                        : content.getLeadershipMsg().getTimestamp());
    }

    /** Stores a verified message if it is fresh and there is room. */
    public Outcome add(SignedGossipMessage message) {
        if (!isFresh(message)) {
            return Outcome.STALE;
        }
        K key = subject.apply(message);
        Entry held = entries.get(key);
        long freed = held == null ? 0 : cost(held.message);
        if (bytes - freed + cost(message) > maxBytes) {
            return Outcome.FULL;
        }
        drop(key);
        entries.put(key, new Entry(message));
        bytes += cost(message);
        if (aging != null) {
            aging.add(key);
        }
        return Outcome.ADDED;
    }

    /** A long list of chaincodes takes far more heap than bytes on the wire. */
    public static long cost(SignedGossipMessage message) {
        return message.size() + message.denseBytes();
    }

    /** The message about a subject, unless there is none or it is hidden. */
    public Optional<SignedGossipMessage> get(K about) {
        return Optional.ofNullable(entries.get(about))
                .filter(entry -> !entry.hidden)
                .map(entry -> entry.message);
    }

    /** All messages that are not hidden, in the order they were added. */
    public List<SignedGossipMessage> messages() {
        return entries.values().stream()
                .filter(entry -> !entry.hidden)
                .map(entry -> entry.message)
                .toList();
    }

    /** How many are remembered, hidden messages included. */
    public int size() {
        return entries.size();
    }

    /** Bytes of everything remembered, hidden messages included. */
    public long bytes() {
        return bytes;
    }

    /**
     * Forgets every message that {@code condition} holds for.
     *
     * @return whether there was any
     */
    public boolean removeIf(Predicate<SignedGossipMessage> condition) {
        List<K> doomed = entries.values().stream()
                .map(entry -> entry.message)
                .filter(condition)
                .map(subject)
                .toList();
        doomed.forEach(this::drop);
        return !doomed.isEmpty();
    }

    /** Ends expiry; the store is of no use afterwards. */
    public void stop() {
        if (aging != null) {
            aging.stop();
        }
    }

    private void hide(K key) {
        Entry entry = entries.get(key);
        if (entry != null) {
            entry.hidden = true;
        }
    }

    private void drop(K key) {
        Entry entry = entries.remove(key);
        if (entry != null) {
            bytes -= cost(entry.message);
        }
        if (aging != null) {
            aging.remove(key);
        }
    }
}
