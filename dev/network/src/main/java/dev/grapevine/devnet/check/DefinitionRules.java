package dev.grapevine.devnet.check;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.ledger.reason.ClientText;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.MSPRole;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;
import org.hyperledger.fabric.protos.peer.CollectionConfig;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;

/**
 * Compares a contract's definition with the members of a channel.
 *
 * @param mspIds the MSP IDs of the whole network, because one definition may serve channels with different members
 * @param peers the MSP ID of each peer in the channel
 */
record DefinitionRules(
        ApproveChaincodeDefinitionForMyOrgArgs definition, String channel, List<String> mspIds, List<String> peers) {
    List<Finding> findings() throws InvalidProtocolBufferException {
        List<Finding> findings = new ArrayList<>(unknownMsps(
                "The endorsement policy", ApplicationPolicy.parseFrom(definition.getValidationParameter())));
        for (CollectionConfig each : definition.getCollections().getConfigList()) {
            StaticCollectionConfig collection = each.getStaticCollectionConfig();
            String name = "collection " + ClientText.name(collection.getNameBytes());
            findings.addAll(unknownMsps("The endorsement policy of " + name, collection.getEndorsementPolicy()));
            Set<String> members = named(collection.getMemberOrgsPolicy().getSignaturePolicy());
            long others = peers.stream().filter(members::contains).count() - 1;
            if (collection.getRequiredPeerCount() > Math.max(0, others)) {
                findings.add(
                        finding(
                                Finding.Kind.TOO_FEW_PEERS,
                                "The " + name + " has a requiredPeerCount of " + collection.getRequiredPeerCount()
                                        + ", but a member's peer has only " + Math.max(0, others)
                                        + " others to send the data to, so it cannot endorse a write. Lower the count, or add peers."));
            }
        }
        return findings;
    }

    private List<Finding> unknownMsps(String subject, ApplicationPolicy policy) throws InvalidProtocolBufferException {
        return named(policy.getSignaturePolicy()).stream()
                .filter(mspId -> !mspIds.contains(mspId))
                .map(mspId -> finding(
                        Finding.Kind.UNKNOWN_MSP,
                        subject + " names " + mspId + ", which does not exist. The MSP IDs are "
                                + String.join(", ", mspIds) + "."))
                .toList();
    }

    /** A policy's text can have only roles as principals. */
    private static Set<String> named(SignaturePolicyEnvelope policy) throws InvalidProtocolBufferException {
        Set<String> named = new TreeSet<>();
        for (MSPPrincipal principal : policy.getIdentitiesList()) {
            named.add(MSPRole.parseFrom(principal.getPrincipal()).getMspIdentifier());
        }
        return named;
    }

    private Finding finding(Finding.Kind kind, String cause) {
        return new Finding(kind, channel, definition.getName(), "", "", cause);
    }
}
