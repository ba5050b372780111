package dev.grapevine.replication.privdata;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.privatedata.MissingSet;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The missing sets that are being asked for. Their number is bounded; the ledger has the whole list, and {@link Sweep} brings the others in turn. */
final class Wants {
    static final int CAPACITY = 2048;
    /** After this time a set makes room for others even if some peer has not been asked yet. */
    private static final long STAY = Duration.ofMinutes(1).toNanos();
    /** Sets that have been tried least come first, so that sets which nobody has hold up no other; then the newest. */
    static final Comparator<Want> URGENCY =
            Comparator.comparingInt(Want::rounds).thenComparing(Want::id, Comparator.reverseOrder());

    private final NavigableMap<SetId, Want> wants = new TreeMap<>();
    /** Whether a set has had to make room since {@link #clearOverflow}. */
    private boolean overflowed;
    /** Whether one of those had not had its turn. */
    private boolean lostUntried;

    Collection<Want> all() {
        return wants.values();
    }

    @Nullable
    Want get(SetId name) {
        return wants.get(name);
    }

    void remove(SetId name) {
        wants.remove(name);
    }

    /** Adds a set of a new block, for which other sets make room. */
    Want addNew(MissingSet set, long now) {
        if (!wants.containsKey(set.id()) && wants.size() >= CAPACITY) {
            List<Want> last = wants.values().stream()
                    .sorted(URGENCY.reversed())
                    .limit(CAPACITY / 8)
                    .toList();
            lostUntried |= last.stream().anyMatch(want -> !hasHadItsTurn(want, now));
            last.forEach(this::evict);
        }
        return wants.computeIfAbsent(set.id(), name -> new Want(set, true, now));
    }

    /** Moves sets of the ledger's list in, as far as there is room or other sets have had their turn. */
    void admit(Queue<MissingSet> listed, long now) {
        Iterator<Want> spent = null;
        for (MissingSet set = listed.peek(); set != null; set = listed.peek()) {
            Want known = wants.get(set.id());
            if (known == null && wants.size() >= CAPACITY) {
                spent = spent != null
                        ? spent
                        : wants.values().stream()
                                .filter(want -> hasHadItsTurn(want, now))
                                .sorted(URGENCY.reversed())
                                .toList()
                                .iterator();
                if (!spent.hasNext()) {
                    return;
                }
                evict(spent.next());
            }
            Want want = known == null ? new Want(set, false, now) : known;
            // The members may have changed.
            want.set = new MissingSet(
                    set.id(), set.transaction(), set.since(), set.expiry(), set.members(), want.set.endorsers());
            want.committed = true;
            want.exhausted = false;
            wants.put(set.id(), want);
            listed.remove();
        }
    }

    private static boolean hasHadItsTurn(Want want, long now) {
        return (want.exhausted && !want.replies.containsValue(Want.Reply.ASKED)) || now - want.admitted > STAY;
    }

    private void evict(Want want) {
        wants.remove(want.id());
        overflowed = true;
    }

    /** Drops the sets that were wanted in advance for a block and that its commit has not noted as missing: they are here, or invalid. */
    void committed(long block) {
        wants.subMap(firstOf(block), firstOf(block + 1)).values().removeIf(want -> !want.committed);
    }

    private static SetId firstOf(long block) {
        return new SetId(Height.ofBlock(block), Space.ofPublic(ByteString.EMPTY));
    }

    boolean hasOverflowed() {
        return overflowed;
    }

    /** Whether sets that had to make room before their turn would find room now. */
    boolean hasRoomForLost() {
        return lostUntried && wants.size() < CAPACITY / 4;
    }

    void clearOverflow() {
        overflowed = false;
        lostUntried = false;
    }
}
