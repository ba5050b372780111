package dev.grapevine.gossipservice.privdata;

/**
 * The outcome of a push.
 *
 * @param count how many members have stored the write set
 * @param failure why one member has not stored it; empty if none has failed
 */
public record Copies(int count, String failure) {}
