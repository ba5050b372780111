package dev.grapevine.services.gateway;

import dev.grapevine.ledger.form.Invocation;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.services.VisiblePeer;
import java.util.List;
import org.hyperledger.fabric.protos.common.Envelope;

/**
 * Decides whether a transaction may go to a second orderer while the first may still order it. Fabric's gateway never does that, and a duplicate has no
 * private data of its own. So a private write is sent twice only in a channel whose peers are all known to be Grapevine peers.
 */
final class SecondCopy {
    private SecondCopy() {}

    /**
     * Returns whether the copy may be sent.
     *
     * @param peers the visible peers of the channel, including this one
     * @param organisations the number of the channel's application organisations
     */
    static boolean isAllowed(Envelope transaction, List<VisiblePeer> peers, int organisations) {
        boolean seesAll =
                peers.stream().map(VisiblePeer::organisation).distinct().count() >= organisations;
        return (seesAll && peers.stream().allMatch(peer -> peer.member().isExtended()))
                || !writesPrivateData(transaction);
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
