package dev.grapevine.cli.chaincode;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.chaincode.deploy.PolicyText;
import dev.grapevine.proto.Hex;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.MSPRole;
import org.hyperledger.fabric.protos.common.SignaturePolicy;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;
import org.hyperledger.fabric.protos.peer.CollectionConfig;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;

/** Shows the policies of a chaincode definition, in the notation that {@link PolicyText} reads. */
final class Policies {
    private Policies() {}

    /** Shows a definition's validation parameter, which is an endorsement policy unless a custom plugin reads it. */
    static String text(ByteString validationParameter) {
        return parse(validationParameter).map(Policies::text).orElseGet(() -> Hex.of(validationParameter));
    }

    static String text(ApplicationPolicy policy) {
        return policy.hasSignaturePolicy()
                ? text(policy.getSignaturePolicy())
                : policy.getChannelConfigPolicyReference();
    }

    static String text(SignaturePolicyEnvelope policy) {
        return text(policy.getRule(), policy);
    }

    private static String text(SignaturePolicy rule, SignaturePolicyEnvelope policy) {
        if (!rule.hasNOutOf()) {
            return Optional.of(rule.getSignedBy())
                    .filter(index -> index >= 0 && index < policy.getIdentitiesCount())
                    .flatMap(index -> role(policy.getIdentities(index)))
                    .map(role -> "'" + role.getMspIdentifier() + "."
                            + role.getRole().name().toLowerCase(Locale.ROOT) + "'")
                    .orElse("<principal " + rule.getSignedBy() + ">");
        }
        int needed = rule.getNOutOf().getN();
        String gate =
                needed == 1 ? "OR(" : needed == rule.getNOutOf().getRulesCount() ? "AND(" : "OutOf(" + needed + ", ";
        return rule.getNOutOf().getRulesList().stream()
                .map(part -> text(part, policy))
                .collect(Collectors.joining(", ", gate, ")"));
    }

    /** Returns the MSP IDs in a definition's endorsement policy and in the policies of its collections. */
    static Set<String> mspIds(ApproveChaincodeDefinitionForMyOrgArgs definition) {
        Stream<SignaturePolicyEnvelope> ofCollections = definition.getCollections().getConfigList().stream()
                .map(CollectionConfig::getStaticCollectionConfig)
                .flatMap(collection -> Stream.of(
                        collection.getMemberOrgsPolicy().getSignaturePolicy(),
                        collection.getEndorsementPolicy().getSignaturePolicy()));
        return Stream.concat(
                        parse(definition.getValidationParameter()).map(ApplicationPolicy::getSignaturePolicy).stream(),
                        ofCollections)
                .flatMap(policy -> policy.getIdentitiesList().stream())
                .flatMap(principal -> role(principal).stream())
                .map(MSPRole::getMspIdentifier)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Optional<ApplicationPolicy> parse(ByteString validationParameter) {
        try {
            return Optional.of(ApplicationPolicy.parseFrom(validationParameter));
        } catch (InvalidProtocolBufferException ofAnotherPlugin) {
            return Optional.empty();
        }
    }

    private static Optional<MSPRole> role(MSPPrincipal principal) {
        try {
            return principal.getPrincipalClassification() == MSPPrincipal.Classification.ROLE
                    ? Optional.of(MSPRole.parseFrom(principal.getPrincipal()))
                    : Optional.empty();
        } catch (InvalidProtocolBufferException malformed) {
            return Optional.empty();
        }
    }
}
