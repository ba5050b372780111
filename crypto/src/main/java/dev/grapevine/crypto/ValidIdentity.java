package dev.grapevine.crypto;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.msp.Identity.ClaimedCertificate;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.api.PublicApi;
import java.time.Instant;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;

/**
 * An identity that has passed its MSP's validation. That validation ignores expiry, so compare {@link #notAfter()} with
 * the clock.
 *
 * @param serialized the {@code msp.SerializedIdentity} as it was received
 */
@PublicApi
public record ValidIdentity(PkiId pkiId, MspId mspId, ByteString serialized, Instant notAfter) {
    /** Returns the certificate's common name, or the first digits of the PKI-ID if it has none. */
    public String commonName() {
        try {
            String subject = ClaimedCertificate.of(
                            SerializedIdentity.parseFrom(serialized).getIdBytes())
                    .subject()
                    .getName();
            return new LdapName(subject)
                    .getRdns().stream()
                            .filter(part -> part.getType().equalsIgnoreCase("CN"))
                            .map(part -> part.getValue().toString())
                            .findFirst()
                            .orElse(pkiId.toString());
        } catch (InvalidProtocolBufferException | InvalidNameException | IllegalArgumentException e) {
            return pkiId.toString();
        }
    }
}
