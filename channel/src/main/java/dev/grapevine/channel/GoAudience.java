package dev.grapevine.channel;

import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.Route;

/** Decides what the Go peers of this organisation get in one channel. The defaults are those of a Go peer that gossips. On the loop only. */
public interface GoAudience {
    GoAudience EVERYONE = new GoAudience() {};

    /** Whether a block may be pushed or offered to a Go peer. */
    default boolean mayHave(PkiId peer, long number) {
        return true;
    }

    /** The instruction for the Grapevine peers that pass a block on. */
    default Route.ForGoPeers instructionFor(long number) {
        return Route.ForGoPeers.CONFIGURED;
    }

    /** Whether Go peers get this peer's leadership messages. */
    default boolean hearsElection() {
        return true;
    }

    /** This peer is about to spread a block from the ordering service or from its application. */
    default void originated(long number) {}

    /** A Grapevine peer has sent a verified block. Returns whether Go peers may have it only now. */
    default boolean instructed(long number, Route.ForGoPeers instruction) {
        return false;
    }

    /** A Go peer has pushed or offered a verified block. Returns whether Go peers may have it only now. */
    default boolean gossiped(long number) {
        return false;
    }
}
