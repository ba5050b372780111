package dev.grapevine.discovery;

/** Told of changes of the membership, on the loop, after the table has changed. */
public interface MembershipListener {
    /** A peer is here that was unknown or dead before. */
    default void joined(NetworkMember member) {}

    /** A peer that was alive is dead or was purged. */
    default void left(NetworkMember member) {}

    /** The link to a living peer has broken, so messages to and from it may be lost. The peer may have been killed. */
    default void linkBroke(NetworkMember member) {}

    /** A peer has started anew before its death was noticed, so it no longer has the roles that it had. */
    default void restarted(NetworkMember member) {}

    /** A living peer changed its endpoints, its metadata or its revision. */
    default void updated(NetworkMember member) {}
}
