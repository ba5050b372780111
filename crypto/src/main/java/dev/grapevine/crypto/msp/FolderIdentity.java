package dev.grapevine.crypto.msp;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.msp.X509SigningIdentity.KeyFile;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.crypto.sign.HashFamily;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PayloadSigner;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.RefusedException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;

/**
 * An identity as an MSP directory has it, for programs that sign a few messages and end. Unlike {@link X509SigningIdentity} it checks
 * neither the MSP nor the membership: that check takes longer than all else such programs do, and the receiver of the messages repeats it.
 */
public record FolderIdentity(MspId mspId, ByteString serialized, PkiId pkiId, PayloadSigner signer)
        implements SigningIdentity {
    /** The first certificate in {@code signcerts} with its key; none if that is amiss, or in a form that Java does not read. */
    public static Optional<FolderIdentity> of(Path directory, MspId id) {
        try {
            PemText text = new PemText("the certificate", X509SigningIdentity.signCert(directory));
            X509Certificate certificate = text.certificates().get(0);
            PrivateKey key = KeyFile.find(directory.resolve(MspDirectory.KEYSTORE), certificate.getPublicKey());
            SerializedIdentity identity = SerializedIdentity.newBuilder()
                    .setMspid(id.name())
                    .setIdBytes(Pem.encode("CERTIFICATE", ByteString.copyFrom(certificate.getEncoded())))
                    .build();
            return Optional.of(new FolderIdentity(
                    id,
                    identity.toByteString(),
                    PkiId.of(identity),
                    SignatureProvider.platform().signer(key, HashFamily.SHA2)));
        } catch (RefusedException | CertificateEncodingException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    @Override
    public ByteString sign(ByteString payload) {
        return signer.sign(payload);
    }
}
