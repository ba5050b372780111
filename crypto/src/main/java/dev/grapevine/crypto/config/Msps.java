package dev.grapevine.crypto.config;

import static dev.grapevine.proto.RefusedException.require;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.GoProtobuf;
import dev.grapevine.crypto.msp.Identity;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Verdict;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.msp.IdemixMSPConfig;
import org.hyperledger.fabric.protos.msp.MSPConfig;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;

/** The MSPs of a channel by their identifiers (Fabric's MSP manager). */
public final class Msps {
    private final MspVersion version;
    private final SignatureProvider provider;
    private final Map<MspId, Msp> byId = new TreeMap<>();
    private final Map<MspId, MSPConfig> configs = new TreeMap<>();

    private final Map<String, MspId> idemix = new TreeMap<>();

    Msps(MspVersion version, SignatureProvider provider) {
        this.version = version;
        this.provider = provider;
    }

    /** Sets up the MSP of an organisation while the configuration is being read; once, however many organisations share it. */
    Msp setUp(String path, MSPConfig config) throws RefusedException {
        Msp msp = Msp.of(config, version, provider).at("the MSP of " + path).demand();
        MSPConfig earlier = configs.putIfAbsent(msp.id(), config);
        require(
                earlier == null || earlier.equals(config),
                "contradicting-msps",
                path + " defines MSP " + msp.id() + " differently from another organisation");
        return byId.computeIfAbsent(msp.id(), first -> msp);
    }

    /** Notes an application organisation whose MSP is of the kind Idemix. Only its ID is read. */
    void addIdemix(String organisation, String path, MSPConfig config) throws RefusedException {
        try {
            String id = IdemixMSPConfig.parseFrom(config.getConfig()).getName();
            require(!id.isEmpty(), "malformed-msp", "the Idemix MSP of " + path + " has no name");
            idemix.put(organisation, new MspId(id));
        } catch (InvalidProtocolBufferException e) {
            throw new RefusedException("malformed-msp", "the Idemix MSP of " + path + ": " + e.getMessage());
        }
    }

    /** The IDs of the Idemix MSPs, by the names of their organisations. The other methods know only X.509 MSPs. */
    public Map<String, MspId> idemix() {
        return Collections.unmodifiableMap(idemix);
    }

    public Optional<Msp> msp(MspId id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** All of them, in the order of their identifiers. */
    public Iterable<Msp> all() {
        return byId.values();
    }

    /** Has an identity read by the MSP it names; says nothing yet about its being valid. */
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
