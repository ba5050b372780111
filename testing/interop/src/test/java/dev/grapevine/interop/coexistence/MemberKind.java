package dev.grapevine.interop.coexistence;

/** Where the configuration of the member under test comes from. */
enum MemberKind {
    NODE_INIT,
    CHART,
    IMAGE,
    LIBRARY,
    /** A Go peer with the roles of the others. No seed draws it; it replaces the member when a seed has failed. */
    GO
}
