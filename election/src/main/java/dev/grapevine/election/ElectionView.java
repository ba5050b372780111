package dev.grapevine.election;

import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.Handicap;
import java.util.List;
import org.hyperledger.fabric.protos.gossip.GossipMessage;

/** An election's view of its channel, and its voice there. On the loop only. */
public interface ElectionView {
    /**
     * The peers of our own organisation that are alive and in this channel, without ourselves. Only their messages count.
     */
    List<PkiId> peers();

    /** Whether a peer is one of {@link #peers()}. */
    default boolean has(PkiId peer) {
        return peers().contains(peer);
    }

    /**
     * Whether the failure of any of {@link #peers()} is told by {@link Election#lost} within seconds: then we do not wait for a leader's
     * silence. Go peers among the others do, and accept whoever declares itself meanwhile.
     */
    boolean noticesFailures();

    /** Whether our own certificate is good now. If it is not, nobody hears us, and no ordering node serves us. */
    boolean isValid();

    /**
     * Signs a leadership message and pushes it to every peer of {@link #peers()}. Leadership is never relayed, so whoever is
     * not reached directly does not hear of it.
     */
    void gossip(GossipMessage message);

    /** Whether this peer has restarted and is still looking for the members that it knew before. */
    boolean isSearching();

    /** Whether a peer's messages are waiting behind large ones on a slow link, so that its silence means nothing. */
    boolean isDelayed(PkiId peer);

    /** This peer's greatest handicap. {@link Election#reconsider} is called when it changes. */
    Handicap handicap();

    /** Tells the Grapevine peers among {@link #peers()} that this peer leads despite a handicap. */
    void announceActing(Handicap handicap);

    /** Says whether this peer should connect to the ordering service, to find out whether it can relieve the leader. */
    void tryOrderer(boolean wanted);

    /** Whether this peer has a working stream from the ordering service. {@link Election#reconsider} is called when it gets one. */
    boolean reachesOrderer();
}
