package dev.grapevine.election;

import dev.grapevine.proto.PkiId;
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

    /** Whether this peer may lead. A leader that is not eligible steps down in place of its next declaration. */
    boolean isEligible();

    /**
     * Signs a leadership message and pushes it to every peer of {@link #peers()}. Leadership is never relayed, so whoever is
     * not reached directly does not hear of it.
     */
    void gossip(GossipMessage message);

    /** Whether this peer has restarted and is still looking for the members that it knew before. */
    boolean isSearching();

    /** Whether a peer's messages are waiting behind large ones on a slow link, so that its silence means nothing. */
    boolean isDelayed(PkiId peer);

    /** Whether a peer speaks only Fabric's protocol. */
    boolean isPlain(PkiId peer);

    /** Whether this peer pulls beside a leader, so that the organisation would need one stream less if this peer led. */
    boolean wouldSaveStreamOf(PkiId leader);
}
