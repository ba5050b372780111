package dev.grapevine.comm;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.IdentityStore;
import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.proto.MalformedMessageException;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.Verdict;
import java.time.Instant;
import org.hyperledger.fabric.protos.gossip.ConnEstablish;
import org.hyperledger.fabric.protos.gossip.GossipMessage.ContentCase;

/**
 * The other side's description of itself in a handshake, found to be true.
 *
 * @param identity not taken into the identity store yet
 */
record Introduction(SignedGossipMessage message, ConnEstablish conn, ValidIdentity identity) {
    /**
     * Checks an introduction against the facts of the connection.
     *
     * @param tls whether the connection is secured
     * @param remoteTlsHash of the certificate that the other side presented on it; empty for none
     */
    record Examiner(PkiId self, IdentityStore identities, boolean tls, ByteString remoteTlsHash, Instant now) {
        /** Reads and judges a stranger's first frame, the cheapest checks first. Runs on a worker, since the stranger decides the cost. */
        Verdict<Introduction> examine(ByteString frame) {
            SignedGossipMessage message;
            try {
                message = SignedGossipMessage.parseHandshake(frame);
            } catch (MalformedMessageException e) {
                return Verdict.rejected("malformed-envelope", String.valueOf(e.getMessage()));
            }
            if (message.type() != ContentCase.CONN) {
                return Verdict.rejected("wrong-first-message", "expected a ConnEstablish, got " + message.type());
            }
            ConnEstablish conn = message.message().getConn();
            if (conn.getPkiId().isEmpty()) {
                return Verdict.rejected("missing-pki-id", "the ConnEstablish names no PKI-ID");
            }
            PkiId pkiId = new PkiId(conn.getPkiId());
            if (pkiId.equals(self)) {
                return Verdict.rejected(Rejection.OWN_IDENTITY, "the other side presents this peer's own identity");
            }
            boolean withheld = tls && remoteTlsHash.isEmpty();
            if (withheld && conn.getTlsCertHash().isEmpty()) {
                return Verdict.rejected("no-tls-certificate", "the other side presented no TLS certificate");
            }
            if (tls && !withheld && !remoteTlsHash.equals(conn.getTlsCertHash())) {
                return Verdict.rejected(
                        "tls-mismatch", "the ConnEstablish is bound to another TLS certificate than this connection's");
            }
            return identities
                    .examine(pkiId, conn.getIdentity(), now)
                    .then(identity -> message.verify(identities.verifierOf(identity))
                            ? Verdict.accepted(new Introduction(message, conn, identity))
                            : Verdict.rejected("bad-signature", "the ConnEstablish is not signed by " + pkiId))
                    .then(known -> withheld
                            ? Verdict.rejected(
                                    Transport.WITHHELD_CERTIFICATE,
                                    "the TLS certificate of " + pkiId + " was not presented")
                            : Verdict.accepted(known));
        }
    }
}
