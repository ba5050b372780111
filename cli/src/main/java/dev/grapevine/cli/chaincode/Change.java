package dev.grapevine.cli.chaincode;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.chaincode.definition.ChaincodeParameters;
import dev.grapevine.proto.Hex;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.peer.CollectionConfig;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;

/** A setting that {@code deploy} changes. */
record Change(String setting, String from, String to) {
    private static final String NONE = "none";
    private static final int FINGERPRINT_DIGITS = 8;

    /** Returns what stands for the contents of a file as the value of a setting. */
    static String fingerprint(ByteString contents) {
        return "file with SHA-256 " + Hex.of(Sha256.of(contents)).substring(0, FINGERPRINT_DIGITS);
    }

    static List<Change> between(Map<String, String> before, Map<String, String> after) {
        return Stream.concat(after.keySet().stream(), before.keySet().stream())
                .distinct()
                .map(key -> new Change(key, before.getOrDefault(key, NONE), after.getOrDefault(key, NONE)))
                .filter(change -> !change.from.equals(change.to))
                .toList();
    }

    static List<Change> between(
            ApproveChaincodeDefinitionForMyOrgArgs before, ApproveChaincodeDefinitionForMyOrgArgs after) {
        return between(settings(ChaincodeParameters.of(before)), settings(ChaincodeParameters.of(after)));
    }

    private static Map<String, String> settings(ChaincodeParameters definition) {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("version", definition.endorsement().getVersion());
        settings.put("policy", Policies.text(definition.validation().getValidationParameter()));
        settings.put("init required", String.valueOf(definition.endorsement().getInitRequired()));
        if (definition.collections().getConfigCount() > 0) {
            settings.put(
                    "collections",
                    definition.collections().getConfigList().stream()
                            .map(each -> each.getStaticCollectionConfig().getName())
                            .collect(Collectors.joining(", ")));
        }
        for (CollectionConfig each : definition.collections().getConfigList()) {
            StaticCollectionConfig collection = each.getStaticCollectionConfig();
            String name = "collection " + collection.getName() + " ";
            settings.put(
                    name + "policy",
                    Policies.text(collection.getMemberOrgsPolicy().getSignaturePolicy()));
            settings.put(name + "requiredPeerCount", String.valueOf(collection.getRequiredPeerCount()));
            settings.put(name + "maxPeerCount", String.valueOf(collection.getMaximumPeerCount()));
            settings.put(name + "blockToLive", Long.toUnsignedString(collection.getBlockToLive()));
            settings.put(name + "memberOnlyRead", String.valueOf(collection.getMemberOnlyRead()));
            settings.put(name + "memberOnlyWrite", String.valueOf(collection.getMemberOnlyWrite()));
            if (collection.hasEndorsementPolicy()) {
                settings.put(name + "endorsementPolicy", Policies.text(collection.getEndorsementPolicy()));
            }
        }
        return settings;
    }

    @Override
    public String toString() {
        return setting + ": " + from + " -> " + to;
    }
}
