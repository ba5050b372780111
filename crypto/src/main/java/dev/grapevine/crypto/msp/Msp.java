package dev.grapevine.crypto.msp;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.cache.DigestCache;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.sign.Ed25519Verifier;
import dev.grapevine.crypto.sign.HashFamily;
import dev.grapevine.crypto.sign.KnownSignatures;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.wire.GoProtobuf;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PayloadVerifier;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.MSPRole;
import org.hyperledger.fabric.protos.msp.FabricMSPConfig;
import org.hyperledger.fabric.protos.msp.FabricOUIdentifier;
import org.hyperledger.fabric.protos.msp.MSPConfig;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The membership service provider of one organisation: who its members are, according to one configuration. Immutable and
 * safe from any thread; identities are cached with what was found out about them.
 */
public final class Msp {
    /** The reason to refuse an identity that says to be of another organisation than this MSP's. */
    public static final String OTHER_ORGANISATION = "other-organisation";

    private static final Logger LOG = LoggerFactory.getLogger(Msp.class);

    /** The only kind of MSP peers have; the other (Idemix) is for clients. */
    private static final int X509_TYPE = 0;

    private final FabricMSPConfig config;
    private final MspId id;
    private final Authorities authorities;
    private final Authorities tls;
    /** Made once, since a gateway asks for them at each call to another node. */
    private final List<ByteString> tlsAuthorityPems;

    private final Rules rules;
    private final Optional<HashFamily> hashes;
    private final IdentifierHash identifiers;
    private final SignatureProvider provider;
    private final DigestCache<Identity> cache = new DigestCache<>();

    private Msp(FabricMSPConfig config, MspVersion version, SignatureProvider provider, FabricRules release)
            throws RefusedException {
        this.config = config;
        this.id = new MspId(config.getName());
        this.provider = provider;
        hashes = HashFamily.named(config.getCryptoConfig().getSignatureHashFamily());
        identifiers = IdentifierHash.named(config.getCryptoConfig().getIdentityIdentifierHashFunction());
        authorities = Authorities.of(config, identifiers, release);
        tls = Authorities.ofTls(config, authorities);
        tlsAuthorityPems = Stream.concat(tls.roots().stream(), tls.intermediates().stream())
                .filter(Msp::isUsableForTls)
                .map(Certificate::pem)
                .toList();
        rules = Rules.of(config, version, authorities);
    }

    /** Go accepts some certificates that the JDK cannot read. One of them must not take away the trust in all other TLS CAs. */
    private static boolean isUsableForTls(Certificate authority) {
        try {
            return !new PemText(authority.toString(), authority.pem())
                    .certificates()
                    .isEmpty();
        } catch (IllegalArgumentException e) {
            LOG.warn("Ignoring a TLS CA that Java cannot read: {}", e.getMessage());
            return false;
        }
    }

    /** Sets an MSP up as the newest release of Fabric does. */
    public static Verdict<Msp> of(MSPConfig config, MspVersion version, SignatureProvider provider) {
        return of(config, version, provider, FabricRules.NEWEST);
    }

    /** Sets an MSP up from its configuration in a channel; any fault in it refuses the MSP. */
    public static Verdict<Msp> of(
            MSPConfig config, MspVersion version, SignatureProvider provider, FabricRules release) {
        if (config.getType() != X509_TYPE) {
            return Verdict.rejected(
                    "unsupported-msp", "MSP type " + config.getType() + "; peers have type " + X509_TYPE);
        }
        try {
            return of(
                    GoProtobuf.parse(FabricMSPConfig.getDefaultInstance(), config.getConfig()),
                    version,
                    provider,
                    release);
        } catch (InvalidProtocolBufferException e) {
            return Verdict.rejected("malformed-msp", "not a FabricMSPConfig: " + e.getMessage());
        }
    }

    /** Sets an MSP up from a parsed configuration, as the newest release of Fabric does. Its signing identity, if it has one, is not looked at. */
    public static Verdict<Msp> of(FabricMSPConfig config, MspVersion version, SignatureProvider provider) {
        return of(config, version, provider, FabricRules.NEWEST);
    }

    private static Verdict<Msp> of(
            FabricMSPConfig config, MspVersion version, SignatureProvider provider, FabricRules release) {
        if (config.getName().isEmpty()) {
            return Verdict.rejected("malformed-msp", "the MSP has no name");
        }
        return Verdict.of(() -> new Msp(config, version, provider, release));
    }

    /** Sets the local MSP up from its directory (cacerts, config.yaml and so on); needs no signing key. */
    public static Verdict<Msp> ofDirectory(Path directory, MspId id, MspVersion version, SignatureProvider provider) {
        return MspDirectory.read(directory, id).then(config -> {
            Verdict<Msp> msp = of(config, version, provider);
            return msp.isAccepted() ? msp : Verdict.rejected(MspDirectory.withRemedy(msp.rejection(), directory));
        });
    }

    /** Returns the CRLs in DER. */
    public List<ByteString> revocationLists() {
        return authorities.revocations().stream().map(RevocationList::der).toList();
    }

    /** Whether the other MSP has the same CAs, administrators and units, and revokes no further certificate. */
    public boolean covers(Msp other) {
        return withoutCrls().equals(other.withoutCrls())
                && other.authorities.revocations().stream()
                        .allMatch(list -> list.isCoveredBy(authorities.revocations(), cas())
                                || list.whyIgnored(cas()).isPresent());
    }

    /** Describes the first CRL that revokes nobody, because none of the CAs has signed it. */
    public Optional<String> ignoredCrl() {
        return ignoredCrl(authorities.revocations());
    }

    Optional<String> ignoredCrl(List<RevocationList> lists) {
        return lists.stream()
                .flatMap(list -> list.whyIgnored(cas()).stream())
                .findFirst()
                .map(why -> "a CRL that revokes nobody, because " + why);
    }

    List<FabricOUIdentifier> requiredUnits() {
        return config.getOrganizationalUnitIdentifiersList();
    }

    /** Returns the certificates of the listed administrators in PEM. */
    public List<ByteString> adminPems() {
        return config.getAdminsList();
    }

    Authorities authorities() {
        return authorities;
    }

    Authorities tls() {
        return tls;
    }

    Rules rules() {
        return rules;
    }

    List<Certificate> cas() {
        return Stream.concat(authorities.all().stream(), tls.all().stream()).toList();
    }

    private FabricMSPConfig withoutCrls() {
        return config.toBuilder().clearRevocationList().build();
    }

    /** Adds those CRLs that revoke a further certificate. It returns this very MSP if none does. */
    public Verdict<Msp> alsoRevoking(List<ByteString> lists) {
        return Verdict.of(() -> {
            List<RevocationList> all = new ArrayList<>(authorities.revocations());
            FabricMSPConfig.Builder extended = config.toBuilder();
            for (ByteString text : lists) {
                RevocationList list = RevocationList.of(text);
                if (!list.isCoveredBy(all, cas())) {
                    all.add(list);
                    extended.addRevocationList(text);
                }
            }
            return all.equals(authorities.revocations())
                    ? this
                    : new Msp(extended.build(), rules.version(), provider, rules.release());
        });
    }

    /** Whether the principal is a role, such as peer, that no member can have because NodeOUs do not define it. */
    public boolean lacksRole(MSPPrincipal principal) {
        if (principal.getPrincipalClassification() != MSPPrincipal.Classification.ROLE) {
            return false;
        }
        try {
            NodeOus units = rules.nodeOus();
            return NodeRole.of(GoProtobuf.parse(MSPRole.getDefaultInstance(), principal.getPrincipal())
                            .getRole())
                    .filter(role -> role != NodeRole.ADMIN && !(units.enforced() && units.defines(role)))
                    .isPresent();
        } catch (InvalidProtocolBufferException e) {
            return true;
        }
    }

    /** Whether a certificate was judged at the present time, as Go does for one that begins a second before its zero time. */
    public boolean hasReadClock() {
        return authorities.hasReadClock() || tls.hasReadClock();
    }

    /** Whether two releases of Fabric may read a CA or an administrator differently. */
    public boolean dependsOnRelease() {
        return cas().stream().anyMatch(Certificate::dependsOnRelease) || rules.adminsDependOnRelease();
    }

    /** Whether two releases may judge the {@code id_bytes} of an identity differently, even if this MSP refuses them. */
    public boolean dependsOnRelease(ByteString idBytes) {
        return Verdict.of(() -> Certificate.ofPem(idBytes))
                .accepted()
                .filter(rules::dependsOnRelease)
                .isPresent();
    }

    public MspId id() {
        return id;
    }

    /**
     * The identity that the bytes of a msp.SerializedIdentity stand for. Says nothing yet of its being valid, except that an
     * ECDSA-signed certificate must have a chain to one of our roots.
     */
    public Verdict<Identity> deserialize(ByteString serialized) {
        Identity seen = cache.get(serialized);
        if (seen != null) {
            return Verdict.accepted(seen);
        }
        try {
            return parse(GoProtobuf.parse(SerializedIdentity.getDefaultInstance(), serialized), serialized);
        } catch (InvalidProtocolBufferException e) {
            return Verdict.rejected("malformed-identity", "not a SerializedIdentity: " + e.getMessage());
        }
    }

    /** The same, of an already parsed identity. */
    public Verdict<Identity> deserialize(SerializedIdentity serialized) {
        ByteString bytes = serialized.toByteString();
        return Optional.ofNullable(cache.get(bytes)).map(Verdict::accepted).orElseGet(() -> parse(serialized, bytes));
    }

    /** Judges an identity that another MSP of the same organisation has read. */
    public Verdict<Identity> deserialize(Identity read) {
        if (!read.mspId().equals(id)) {
            return Verdict.rejected(
                    OTHER_ORGANISATION, otherOrganisation(read.mspId().name()));
        }
        return Optional.ofNullable(cache.get(read.serialized()))
                .map(Verdict::accepted)
                .orElseGet(
                        () -> Verdict.of(() -> identity(read.pkiId(), read.serialized(), read.canonicalCertificate())));
    }

    private Verdict<Identity> parse(SerializedIdentity serialized, ByteString bytes) {
        return Verdict.of(() -> {
            if (!serialized.getMspid().equals(id.name())) {
                throw new RefusedException(OTHER_ORGANISATION, otherOrganisation(serialized.getMspid()));
            }
            return identity(PkiId.of(serialized), bytes, Certificate.ofPem(serialized.getIdBytes()));
        });
    }

    private String otherOrganisation(String mspId) {
        return "expected MSP ID " + id.name() + ", received " + mspId;
    }

    private Identity identity(PkiId pkiId, ByteString bytes, Certificate certificate) throws RefusedException {
        rules.demandReadableSigner(certificate);
        Identity identity = new Identity(this, pkiId, bytes, authorities.sanitise(certificate), rules);
        identity.cacheIn(cache, bytes, identity);
        return identity;
    }

    /** The root certificates that TLS certificates of this organisation chain up to, as canonical PEM, one certificate each. */
    public List<ByteString> tlsRootPems() {
        return tls.roots().stream().map(Certificate::pem).toList();
    }

    /** PEM certificates of all authorities that may certify the organisation's TLS servers: roots, then intermediates. Those that the JDK cannot read are left out. */
    public List<ByteString> tlsAuthorityPems() {
        return tlsAuthorityPems;
    }

    /** The root and intermediate CAs of the members' identities. */
    public List<Lifetime> caLifetimes() {
        return Lifetime.ofNewest(authorities.all());
    }

    public List<Lifetime> tlsCaLifetimes() {
        return Lifetime.ofNewest(tls.all());
    }

    /** A member's certificate, followed by its CAs up to the root. The CAs are missing if it has no valid chain. */
    public List<Lifetime> chainLifetimes(Identity member) {
        Certificate certificate = member.canonicalCertificate();
        return Verdict.of(() -> authorities.memberChain(certificate))
                .accepted()
                .orElseGet(() -> List.of(certificate))
                .stream()
                .map(Lifetime::of)
                .toList();
    }

    /** The hash over which members sign; empty if the configuration names an unknown one. */
    public Optional<HashFamily> hashFamily() {
        return hashes;
    }

    KnownSignatures knownSignatures() {
        return provider.known();
    }

    ByteString identifier(Certificate certificate) {
        return identifiers.of(List.of(certificate.der()));
    }

    /**
     * Fabric sets an MSP with an unknown hash family up, and then finds no ECDSA signature valid. It never verifies a member's RSA signature.
     *
     * @throws RefusedException if nobody can check signatures with the certificate's key
     */
    PayloadVerifier verifier(Certificate certificate) throws RefusedException {
        if (certificate.key() instanceof CertifiedKey.Ed25519 edwards) {
            return new Ed25519Verifier(edwards.point());
        }
        if (certificate.key() instanceof CertifiedKey.MlDsa key && hashes.isPresent()) {
            // Fabric hashes the message for every algorithm but Ed25519.
            IdentifierHash hash = hashes.get() == HashFamily.SHA2 ? IdentifierHash.SHA256 : IdentifierHash.SHA3_256;
            return (signature, payload) -> key.hasSigned(signature, hash.of(List.of(payload)));
        }
        if (!(certificate.key() instanceof CertifiedKey.Ecdsa ecdsa) || hashes.isEmpty()) {
            return (signature, payload) -> false;
        }
        try {
            return provider.verifier(ecdsa.key(), hashes.get());
        } catch (IllegalArgumentException e) {
            throw new RefusedException("unsupported-key", certificate + ": " + e.getMessage());
        }
    }

    @Override
    public String toString() {
        return "MSP " + id + " (" + rules.version() + ")";
    }
}
