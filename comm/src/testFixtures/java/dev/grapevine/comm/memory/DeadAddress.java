package dev.grapevine.comm.memory;

/** What a dial finds at the address of a node that was killed. */
public enum DeadAddress {
    /** The host is still there, and refuses the connection. */
    REFUSES,
    /** The address has gone with the process, or the lookup of its name hangs, so the dial times out. */
    SILENT,
    /** There is no route to the host, or its name no longer resolves, so the dial fails at once without a refusal. */
    UNREACHABLE
}
