package dev.grapevine.chaincode.lifecycle;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.definition.StoredDefinition;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Verdict;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.SignaturePolicy;
import org.hyperledger.fabric.protos.peer.CollectionConfig;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;

/** Checks a definition that somebody wants to approve or commit, with Fabric's texts. */
final class DefinitionInput {
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9]++(?:[-_][a-zA-Z0-9]++)*+");
    private static final Pattern VERSION = Pattern.compile("[A-Za-z0-9_.+-]+");
    private static final Pattern COLLECTION = Pattern.compile("[A-Za-z0-9-][A-Za-z0-9_-]*");
    private static final Set<String> SYSTEM = Set.of("cscc", "escc", "lscc", "qscc", "vscc");

    private final LifecycleCall call;

    private DefinitionInput(LifecycleCall call) {
        this.call = call;
    }

    /** @throws EndorsementException at the first fault */
    static void check(ApproveChaincodeDefinitionForMyOrgArgs definition, LifecycleCall call) {
        new DefinitionInput(call).check(definition);
    }

    private void check(ApproveChaincodeDefinitionForMyOrgArgs definition) {
        String name = definition.getName();
        require(
                NAME.matcher(name).matches(),
                "invalid chaincode name '" + name + "'. Names can only consist of alphanumerics, '_', and '-' and can"
                        + " only begin with alphanumerics");
        require(!SYSTEM.contains(name), "chaincode name '" + name + "' is the name of a system chaincode");
        require(
                VERSION.matcher(definition.getVersion()).matches(),
                "invalid chaincode version '" + definition.getVersion()
                        + "'. Versions can only consist of alphanumerics, '_', '-', '+', and '.'");
        Map<String, StaticCollectionConfig> proposed = new LinkedHashMap<>();
        for (StaticCollectionConfig collection : collections(definition.getCollections())) {
            check(collection, proposed.containsKey(collection.getName()));
            proposed.put(collection.getName(), collection);
        }
        Optional<StoredDefinition> committed = call.committed(name);
        if (committed.isPresent()) {
            compare(collections(committed.get().parameters().collections()), proposed);
        } else {
            call.state().read(DefinitionKeys.LEGACY, ByteString.copyFromUtf8(name));
        }
    }

    private static void require(boolean good, String fault) {
        if (!good) {
            throw fault(fault);
        }
    }

    private static EndorsementException fault(String text) {
        return new EndorsementException("error validating chaincode definition: " + text);
    }

    private static Iterable<StaticCollectionConfig> collections(CollectionConfigPackage all) {
        return all.getConfigList().stream()
                .map(CollectionConfig::getStaticCollectionConfig)
                .toList();
    }

    private void check(StaticCollectionConfig collection, boolean repeated) {
        String name = collection.getName();
        String place = "collection-name: " + name + " -- ";
        require(
                COLLECTION.matcher(name).matches(),
                "invalid collection name '" + name + "'. Names can only consist of alphanumerics, '_', and '-' and"
                        + " cannot begin with '_'");
        require(!repeated, place + "found duplicate in collection configuration");
        int required = collection.getRequiredPeerCount();
        int maximum = collection.getMaximumPeerCount();
        require(
                maximum >= required,
                place + "maximum peer count (" + maximum + ") cannot be less than the required peer count (" + required
                        + ")");
        require(required >= 0, place + "requiredPeerCount (" + required + ") cannot be less than zero");
        require(collection.hasMemberOrgsPolicy(), "collection member policy is not set for collection '" + name + "'");
        require(
                collection.getMemberOrgsPolicy().hasSignaturePolicy(),
                "collection member org policy is empty for collection '" + name + "'");
        var policy = collection.getMemberOrgsPolicy().getSignaturePolicy();
        Verdict<?> compiled = dev.grapevine.crypto.policy.SignaturePolicy.compileUnbounded(policy);
        if (!compiled.isAccepted()) {
            throw fault("invalid member org policy for collection '" + name + "': "
                    + compiled.rejection().detail());
        }
        require(
                isAnyOf(policy.getRule()),
                place + "error in member org policy: signature policy is not an OR concatenation, NOutOf "
                        + policy.getRule().getNOutOf().getN());
        for (MSPPrincipal principal : policy.getIdentitiesList()) {
            String mspId = dev.grapevine.crypto.policy.SignaturePolicy.organisation(principal)
                    .map(MspId::name)
                    .orElse("");
            require(call.hasMsp(mspId), place + "collection member '" + mspId + "' is not part of the channel");
        }
    }

    private static boolean isAnyOf(SignaturePolicy rule) {
        return !rule.hasNOutOf()
                || (rule.getNOutOf().getN() == 1
                        && rule.getNOutOf().getRulesList().stream().allMatch(DefinitionInput::isAnyOf));
    }

    private static void compare(
            Iterable<StaticCollectionConfig> committed, Map<String, StaticCollectionConfig> proposed) {
        for (StaticCollectionConfig earlier : committed) {
            require(
                    !proposed.isEmpty(),
                    "the proposed collection config does not contain previously defined collections");
            String name = earlier.getName();
            StaticCollectionConfig next = proposed.get(name);
            if (next == null) {
                throw fault("existing collection [" + name + "] missing in the proposed collection configuration");
            }
            require(
                    next.getBlockToLive() == earlier.getBlockToLive(),
                    "the BlockToLive in an existing collection [" + name + "] modified. Existing value ["
                            + Long.toUnsignedString(earlier.getBlockToLive()) + "]");
        }
    }
}
