package dev.grapevine.channel.store;

import com.google.protobuf.ByteString;
import dev.grapevine.base.large.LargeArrays;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.SignedGossipMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The window of the newest blocks, kept to answer requests and to recognise duplicates. A block leaves the window when one comes that is
 * further ahead than the window is wide; after its time to live, or when it is not among the newest that are held, only the memory
 * of it stays: it is offered no more, but not taken again either.
 */
public final class BlockStore {
    /** The knowledge about a block before its signatures are checked. */
    public enum Sighting {
        /** Worth verifying. */
        NEW,
        /** This very block was verified before. */
        SEEN,
        /** Another block of this number was verified before: a lie, or a fork of the ordering service. */
        CONFLICTING,
        /** Too far behind the newest. */
        TOO_OLD
    }

    private final int window;
    private final int maxHeld;
    private final HeldBytes memory;
    private final Aging<Long> aging;
    private final Alarm shortage;
    private final TreeMap<Long, ByteString> headerHashes = new TreeMap<>(Long::compareUnsigned);
    private final TreeMap<Long, Held> held = new TreeMap<>(Long::compareUnsigned);

    private record Held(SignedGossipMessage message, HeldBytes.Item place) {}

    /**
     * @param window how far behind the newest block one may be
     * @param maxHeld bound on the number of blocks that are held
     * @param memory of the node, for the blocks that are held
     */
    public BlockStore(int window, int maxHeld, HeldBytes memory, Scheduler scheduler, Duration timeToLive) {
        this.window = window;
        this.maxHeld = maxHeld;
        this.memory = memory;
        this.shortage = new Alarm(scheduler);
        this.aging = new Aging<>(scheduler, timeToLive, this::letGo, headerHashes::remove);
    }

    /** Looks up a block by its number and the hash of its header. */
    public Sighting sighting(long number, ByteString headerHash) {
        ByteString known = headerHashes.get(number);
        if (known != null) {
            return known.equals(headerHash) ? Sighting.SEEN : Sighting.CONFLICTING;
        }
        return !headerHashes.isEmpty() && isFarBehind(number, headerHashes.lastKey()) ? Sighting.TOO_OLD : Sighting.NEW;
    }

    private boolean isFarBehind(long number, long newest) {
        return Long.compareUnsigned(number, newest) < 0 && Long.compareUnsigned(newest - number, window) > 0;
    }

    /** Takes a verified block; false if it is not new. */
    public boolean add(long number, ByteString headerHash, SignedGossipMessage message) {
        boolean isNew = remember(number, headerHash);
        if (isNew) {
            held.put(
                    number,
                    new Held(
                            message,
                            memory.hold(message.size() + message.compressedSize(), () -> held.remove(number))));
            while (held.size() > maxHeld) {
                letGo(held.firstKey());
            }
            if (message.size() >= LargeArrays.LARGE) {
                shortage.setAtLatest(LargeArrays.RETRY, this::yieldMemory);
            }
        }
        return isNew;
    }

    /** Gives up the large blocks as soon as their memory is needed. Peers that lack them then use state transfer. */
    private void yieldMemory() {
        List<Long> large = held.entrySet().stream()
                .filter(entry -> entry.getValue().message().size() >= LargeArrays.LARGE)
                .map(Map.Entry::getKey)
                .toList();
        if (memory.isShort()) {
            large.forEach(this::letGo);
        } else if (!large.isEmpty()) {
            shortage.set(LargeArrays.RETRY, this::yieldMemory);
        }
    }

    /** Takes note of a verified block that nobody will ask for; false if it is not new. */
    public boolean remember(long number, ByteString headerHash) {
        if (sighting(number, headerHash) != Sighting.NEW) {
            return false;
        }
        while (!headerHashes.isEmpty() && isFarBehind(headerHashes.firstKey(), number)) {
            remove(headerHashes.firstKey());
        }
        headerHashes.put(number, headerHash);
        aging.add(number);
        return true;
    }

    /** The message that carries a block, unless it is not held. */
    public Optional<SignedGossipMessage> get(long number) {
        return Optional.ofNullable(held.get(number)).map(Held::message);
    }

    /** Whether a block of this number was verified and is remembered. */
    public boolean remembers(long number) {
        return headerHashes.containsKey(number);
    }

    /** The numbers of the blocks that are held, ascending. */
    public List<Long> numbers() {
        return new ArrayList<>(held.keySet());
    }

    /** Ends expiry and lets go of everything; the store is of no use afterwards. */
    public void stop() {
        aging.stop();
        shortage.cancel();
        numbers().forEach(this::letGo);
    }

    private void remove(Long number) {
        letGo(number);
        headerHashes.remove(number);
        aging.remove(number);
    }

    private void letGo(Long number) {
        Held gone = held.remove(number);
        if (gone != null) {
            gone.place().release();
        }
    }
}
