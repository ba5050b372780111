package dev.grapevine.channel;

import dev.grapevine.proto.extension.Route;

/**
 * Knows which of a channel's blocks the Go peers of this organisation may get from this peer. A peer that does not push to them only forwards the
 * blocks that are gossiped to them anyway, as a Go peer without block gossip does. On the loop only.
 *
 * <p>A peer that does not push to Go peers sends them no leadership message, and offers them no block of its own
 * accord.
 *
 * <p>If a Go peer has gossiped a block or a later one, this peer forwards the block to Go peers even if it already had
 * the block. The reason is that a Go leader's random push may have reached only Grapevine peers.
 */
final class GoAudience {
    /** After so many blocks that no Go peer has gossiped, they count as pulling for themselves. */
    private static final int FORGOTTEN = 1000;

    private boolean isPushedTo = true;
    /** The end of the blocks that a Go peer has gossiped, or that another Grapevine peer has pushed to Go peers. */
    private long circulatingEnd;

    void forwardOnly() {
        isPushedTo = false;
    }

    /** Whether Go peers get every block, and this peer's leadership messages. */
    boolean isPushedTo() {
        return isPushedTo;
    }

    Zones.Support supportForZones(long height) {
        return isPushedTo || (circulatingEnd > 0 && height - circulatingEnd < FORGOTTEN)
                ? Zones.Support.WITHOUT_GO_PEERS
                : Zones.Support.FULL;
    }

    boolean mayHave(long number) {
        return isPushedTo || number < circulatingEnd;
    }

    /** The instruction for the Grapevine peers that pass a block on. */
    Route.ForGoPeers instructionFor(long number) {
        if (isPushedTo) {
            return Route.ForGoPeers.CONFIGURED;
        }
        return mayHave(number) ? Route.ForGoPeers.CIRCULATING : Route.ForGoPeers.WITHHELD;
    }

    /** A Grapevine peer has sent a verified block with this route. */
    void instructed(long number, Route route) {
        if (route.getForGoPeersValue() < Route.ForGoPeers.WITHHELD_VALUE) {
            gossiped(number);
        }
    }

    /** A Go peer has pushed or offered a verified block. */
    void gossiped(long number) {
        circulatingEnd = Math.max(circulatingEnd, number + 1);
    }
}
