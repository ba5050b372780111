package dev.grapevine.cli.chaincode;

import dev.grapevine.chaincode.definition.ChaincodeParameters;
import dev.grapevine.cli.client.LifecycleClient;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.crypto.policy.Signatory;
import dev.grapevine.crypto.policy.SignaturePolicy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryChaincodeDefinitionsResult.ChaincodeDefinition;

/** Approves a definition for one organisation and commits it, as far as that is still to be done and can be done. */
final class Deployment {
    private static final String AGREEMENT = "/Channel/Application/LifecycleEndorsement";

    private final LifecycleClient lifecycle;
    private final String own;
    private final ApproveChaincodeDefinitionForMyOrgArgs wanted;
    private final boolean inForce;

    /** @param definition without a sequence: it gets that of the committed definition if the two are equal, and else the next */
    Deployment(LifecycleClient lifecycle, ApproveChaincodeDefinitionForMyOrgArgs.Builder definition) {
        this.lifecycle = lifecycle;
        this.own = lifecycle.connection().mspId();
        Optional<ChaincodeDefinition> committed = lifecycle.definition(definition.getName());
        long sequence = committed.map(ChaincodeDefinition::getSequence).orElse(0L);
        ChaincodeDefinition same = ChaincodeParameters.of(definition.build())
                .fill(ChaincodeDefinition.newBuilder()
                        .setName(definition.getName())
                        .setSequence(sequence))
                .build();
        this.inForce = committed
                .filter(found -> same.equals(
                        found.toBuilder().setCollections(found.getCollections()).build()))
                .isPresent();
        this.wanted = definition.setSequence(inForce ? sequence : sequence + 1).build();
    }

    long sequence() {
        return wanted.getSequence();
    }

    /** Approves the definition with its package; false if the organisation has done so before. */
    boolean approve() {
        boolean done = approvals().getOrDefault(own, false)
                && lifecycle
                        .approvedSource(wanted.getName(), sequence())
                        .filter(wanted.getSource()::equals)
                        .isPresent();
        return !done && lifecycle.approve(wanted);
    }

    private Map<String, Boolean> approvals() {
        return inForce ? lifecycle.approvalsInForce(wanted.getName()) : lifecycle.approvals(wanted);
    }

    boolean isInForce() {
        return inForce;
    }

    /**
     * Commits the definition if enough organisations have approved it.
     *
     * @return the organisations whose approval is missing if too few have approved; empty if the definition has been committed
     */
    List<String> commit() {
        Map<String, Boolean> approvals = approvals();
        List<String> agreed = approvals.entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .toList();
        List<String> missing = approvals.keySet().stream()
                .filter(organisation -> !agreed.contains(organisation))
                .toList();
        if (!missing.isEmpty() && !suffice(agreed)) {
            return missing;
        }
        // A peer endorses only what its organisation has approved. If all have, the gateway may choose among them.
        lifecycle.commit(wanted, missing.isEmpty() ? List.of() : agreed);
        return List.of();
    }

    /** Whether one peer of each of these organisations satisfies the channel's policy for definitions. */
    private boolean suffice(List<String> organisations) {
        List<Signatory> peers = organisations.stream()
                .<Signatory>map(mspId -> principal -> principal.equals(SignaturePolicy.role(mspId, MSPRoleType.PEER))
                        || principal.equals(SignaturePolicy.role(mspId, MSPRoleType.MEMBER)))
                .toList();
        return new PeerClient(lifecycle.connection())
                .config(lifecycle.channel())
                .policy(AGREEMENT)
                .evaluate(peers)
                .isEmpty();
    }
}
