package dev.grapevine.chaincode.deploy;

import dev.grapevine.chaincode.definition.ChaincodeParameters;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;

/** Approves a definition for one organisation and commits it, as far as that is still to be done and can be done. */
public final class Deployment {
    public static final String FIRST_VERSION = "1.0";

    private final LifecycleFunctions lifecycle;
    /** The committed definition. If there is none, it has the defaults and the sequence 0. */
    private final ApproveChaincodeDefinitionForMyOrgArgs committed;
    /** Describes the organisation's approval for the next sequence. */
    private final Optional<ApproveChaincodeDefinitionForMyOrgArgs> pending;

    private final ApproveChaincodeDefinitionForMyOrgArgs wanted;
    private final boolean inForce;

    /**
     * Applies a change to the committed definition. The result gets the next sequence if it differs. Before the first commit, a caller
     * without a change keeps what the organisation has approved.
     */
    public Deployment(
            LifecycleFunctions lifecycle,
            String name,
            Optional<UnaryOperator<ApproveChaincodeDefinitionForMyOrgArgs>> change) {
        this.lifecycle = lifecycle;
        this.committed = lifecycle.committed(name).orElseGet(() -> defaults(name));
        this.pending = lifecycle.approval(name, committed.getSequence() + 1);
        boolean first = committed.getSequence() == 0;
        ApproveChaincodeDefinitionForMyOrgArgs definition = change.isPresent()
                ? change.get().apply(committed)
                : pending.filter(next -> first).orElse(committed);
        this.inForce = !first && ChaincodeParameters.of(definition).equals(ChaincodeParameters.of(committed));
        this.wanted = definition.toBuilder()
                .setSequence(committed.getSequence() + (inForce ? 0 : 1))
                .clearSource()
                .build();
    }

    private static ApproveChaincodeDefinitionForMyOrgArgs defaults(String name) {
        ApproveChaincodeDefinitionForMyOrgArgs.Builder definition = ApproveChaincodeDefinitionForMyOrgArgs.newBuilder()
                .setName(name)
                .setVersion(FIRST_VERSION);
        return ChaincodeParameters.of(definition.build()).fill(definition).build();
    }

    public ApproveChaincodeDefinitionForMyOrgArgs committed() {
        return committed;
    }

    public Optional<ApproveChaincodeDefinitionForMyOrgArgs> pending() {
        return pending;
    }

    /** The definition to approve, without its package. */
    public ApproveChaincodeDefinitionForMyOrgArgs wanted() {
        return wanted;
    }

    /** Returns the ID of the package that the organisation has approved so far. A package that awaits another version does not count. */
    public Optional<String> approvedPackage() {
        return pending.filter(next -> committed.getSequence() == 0
                        || (!inForce && next.getVersion().equals(wanted.getVersion())))
                .or(this::lastApproval)
                .map(Deployment::packageId)
                .filter(id -> !id.isEmpty());
    }

    /**
     * Returns the organisation's approval of the committed sequence, or its newest earlier one if the others have committed without it. An
     * earlier approval must not stand in for one whose private data the peer merely lacks.
     */
    public Optional<ApproveChaincodeDefinitionForMyOrgArgs> lastApproval() {
        for (long sequence = committed.getSequence(); sequence > 0; sequence--) {
            Optional<ApproveChaincodeDefinitionForMyOrgArgs> approval = lifecycle.approval(wanted.getName(), sequence);
            if (approval.isPresent() || (sequence == committed.getSequence() && hasApprovedCommitted())) {
                return approval;
            }
        }
        return Optional.empty();
    }

    /** Whether the organisation has approved the committed definition, by the hashes that every peer has. */
    public boolean hasApprovedCommitted() {
        return committed.getSequence() > 0
                && lifecycle.approvalsInForce(wanted.getName()).getOrDefault(lifecycle.mspId(), false);
    }

    public static String packageId(ApproveChaincodeDefinitionForMyOrgArgs approval) {
        return approval.getSource().getLocalPackage().getPackageId();
    }

    /** Approves the definition with a package; false if the organisation has done so before. */
    public boolean approve(String packageId) {
        boolean done = approvals().getOrDefault(lifecycle.mspId(), false)
                && lifecycle
                        .approval(wanted.getName(), wanted.getSequence())
                        .filter(approval -> packageId(approval).equals(packageId))
                        .isPresent();
        ApproveChaincodeDefinitionForMyOrgArgs.Builder approval = wanted.toBuilder();
        approval.getSourceBuilder().getLocalPackageBuilder().setPackageId(packageId);
        return !done && lifecycle.approve(approval.build());
    }

    private Map<String, Boolean> approvals() {
        return inForce ? lifecycle.approvalsInForce(wanted.getName()) : lifecycle.approvals(wanted);
    }

    public boolean isInForce() {
        return inForce;
    }

    /**
     * Commits the definition if enough organisations have approved it.
     *
     * @param suffice whether these organisations are enough. It is not asked if all have approved
     * @return the organisations whose approval is missing if too few have approved; empty if the definition has been committed
     */
    public List<String> commit(Predicate<List<String>> suffice) {
        Map<String, Boolean> approvals = approvals();
        List<String> agreed = approvals.entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .toList();
        List<String> missing = approvals.keySet().stream()
                .filter(organisation -> !agreed.contains(organisation))
                .toList();
        if (!missing.isEmpty() && !suffice.test(agreed)) {
            return missing;
        }
        // A peer endorses only what its organisation has approved. If all have, the gateway may choose among them.
        lifecycle.commit(wanted, missing.isEmpty() ? List.of() : agreed);
        return List.of();
    }
}
