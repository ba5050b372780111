package dev.grapevine.comm.memory;

/** The address of a killed node treats a dial in one of these ways. */
public enum DeadAddress {
    /** The host is still there, and refuses the connection. */
    REFUSES,
    /** The address has gone with the process, or the lookup of its name hangs, so the dial times out. */
    SILENT,
    /** There is no route to the host, or its name no longer resolves, so the dial fails at once without a refusal. */
    UNREACHABLE
}
