package dev.grapevine.discovery;

import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;

/**
 * Receives the changes of the membership after they have been applied. An application's listener runs on its executor,
 * and the node's own listeners run on the event loop.
 */
@PublicApi
public interface MembershipListener {
    /** A peer that was unknown or dead is alive. */
    default void joined(NetworkMember member) {}

    /** A peer that was alive has sent a leave message or was purged. Failures arrive here too, unless {@link #failed} is overridden. */
    default void left(NetworkMember member) {}

    /** A peer has stopped responding without a leave message. Go peers never send one. */
    default void failed(NetworkMember member) {
        left(member);
    }

    /** The leave message of a peer has arrived after the peer was reported as {@link #failed}. */
    @Internal
    default void leftAfterAll(NetworkMember member) {}

    /** The link to a living peer has broken, so messages to and from it may be lost. The peer may have been killed. */
    @Internal
    default void linkBroke(NetworkMember member) {}

    /** A peer has started anew before its death was noticed, so it no longer has the roles that it had. */
    @Internal
    default void restarted(NetworkMember member) {}

    /** A living peer changed its endpoints, its metadata or its revision. */
    default void updated(NetworkMember member) {}
}
