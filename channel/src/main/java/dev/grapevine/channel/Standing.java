package dev.grapevine.channel;

import java.util.Optional;
import org.hyperledger.fabric.protos.gossip.Properties;

/**
 * A peer announces the state of its service to clients in an unknown field of one channel's state info.
 *
 * @param isReady whether the peer passes its readiness check
 * @param isSound whether this channel is current and has no fault
 * @param isNew whether this channel is in its first catch-up
 * @param faults the number of the peer's channels that have a fault. Faults outside the channels count as one more
 */
public record Standing(boolean isReady, boolean isSound, boolean isNew, int faults) {
    /** Stands for a peer that has restarted since its last announcement. */
    static final Standing RESTARTED = new Standing(false, false, true, 0);

    private static final ExtraProperty PROPERTY = new ExtraProperty(1004);
    private static final int STATED = 1;
    private static final int READY = 2;
    private static final int SOUND = 4;
    private static final int NEW = 8;
    private static final int FLAG_BITS = 8;
    private static final int MOST_FAULTS = 0xFFFF;

    /** Whether the peer is unready, and not merely for a fault in another channel. */
    public boolean isBetterAvoided() {
        return !isReady && (faults == 0 || !isSound);
    }

    void putInto(Properties.Builder properties) {
        int flags = STATED | (isReady ? READY : 0) | (isSound ? SOUND : 0) | (isNew ? NEW : 0);
        PROPERTY.put(properties, ((long) Math.min(faults, MOST_FAULTS) << FLAG_BITS) | flags);
    }

    /** The result is empty for a Go peer or a gossip service. */
    public static Optional<Standing> of(Properties properties) {
        long bits = PROPERTY.of(properties);
        int faults = (int) (bits >>> FLAG_BITS) & MOST_FAULTS;
        return (bits & STATED) == 0
                ? Optional.empty()
                : Optional.of(new Standing((bits & READY) != 0, (bits & SOUND) != 0, (bits & NEW) != 0, faults));
    }
}
