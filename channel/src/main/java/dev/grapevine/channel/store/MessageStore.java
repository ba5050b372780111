package dev.grapevine.channel.store;

import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.Timestamp;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Function;
import java.util.function.Predicate;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.jspecify.annotations.Nullable;

/**
 * The newest message of each subject: state info and leadership messages. There is one entry for each, so a new message need not be
 * compared with all others, as Fabric does.
 *
 * <p>In a full store, the owner that takes most loses its largest messages. So no owner keeps out another, and large messages keep out no
 * ordinary one of the same owner.
 */
public final class MessageStore<K> {
    /** The results of adding a message. */
    public enum Outcome {
        /** The message is stored, and the messages that it makes obsolete are gone. */
        ADDED,
        /** The same or a newer one is remembered already. */
        STALE,
        /** The store's bytes are used up, and the message was among those that gave way. */
        FULL
    }

    /** A full store frees this part of its bytes at once, because the choice takes a pass over all messages. */
    private static final int FREED_PART = 16;

    private final Function<SignedGossipMessage, K> subject;
    private final Function<SignedGossipMessage, ?> owner;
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
     * @param owner whose share of the bytes a message counts towards
     */
    public MessageStore(
            Function<SignedGossipMessage, K> subject, Function<SignedGossipMessage, ?> owner, long maxBytes) {
        this.owner = owner;
        this.subject = subject;
        this.maxBytes = maxBytes;
    }

    /** A store that hides a message after {@code timeToLive} and forgets it after twice that. */
    public MessageStore(
            Function<SignedGossipMessage, K> subject,
            Function<SignedGossipMessage, ?> owner,
            long maxBytes,
            Scheduler scheduler,
            Duration timeToLive) {
        this(subject, owner, maxBytes);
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

    /** Stores a verified message if it is fresh. Others may give way. */
    public Outcome add(SignedGossipMessage message) {
        if (!isFresh(message)) {
            return Outcome.STALE;
        }
        K key = subject.apply(message);
        drop(key);
        entries.put(key, new Entry(message));
        bytes += cost(message);
        if (aging != null) {
            aging.add(key);
        }
        if (bytes > maxBytes) {
            makeRoom();
        }
        return entries.containsKey(key) ? Outcome.ADDED : Outcome.FULL;
    }

    /** One owner's messages, the largest first. */
    private static final class Share {
        private final Queue<SignedGossipMessage> messages =
                new PriorityQueue<>(Comparator.comparingLong(message -> -cost(message)));
        private long bytes;
    }

    private void makeRoom() {
        Map<Object, Share> shares = new LinkedHashMap<>();
        for (Entry entry : entries.values()) {
            Share share = shares.computeIfAbsent(owner.apply(entry.message), first -> new Share());
            share.messages.add(entry.message);
            share.bytes += cost(entry.message);
        }
        Queue<Share> greediest = new PriorityQueue<>(Comparator.comparingLong(share -> -share.bytes));
        greediest.addAll(shares.values());
        while (bytes > maxBytes - maxBytes / FREED_PART) {
            Share share = greediest.remove();
            SignedGossipMessage largest = share.messages.remove();
            share.bytes -= cost(largest);
            drop(subject.apply(largest));
            greediest.add(share);
        }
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
