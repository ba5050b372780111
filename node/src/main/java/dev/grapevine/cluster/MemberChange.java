package dev.grapevine.cluster;

import dev.grapevine.proto.api.PublicApi;

/** A member has joined, has left, or has changed its address or properties. */
@PublicApi
public record MemberChange(Kind kind, ClusterMember member) {
    /** The kinds of change. */
    public enum Kind {
        JOINED,
        /** The member has sent a leave message, or has stopped responding. */
        LEFT,
        UPDATED
    }
}
