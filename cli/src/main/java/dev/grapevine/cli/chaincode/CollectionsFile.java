package dev.grapevine.cli.chaincode;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.grapevine.cli.CommandFailure;
import dev.grapevine.cli.Input;
import java.io.IOException;
import java.nio.file.Path;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.CollectionPolicyConfig;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;

/** Reads the collections of a chaincode from the JSON file that {@code peer lifecycle chaincode} takes, with the same defaults. */
final class CollectionsFile {
    private CollectionsFile() {}

    static CollectionConfigPackage read(Path file) {
        JsonNode all;
        try {
            all = new ObjectMapper().readTree(Input.read(file).newInput());
        } catch (IOException e) {
            throw new CommandFailure(file + " is not JSON", e);
        }
        if (!all.isArray()) {
            throw new CommandFailure(file + " must hold an array of collections, each with name and policy");
        }
        CollectionConfigPackage.Builder collections = CollectionConfigPackage.newBuilder();
        for (JsonNode collection : all) {
            if (!collection.path("name").isTextual()
                    || !collection.path("policy").isTextual()) {
                throw new CommandFailure("a collection in " + file + " lacks its name or its policy: " + collection);
            }
            collections.addConfigBuilder().setStaticCollectionConfig(collection(collection));
        }
        return collections.build();
    }

    private static StaticCollectionConfig.Builder collection(JsonNode json) {
        StaticCollectionConfig.Builder collection = StaticCollectionConfig.newBuilder()
                .setName(json.path("name").asText())
                .setMemberOrgsPolicy(CollectionPolicyConfig.newBuilder()
                        .setSignaturePolicy(
                                PolicyText.signatures(json.path("policy").asText())))
                .setRequiredPeerCount(json.path("requiredPeerCount").asInt(0))
                .setMaximumPeerCount(json.path("maxPeerCount").asInt(1))
                .setBlockToLive(json.path("blockToLive").asLong(0))
                .setMemberOnlyRead(json.path("memberOnlyRead").asBoolean())
                .setMemberOnlyWrite(json.path("memberOnlyWrite").asBoolean());
        String signatures =
                json.path("endorsementPolicy").path("signaturePolicy").asText();
        String ofChannel =
                json.path("endorsementPolicy").path("channelConfigPolicy").asText();
        if (!signatures.isEmpty() && !ofChannel.isEmpty()) {
            throw new CommandFailure("collection " + collection.getName()
                    + " has both a signaturePolicy and a channelConfigPolicy; keep one");
        }
        if (!signatures.isEmpty()) {
            collection.getEndorsementPolicyBuilder().setSignaturePolicy(PolicyText.signatures(signatures));
        } else if (!ofChannel.isEmpty()) {
            collection.getEndorsementPolicyBuilder().setChannelConfigPolicyReference(ofChannel);
        }
        return collection;
    }
}
