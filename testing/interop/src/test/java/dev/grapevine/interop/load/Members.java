package dev.grapevine.interop.load;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.interop.lab.CertificateIssuer;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.Organisation;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/**
 * The members whose keys sign the transactions.
 *
 * @param creators who may submit
 * @param peer1 a peer of Org1, whose endorsement counts
 * @param peer2 a peer of Org2, whose endorsement counts
 * @param others members whose endorsements count for some policies only
 * @param revocation a CRL of Org1 with the last of the others, whose certificate expires soon
 */
record Members(
        List<SigningIdentity> creators,
        SigningIdentity peer1,
        SigningIdentity peer2,
        List<SigningIdentity> others,
        ByteString revocation) {
    static Members of(FabricNetwork network) {
        Organisation org1 = network.peer0().organisation();
        Organisation org2 = network.peer0OfOrg2().organisation();
        CertificateIssuer authority = CertificateIssuer.of(org1);
        Path soonExpired = authority.client(
                org1.user("User1").resolve("msp"),
                network.folder().resolve("soon-expired"),
                Instant.now().plusSeconds(15));
        return new Members(
                List.of(org1.identity(org1.user("User1").resolve("msp")), org1.admin(), org2.admin()),
                org1.identity(org1.peer("peer0").resolve("msp")),
                org2.identity(org2.peer("peer0").resolve("msp")),
                List.of(
                        org1.admin(),
                        org2.admin(),
                        org1.identity(org1.peer("peer1").resolve("msp")),
                        org1.identity(soonExpired)),
                authority.revoking(soonExpired));
    }
}
