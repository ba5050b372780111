package dev.grapevine.chaincode.definition;

import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.ledger.definition.DefinitionKeys;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.peer.CollectionConfig;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.CollectionPolicyConfig;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;

/**
 * The collections of a chaincode: the collections of its definition, then the implicit collection of each organisation of the channel.
 *
 * @param all in this order
 */
public record ChaincodeCollections(List<StaticCollectionConfig> all) {
    /**
     * The peers that get private data of this peer's own organisation at an endorsement.
     *
     * @param mspId of the organisation
     * @param required so many peers must have the data, or there is no endorsement
     * @param maximum so many peers get the data
     */
    public record OwnCollection(String mspId, int required, int maximum) {}

    public static ChaincodeCollections of(CollectionConfigPackage defined, ChannelConfig channel, OwnCollection own) {
        return new ChaincodeCollections(Stream.concat(
                        defined.getConfigList().stream()
                                .filter(CollectionConfig::hasStaticCollectionConfig)
                                .map(CollectionConfig::getStaticCollectionConfig),
                        channel.application().mspIds().values().stream().map(mspId -> implicit(mspId.name(), own)))
                .toList());
    }

    private static StaticCollectionConfig implicit(String mspId, OwnCollection own) {
        StaticCollectionConfig.Builder collection = StaticCollectionConfig.newBuilder()
                .setName(DefinitionKeys.IMPLICIT + mspId)
                .setMemberOrgsPolicy(CollectionPolicyConfig.newBuilder()
                        .setSignaturePolicy(
                                SignaturePolicy.outOf(1, List.of(SignaturePolicy.role(mspId, MSPRoleType.MEMBER)))));
        return mspId.equals(own.mspId())
                ? collection
                        .setRequiredPeerCount(own.required())
                        .setMaximumPeerCount(own.maximum())
                        .build()
                : collection.build();
    }

    public Optional<StaticCollectionConfig> find(String name) {
        return all.stream()
                .filter(collection -> collection.getName().equals(name))
                .findFirst();
    }
}
