package dev.grapevine.services.gateway.ordering;

import dev.grapevine.ledger.form.Invocation;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.services.VisiblePeer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.common.Envelope;

/**
 * Decides whether a transaction may be sent again while an earlier copy may still be ordered, be it on a new connection, to another orderer or through a
 * sibling. A duplicate has no private data of its own, so a private write is sent twice only in a channel whose peers are all known to be Grapevine peers.
 *
 * @param isHarmless finds out whether the transaction may be ordered twice
 */
record SecondCopy(Supplier<CompletableFuture<Boolean>> isHarmless) {
    /**
     * Returns the guard of a transaction.
     *
     * @param peers finds the visible peers of the channel, including this one
     * @param organisations the number of the channel's application organisations
     */
    static SecondCopy of(
            Envelope transaction, Supplier<CompletableFuture<List<VisiblePeer>>> peers, int organisations) {
        return new SecondCopy(() -> writesPrivateData(transaction)
                ? peers.get().thenApply(visible -> areAllGrapevine(visible, organisations))
                : CompletableFuture.completedFuture(true));
    }

    /** Tells whether a copy may be sent. The future never fails. */
    CompletableFuture<Boolean> permits(boolean earlierMayHaveArrived) {
        return earlierMayHaveArrived
                ? isHarmless.get().exceptionally(unknown -> false)
                : CompletableFuture.completedFuture(true);
    }

    private static boolean areAllGrapevine(List<VisiblePeer> peers, int organisations) {
        return peers.stream().map(VisiblePeer::organisation).distinct().count() >= organisations
                && peers.stream().allMatch(peer -> peer.member().isExtended());
    }

    private static boolean writesPrivateData(Envelope transaction) {
        Invocation invocation =
                TransactionParser.parse(transaction.toByteString()).invocation();
        return invocation != null
                && invocation.changes().namespaces().stream()
                        .flatMap(namespace -> namespace.collections().stream())
                        .anyMatch(access -> access.isWriting());
    }
}
