package dev.grapevine.services;

import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Rejection;
import java.time.Instant;
import java.util.Optional;

/** Whether a caller may do something, by Fabric's default access control or the channel's own. */
public interface AccessControl {
    /** The role that a caller must have in this node's own organisation. */
    enum LocalRole {
        MEMBER,
        ADMIN
    }

    /** Why the caller may not act on this node as a whole; empty if the caller may. */
    Optional<Rejection> checkLocal(LocalRole role, SignedData caller);

    /** Asks the same as {@link #checkLocal}, where a caller without the role is still served. */
    default boolean hasRole(LocalRole role, SignedData caller) {
        return checkLocal(role, caller).isEmpty();
    }

    /** Whether the caller has signed with this peer's own identity. Whoever has that key can read the peer's files too. */
    default boolean isThisPeer(SignedData caller) {
        return false;
    }

    /** Returns Fabric's refusal if the creator of a proposal is no valid member of a channel, or of this peer's organisation for no channel. */
    Optional<Rejection> checkMember(String channel, SignedData caller);

    /**
     * Why the caller may not use a resource of a channel, if so.
     *
     * @param resource Fabric's resource name, such as {@code qscc/GetChainInfo}
     */
    Optional<Rejection> checkChannel(ChannelId channel, String resource, SignedData caller);

    /** Repeats {@link #checkChannel} for a request that has passed it. No limit on unauthenticated callers applies. */
    default Optional<Rejection> checkChannelAgain(ChannelId channel, String resource, SignedData caller) {
        return checkChannel(channel, resource, caller);
    }

    /** When the certificate of a caller expires, as the channel's MSPs read it; empty if they cannot read it. */
    Optional<Instant> expiry(ChannelId channel, SignedData caller);
}
