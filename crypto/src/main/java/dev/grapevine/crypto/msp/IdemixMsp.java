package dev.grapevine.crypto.msp;

import static dev.grapevine.proto.RefusedException.require;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.idemix.IssuerKey;
import dev.grapevine.crypto.idemix.WireMessage;
import dev.grapevine.crypto.idemix.WireMessage.Shape;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.release.FabricRules.Change;
import dev.grapevine.crypto.sign.KnownSignatures;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Verdict;
import java.util.Optional;
import java.util.Set;
import org.hyperledger.fabric.protos.msp.IdemixMSPConfig;

/** The MSP of an organisation whose members are anonymous clients with Idemix credentials. It is safe from any thread. */
public final class IdemixMsp {
    /** The type of such an MSP in an MSPConfig. */
    public static final int TYPE = 1;

    /** The reason to refuse an MSP whose issuer Fabric may support, but Grapevine does not. */
    public static final String FOREIGN_ISSUER = "unsupported-issuer";

    private static final Shape SIGNER =
            Shape.message(Shape.BYTES, Shape.BYTES, Shape.TEXT, Shape.INT32, Shape.TEXT, Shape.BYTES, Shape.TEXT);

    /** Only strict releases use the two last fields, an epoch and the name of a curve. */
    private static final Shape CONFIG =
            Shape.message(Shape.TEXT, Shape.BYTES, SIGNER, Shape.BYTES, Shape.INT64, Shape.TEXT);

    private static final int CURVE = 6;
    private static final String OWN_CURVE = "FP256BN_AMCL";
    private static final Set<String> OTHER_CURVES = Set.of(
            "BN254",
            "FP256BN_AMCL_MIRACL",
            "BLS12_377_GURVY",
            "BLS12_381",
            "BLS12_381_GURVY",
            "BLS12_381_BBS",
            "BLS12_381_BBS_GURVY");

    /** A key of BBS+ is one point of G2, by default on the curve BLS12-381. Any other issuer key is several times as long. */
    private static final int BBS_KEY_BYTES = 96;

    private static final int BBS_KEY_BYTES_ON_OWN_CURVE = 128;

    private final MspId id;
    private final MspVersion version;
    private final FabricRules release;
    private final IssuerKey issuer;
    private final RevocationAuthority revocation;
    private final KnownSignatures knownSignatures;

    private IdemixMsp(ByteString config, MspVersion version, SignatureProvider provider, FabricRules release)
            throws RefusedException {
        require(version != MspVersion.V1_0, "unsupported-msp", "Idemix needs the channel capability V1_1 or later");
        Fields fields = WireMessage.read(CONFIG, config);
        long epoch = fields.number(IdemixMSPConfig.EPOCH_FIELD_NUMBER);
        require(epoch >= 0 || !release.has(Change.STRICT_IDEMIX), "malformed-msp", "the epoch is negative");
        this.id = idOf(config).demand();
        this.version = version;
        this.release = release;
        this.issuer = issuer(fields, release);
        this.revocation = new RevocationAuthority(fields.bytes(IdemixMSPConfig.REVOCATION_PK_FIELD_NUMBER), epoch);
        this.knownSignatures = provider.known();
    }

    /** Sets an MSP up from a serialised IdemixMSPConfig. Its signer, if it has one, is ignored. */
    public static Verdict<IdemixMsp> of(
            ByteString config, MspVersion version, SignatureProvider provider, FabricRules release) {
        return Verdict.of(() -> new IdemixMsp(config, version, provider, release));
    }

    /** Older releases ignore the name of the curve, so for them a key of the own curve counts whatever the MSP names. */
    private static IssuerKey issuer(Fields config, FabricRules release) throws RefusedException {
        ByteString key = config.bytes(IdemixMSPConfig.IPK_FIELD_NUMBER);
        String curve = config.bytes(CURVE).toStringUtf8();
        Verdict<IssuerKey> own = release.has(Change.STRICT_IDEMIX) && !curve.isEmpty() && !curve.equals(OWN_CURVE)
                ? Verdict.rejected("unsupported-curve", "the MSP names an unknown curve")
                : Verdict.of(() -> IssuerKey.read(key, release));
        Optional<String> foreign = own.isAccepted() ? Optional.empty() : foreignKind(key, curve);
        if (foreign.isPresent()) {
            throw new RefusedException(
                    FOREIGN_ISSUER, "its issuer uses " + foreign.get() + ", which Grapevine does not support");
        }
        return own.demand();
    }

    private static Optional<String> foreignKind(ByteString key, String curve) {
        if (OTHER_CURVES.contains(curve)) {
            return Optional.of("the curve " + curve);
        }
        boolean isBbs = curve.isEmpty()
                ? key.size() == BBS_KEY_BYTES
                : curve.equals(OWN_CURVE) && key.size() == BBS_KEY_BYTES_ON_OWN_CURVE;
        return isBbs ? Optional.of("the scheme BBS+") : Optional.empty();
    }

    /** Reads only the name of a serialised IdemixMSPConfig. */
    public static Verdict<MspId> idOf(ByteString config) {
        return Verdict.of(() -> {
            ByteString name = WireMessage.read(CONFIG, config).bytes(IdemixMSPConfig.NAME_FIELD_NUMBER);
            require(!name.isEmpty(), "malformed-msp", "the MSP has no name");
            return new MspId(name.toStringUtf8());
        });
    }

    /** Reads the {@code id_bytes} of a serialised identity. That says nothing yet about its being valid. */
    public Verdict<IdemixIdentity> deserialize(ByteString idBytes) {
        return Verdict.of(() -> {
            IdemixIdentity identity = new IdemixIdentity(this, idBytes);
            identity.demandReadableBy(release);
            return identity;
        });
    }

    /** Whether two releases may judge an identity or its signature differently, even if this MSP refuses the identity. */
    public boolean dependsOnRelease(ByteString idBytes, ByteString signature, ByteString message) {
        return Verdict.of(() -> new IdemixIdentity(this, idBytes))
                .accepted()
                .filter(identity -> identity.dependsOnRelease(signature, message))
                .isPresent();
    }

    public MspId id() {
        return id;
    }

    MspVersion version() {
        return version;
    }

    FabricRules release() {
        return release;
    }

    IssuerKey issuer() {
        return issuer;
    }

    RevocationAuthority revocation() {
        return revocation;
    }

    KnownSignatures knownSignatures() {
        return knownSignatures;
    }
}
