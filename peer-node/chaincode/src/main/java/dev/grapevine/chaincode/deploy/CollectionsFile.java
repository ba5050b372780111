package dev.grapevine.chaincode.deploy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.base.json.GoJson;
import dev.grapevine.base.json.JsonException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.CollectionPolicyConfig;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;

/**
 * Reads the collections of a chaincode from the JSON file that {@code peer lifecycle chaincode} takes, with the same result. Unlike Fabric, it refuses an
 * unknown key, because a misspelt one switches a protection off.
 */
public record CollectionsFile(Path file) {
    private static final List<String> KEYS = List.of(
            "name",
            "policy",
            "requiredPeerCount",
            "maxPeerCount",
            "blockToLive",
            "memberOnlyRead",
            "memberOnlyWrite",
            "endorsementPolicy");
    private static final List<String> POLICY_KEYS = List.of("signaturePolicy", "channelConfigPolicy");

    /**
     * Reads the collections.
     *
     * @throws IllegalArgumentException if the file cannot be read or has a mistake
     */
    public CollectionConfigPackage read() {
        CollectionConfigPackage.Builder collections = CollectionConfigPackage.newBuilder();
        try {
            for (GoJson json : GoJson.parse(file.toString(), ByteString.copyFrom(Files.readAllBytes(file)))
                    .elements()) {
                collections.addConfigBuilder().setStaticCollectionConfig(collection(json));
            }
        } catch (JsonException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read " + file + ": " + Printable.reason(e, file), e);
        }
        return collections.build();
    }

    private StaticCollectionConfig.Builder collection(GoJson json) throws JsonException {
        requireKnownKeys(json, KEYS);
        StaticCollectionConfig.Builder collection = StaticCollectionConfig.newBuilder()
                .setName(required(json.field("name")))
                .setMemberOrgsPolicy(
                        CollectionPolicyConfig.newBuilder().setSignaturePolicy(policy(json.field("policy"))))
                .setRequiredPeerCount(json.field("requiredPeerCount").int32(0))
                .setMaximumPeerCount(json.field("maxPeerCount").int32(1))
                .setBlockToLive(json.field("blockToLive").uint64())
                .setMemberOnlyRead(json.field("memberOnlyRead").bool())
                .setMemberOnlyWrite(json.field("memberOnlyWrite").bool());
        GoJson endorsement = json.field("endorsementPolicy");
        requireKnownKeys(endorsement, POLICY_KEYS);
        GoJson signatures = endorsement.field("signaturePolicy");
        String reference = endorsement.field("channelConfigPolicy").string();
        if (!signatures.string().isEmpty() && !reference.isEmpty()) {
            throw endorsement.error("has both a signaturePolicy and a channelConfigPolicy; keep one");
        } else if (!signatures.string().isEmpty()) {
            collection.getEndorsementPolicyBuilder().setSignaturePolicy(policy(signatures));
        } else if (!reference.isEmpty()) {
            collection.getEndorsementPolicyBuilder().setChannelConfigPolicyReference(reference);
        }
        return collection;
    }

    private static void requireKnownKeys(GoJson object, List<String> known) throws JsonException {
        List<String> unknown = List.copyOf(object.otherKeys(known));
        if (!unknown.isEmpty()) {
            throw object.field(unknown.get(0)).error("is not a known key; the keys are " + String.join(", ", known));
        }
    }

    private static String required(GoJson field) throws JsonException {
        if (field.string().isEmpty()) {
            throw field.error("is missing or empty");
        }
        return field.string();
    }

    private static SignaturePolicyEnvelope policy(GoJson field) throws JsonException {
        try {
            return PolicyText.signatures(required(field));
        } catch (IllegalArgumentException e) {
            throw field.error("is invalid: " + e.getMessage());
        }
    }
}
