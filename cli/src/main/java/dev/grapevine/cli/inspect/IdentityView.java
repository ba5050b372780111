package dev.grapevine.cli.inspect;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.cli.console.Input;
import dev.grapevine.cli.console.Json;
import dev.grapevine.crypto.msp.Identity.ClaimedCertificate;
import dev.grapevine.proto.PkiId;
import java.nio.file.Path;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;

/** An identity: MSP ID and PKI-ID always, the certificate's particulars when it parses. */
public final class IdentityView {
    private IdentityView() {}

    static ObjectNode ofFile(Path file) {
        return of(Input.parse(file, SerializedIdentity.parser(), "msp.SerializedIdentity"));
    }

    public static ObjectNode of(SerializedIdentity identity) {
        ObjectNode view = Json.object();
        view.put("msp_id", identity.getMspid());
        view.put("pki_id", PkiId.of(identity).hex());
        try {
            describe(ClaimedCertificate.of(identity.getIdBytes()), view);
        } catch (IllegalArgumentException | InvalidNameException e) {
            view.put("certificate_error", "not an X.509 certificate in PEM: " + e.getMessage());
        }
        return view;
    }

    private static void describe(ClaimedCertificate certificate, ObjectNode view) throws InvalidNameException {
        view.put("subject", subject(certificate));
        view.put("expires_at", certificate.notAfter().toString());
        ArrayNode units = view.putArray("organizational_units");
        for (Rdn part : new LdapName(subject(certificate)).getRdns()) {
            if (part.getType().equalsIgnoreCase("OU")) {
                units.add(String.valueOf(part.getValue()));
            }
        }
    }

    private static String subject(ClaimedCertificate certificate) {
        return certificate.subject().getName(X500Principal.RFC2253);
    }

    /** The subject of a creator's certificate, or a placeholder if the certificate cannot be read. */
    static ObjectNode signer(ByteString creator) {
        ObjectNode view = Json.object();
        try {
            SerializedIdentity identity = SerializedIdentity.parseFrom(creator);
            view.put("msp_id", identity.getMspid());
            view.put("subject", subject(ClaimedCertificate.of(identity.getIdBytes())));
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            view.put("error", "the creator is not an X.509 identity: " + e.getMessage());
        }
        return view;
    }
}
