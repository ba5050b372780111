package dev.grapevine.privdata;

/**
 * The outcome of a push.
 *
 * @param count how many members have stored the write set
 * @param failure names a member that has not, with its reason; empty if there is none
 */
public record Copies(int count, String failure) {}
