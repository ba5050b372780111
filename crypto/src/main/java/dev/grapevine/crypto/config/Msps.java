package dev.grapevine.crypto.config;

import static dev.grapevine.proto.RefusedException.require;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.msp.IdemixIdentity;
import dev.grapevine.crypto.msp.IdemixMsp;
import dev.grapevine.crypto.msp.Identity;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspIdentity;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.release.FabricRules;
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
import java.util.TreeMap;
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

    private Optional<Rejection> unusable = Optional.empty();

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
        SharedMsp shared = SharedMsp.of(config, version, provider);
        held.add(shared);
        Msp msp = shared.setUp().at("the MSP of " + path).demand();
        requireOneDefinition(path, msp.id(), config);
        byId.putIfAbsent(msp.id(), msp);
        return msp.id();
    }

    private MspId setUpIdemix(String path, MSPConfig config) throws RefusedException {
        String place = "the Idemix MSP of " + path;
        MspId id = IdemixMsp.idOf(config.getConfig()).at(place).demand();
        requireOneDefinition(path, id, config);
        Verdict<IdemixMsp> msp =
                IdemixMsp.of(config.getConfig(), version, provider).at(place);
        if (msp.isAccepted()) {
            idemix.putIfAbsent(id, msp.value());
        } else if (unusable.isEmpty()) {
            unusable = Optional.of(msp.rejection());
        }
        return id;
    }

    /**
     * Returns why an Idemix MSP cannot verify its members. Such a configuration may not follow another, and no transaction is validated under it.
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
        if (idemix.isEmpty()) {
            return Optional.empty();
        }
        try {
            SerializedIdentity identity = GoProtobuf.parse(SerializedIdentity.getDefaultInstance(), serialized);
            return Optional.of(identity.getMspid())
                    .filter(id -> !id.isEmpty())
                    .flatMap(id -> Optional.ofNullable(idemix.get(new MspId(id))))
                    .map(msp -> msp.deserialize(identity.getIdBytes()));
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
