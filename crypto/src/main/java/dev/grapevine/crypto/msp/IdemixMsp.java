package dev.grapevine.crypto.msp;

import static dev.grapevine.proto.RefusedException.require;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.idemix.IssuerKey;
import dev.grapevine.crypto.idemix.WireMessage;
import dev.grapevine.crypto.idemix.WireMessage.Shape;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.sign.DerCursor;
import dev.grapevine.crypto.sign.KnownSignatures;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Verdict;
import java.util.List;
import org.hyperledger.fabric.protos.msp.IdemixMSPConfig;

/** The MSP of an organisation whose members are anonymous clients with Idemix credentials. It is safe from any thread. */
public record IdemixMsp(MspId id, MspVersion version, IssuerKey issuer, KnownSignatures knownSignatures) {
    /** The type of such an MSP in an MSPConfig. */
    public static final int TYPE = 1;

    private static final Shape SIGNER =
            Shape.message(Shape.BYTES, Shape.BYTES, Shape.TEXT, Shape.INT32, Shape.TEXT, Shape.BYTES, Shape.TEXT);

    /** Go ignores the two last fields, an epoch and the name of a curve. */
    private static final Shape CONFIG =
            Shape.message(Shape.TEXT, Shape.BYTES, SIGNER, Shape.BYTES, Shape.INT64, Shape.TEXT);

    /** Sets an MSP up from a serialised IdemixMSPConfig. Its signer, if it has one, is ignored. */
    public static Verdict<IdemixMsp> of(ByteString config, MspVersion version, SignatureProvider provider) {
        return Verdict.of(() -> {
            require(
                    version != MspVersion.V1_0 && version != MspVersion.V3_0,
                    "unsupported-msp",
                    "Fabric v2.5 and v3.1 support Idemix only with the channel capabilities from V1_1 to V2_0");
            MspId id = idOf(config).demand();
            Fields fields = WireMessage.read(CONFIG, config);
            IssuerKey issuer = IssuerKey.read(fields.bytes(IdemixMSPConfig.IPK_FIELD_NUMBER));
            checkRevocationKey(fields.bytes(IdemixMSPConfig.REVOCATION_PK_FIELD_NUMBER));
            return new IdemixMsp(id, version, issuer, provider.known());
        });
    }

    /** Reads only the name of a serialised IdemixMSPConfig. */
    public static Verdict<MspId> idOf(ByteString config) {
        return Verdict.of(() -> {
            ByteString name = WireMessage.read(CONFIG, config).bytes(IdemixMSPConfig.NAME_FIELD_NUMBER);
            require(!name.isEmpty(), "malformed-msp", "the MSP has no name");
            return new MspId(name.toStringUtf8());
        });
    }

    /** Go demands this key, but verifies nothing with it. */
    private static void checkRevocationKey(ByteString pem) throws RefusedException {
        DerCursor der = new DerCursor(Pem.first(pem).map(Pem::content).orElse(ByteString.EMPTY));
        DistinguishedName nobody = new DistinguishedName(ByteString.EMPTY, List.of());
        boolean isEcdsa = Verdict.of(() -> CertifiedKey.of(der.element(), nobody))
                .accepted()
                .filter(CertifiedKey.Ecdsa.class::isInstance)
                .isPresent();
        require(isEcdsa && der.isAtEnd(), "malformed-msp", "the revocation key is not an ECDSA public key in PEM");
    }

    /** Reads the {@code id_bytes} of a serialised identity. That says nothing yet about its being valid. */
    public Verdict<IdemixIdentity> deserialize(ByteString idBytes) {
        return Verdict.of(() -> new IdemixIdentity(this, idBytes));
    }
}
