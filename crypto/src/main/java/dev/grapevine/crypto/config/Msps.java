package dev.grapevine.crypto.config;

import static dev.grapevine.proto.RefusedException.require;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.msp.ForeignIdentity;
import dev.grapevine.crypto.msp.IdemixIdentity;
import dev.grapevine.crypto.msp.IdemixMsp;
import dev.grapevine.crypto.msp.Identity;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspIdentity;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.release.FabricRules.Change;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.wire.GoProtobuf;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.hyperledger.fabric.protos.msp.MSPConfig;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;

/** The MSPs of a channel by their identifiers (Fabric's MSP manager). */
public final class Msps {
    private final MspVersion version;
    private final SignatureProvider provider;
    private final FabricRules rules;
    private final Map<MspId, Msp> byId = new TreeMap<>();
    private final Map<MspId, MSPConfig> configs = new TreeMap<>();

    private final Map<MspId, IdemixMsp> idemix = new TreeMap<>();
    /** Other configurations find these MSPs for as long as they are held here. */
    private final List<SharedMsp> held = new ArrayList<>();

    /** The Idemix MSPs whose issuers Grapevine does not support, with the reason to refuse their members. */
    private final Map<MspId, Rejection> foreign = new TreeMap<>();
    /** The Idemix MSPs that work only under the rules of some releases. */
    private final Set<MspId> disputed = new TreeSet<>();

    private Optional<Rejection> unusable = Optional.empty();
    private boolean dependOnRelease;

    Msps(MspVersion version, SignatureProvider provider, FabricRules rules) {
        this.version = version;
        this.provider = provider;
        this.rules = rules;
    }

    /** The rules by which these MSPs read identities. */
    public FabricRules rules() {
        return rules;
    }

    /** Sets up the MSP of an organisation while the configuration is being read; once, however many organisations share it. */
    MspId setUp(String path, MSPConfig config) throws RefusedException {
        if (config.getType() == IdemixMsp.TYPE) {
            return setUpIdemix(path, config);
        }
        SharedMsp shared = SharedMsp.of(config, version, provider, rules);
        held.add(shared);
        Msp msp = shared.setUp().at("the MSP of " + path).demand();
        requireOneDefinition(path, msp.id(), config);
        byId.putIfAbsent(msp.id(), msp);
        dependOnRelease |= msp.dependsOnRelease();
        return msp.id();
    }

    private MspId setUpIdemix(String path, MSPConfig config) throws RefusedException {
        String place = "the Idemix MSP of " + path;
        MspId id = IdemixMsp.idOf(config.getConfig()).at(place).demand();
        requireOneDefinition(path, id, config);
        Verdict<IdemixMsp> msp = IdemixMsp.of(config.getConfig(), version, provider, rules);
        if (msp.isAccepted()) {
            idemix.putIfAbsent(id, msp.value());
        } else if (msp.rejection().reason().equals(IdemixMsp.FOREIGN_ISSUER)) {
            foreign.put(
                    id,
                    msp.at("the members of the Idemix MSP " + id + " cannot be verified")
                            .rejection());
        } else if (unusable.isEmpty()) {
            unusable = Optional.of(msp.at(place).rejection());
        }
        FabricRules other = rules.has(Change.STRICT_IDEMIX) ? FabricRules.ORIGINAL : FabricRules.NEWEST;
        if (IdemixMsp.of(config.getConfig(), version, provider, other).isAccepted() != msp.isAccepted()) {
            disputed.add(id);
            dependOnRelease = true;
        }
        return id;
    }

    boolean dependOnRelease() {
        return dependOnRelease;
    }

    /** Whether two releases may judge a signer or its signature differently, even if these MSPs refuse the identity. */
    public boolean dependOnRelease(SignedData signed) {
        return claim(signed.identity())
                .filter(claim -> {
                    Msp certified = byId.get(claim.mspId());
                    IdemixMsp anonymous = idemix.get(claim.mspId());
                    return disputed.contains(claim.mspId())
                            || (certified != null && certified.dependsOnRelease(claim.idBytes()))
                            || (anonymous != null
                                    && anonymous.dependsOnRelease(claim.idBytes(), signed.signature(), signed.data()));
                })
                .isPresent();
    }

    /**
     * Returns why an Idemix MSP is invalid. Such a configuration may not follow another, and no transaction is validated under it.
     * It is read all the same, because earlier versions have stored it.
     */
    public Optional<Rejection> unusable() {
        return unusable;
    }

    private void requireOneDefinition(String path, MspId id, MSPConfig config) throws RefusedException {
        MSPConfig earlier = configs.putIfAbsent(id, config);
        require(
                earlier == null || earlier.equals(config),
                "contradicting-msps",
                path + " defines MSP " + id + " differently from another organisation");
    }

    /** Returns whether any section of the configuration defines this MSP. */
    public boolean has(MspId id) {
        return configs.containsKey(id);
    }

    public boolean hasIdemix() {
        return !idemix.isEmpty();
    }

    /** Returns an X.509 MSP. */
    public Optional<Msp> msp(MspId id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** Returns the X.509 MSPs, in the order of their identifiers. */
    public Iterable<Msp> all() {
        return byId.values();
    }

    /** Has the identity of a client or signer read by the MSP that it names, which may use Idemix. */
    public Verdict<MspIdentity> deserializeAny(ByteString serialized) {
        return deserializeIdemix(serialized)
                .map(anonymous -> anonymous.map(MspIdentity.class::cast))
                .orElseGet(() -> deserialize(serialized).map(MspIdentity.class::cast));
    }

    /** Has an identity read if it names an Idemix MSP, and returns nothing for any other identity. */
    public Optional<Verdict<IdemixIdentity>> deserializeIdemix(ByteString serialized) {
        if (idemix.isEmpty() && foreign.isEmpty()) {
            return Optional.empty();
        }
        return claim(serialized)
                .flatMap(claim -> Optional.ofNullable(idemix.get(claim.mspId()))
                        .map(msp -> msp.deserialize(claim.idBytes()))
                        .or(() ->
                                Optional.ofNullable(foreign.get(claim.mspId())).map(Verdict::rejected)));
    }

    /** Returns an identity that the other methods refuse because its MSP has a foreign issuer. Validation must not take it for invalid. */
    public Optional<ForeignIdentity> foreign(ByteString serialized) {
        return foreign.isEmpty()
                ? Optional.empty()
                : claim(serialized)
                        .flatMap(claim -> Optional.ofNullable(foreign.get(claim.mspId()))
                                .map(why -> new ForeignIdentity(claim.mspId(), claim.idBytes(), version, why)));
    }

    /** Whether an identity names an Idemix MSP, whose verdicts can depend on the form of a signature. */
    public boolean isIdemix(ByteString serialized) {
        return (hasIdemix() || !foreign.isEmpty())
                && claim(serialized)
                        .filter(claim -> idemix.containsKey(claim.mspId()) || foreign.containsKey(claim.mspId()))
                        .isPresent();
    }

    private record Claim(MspId mspId, ByteString idBytes) {}

    private static Optional<Claim> claim(ByteString serialized) {
        try {
            return Optional.of(GoProtobuf.parse(SerializedIdentity.getDefaultInstance(), serialized))
                    .filter(identity -> !identity.getMspid().isEmpty())
                    .map(identity -> new Claim(new MspId(identity.getMspid()), identity.getIdBytes()));
        } catch (InvalidProtocolBufferException namesNoMsp) {
            return Optional.empty();
        }
    }

    /** Has an identity read by the X.509 MSP that it names, as is right for a node; says nothing yet about its being valid. */
    public Verdict<Identity> deserialize(ByteString serialized) {
        try {
            String id = GoProtobuf.parse(SerializedIdentity.getDefaultInstance(), serialized)
                    .getMspid();
            Msp msp = id.isEmpty() ? null : byId.get(new MspId(id));
            return msp == null
                    ? Verdict.rejected("unknown-organisation", "the channel has no MSP '" + id + "'")
                    : msp.deserialize(serialized);
        } catch (InvalidProtocolBufferException e) {
            return Verdict.rejected("malformed-identity", "not a SerializedIdentity: " + e.getMessage());
        }
    }
}
