package dev.grapevine.devnet.report;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Printable;
import dev.grapevine.crypto.generate.Enrollment;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.crypto.pem.TlsPath;
import dev.grapevine.devnet.layout.Layout;
import dev.grapevine.proto.Rejection;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;

/** Explains a peer's refusal of an identity in terms of the network's files. */
record IdentityFault(Layout layout, Rejection why) {
    String of(ByteString serialised) {
        try {
            SerializedIdentity identity = SerializedIdentity.parseFrom(serialised);
            return of(
                    identity.getMspid(),
                    new PemText("the identity", identity.getIdBytes())
                            .certificates()
                            .get(0));
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            return "the identity has no certificate in PEM; use one such as "
                    + layout.organisations().get(0).user(Organisation.USER).certificate();
        }
    }

    private String of(String mspId, X509Certificate certificate) {
        String name = Printable.of(Enrollment.idOf(certificate));
        Optional<Organisation> issuer =
                organisations().filter(each -> hasIssued(each, certificate)).findFirst();
        if (issuer.isEmpty()) {
            Organisation claimed = layout.organisations().stream()
                    .filter(each -> each.mspId().name().equals(mspId))
                    .findFirst()
                    .orElse(layout.organisations().get(0));
            return "another CA has issued the certificate of " + name
                    + "; delete the wallet of an earlier network, or use "
                    + claimed.user(Organisation.USER).certificate();
        }
        Organisation owner = issuer.get();
        if (!owner.mspId().name().equals(mspId)) {
            return name + " has sent the MSP ID '" + Printable.of(mspId) + "', but its certificate belongs to "
                    + owner.mspId();
        }
        if (why.reason().equals("bad-signature")) {
            return "the signature of " + name + " does not match its certificate; sign with " + key(owner, certificate)
                    + ", SHA-256 and a low S value";
        }
        return name + " is no valid member of the channel: " + why.detail();
    }

    private Stream<Organisation> organisations() {
        return Stream.concat(layout.organisations().stream(), Stream.of(layout.orderer()));
    }

    private String key(Organisation owner, X509Certificate certificate) {
        return layout.users(owner).stream()
                .map(owner::user)
                .filter(user -> read(user.certificate()).contains(certificate))
                .map(user -> user.key().toString())
                .findFirst()
                .orElse("the private key of the same enrolment");
    }

    private static boolean hasIssued(Organisation organisation, X509Certificate certificate) {
        return read(organisation.ca()).stream().anyMatch(root -> TlsPath.hasIssued(root, certificate));
    }

    /** The user may have deleted or replaced a file since the start. */
    private static List<X509Certificate> read(Path file) {
        try {
            return PemText.read(file).certificates();
        } catch (UncheckedIOException | IllegalArgumentException e) {
            return List.of();
        }
    }
}
