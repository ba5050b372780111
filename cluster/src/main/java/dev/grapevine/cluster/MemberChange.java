package dev.grapevine.cluster;

/** A member has come, gone, or changed its address or its properties. */
public record MemberChange(Kind kind, ClusterMember member) {
    /** Known changes. */
    public enum Kind {
        JOINED,
        /** Whether it has said so or has fallen silent. */
        LEFT,
        UPDATED
    }
}
