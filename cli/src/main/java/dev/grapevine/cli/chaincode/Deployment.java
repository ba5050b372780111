package dev.grapevine.cli.chaincode;

import dev.grapevine.chaincode.definition.ChaincodeParameters;
import dev.grapevine.cli.client.LifecycleClient;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.policy.Signatory;
import dev.grapevine.crypto.policy.SignaturePolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;

/** Approves a definition for one organisation and commits it, as far as that is still to be done and can be done. */
final class Deployment {
    private static final String AGREEMENT = "/Channel/Application/LifecycleEndorsement";

    private final LifecycleClient lifecycle;
    /** The committed definition. If there is none, it has the defaults and the sequence 0. */
    private final ApproveChaincodeDefinitionForMyOrgArgs committed;
    /** Describes the organisation's approval for the next sequence. */
    private final Optional<ApproveChaincodeDefinitionForMyOrgArgs> pending;

    private final ApproveChaincodeDefinitionForMyOrgArgs wanted;
    private final boolean inForce;

    /**
     * Applies the options to the committed definition. The result gets the next sequence if it differs. Before the first commit, a user who
     * gives no option of the definition keeps what the organisation has approved.
     */
    Deployment(LifecycleClient lifecycle, DefinitionOptions options) {
        this.lifecycle = lifecycle;
        String name = options.name();
        this.committed = lifecycle.committed(name).orElseGet(() -> defaults(name));
        this.pending = lifecycle.approval(name, committed.getSequence() + 1);
        boolean first = committed.getSequence() == 0;
        ApproveChaincodeDefinitionForMyOrgArgs definition =
                options.applyTo(first && options.isEmpty() ? pending.orElse(committed) : committed);
        this.inForce = !first && ChaincodeParameters.of(definition).equals(ChaincodeParameters.of(committed));
        this.wanted = definition.toBuilder()
                .setSequence(committed.getSequence() + (inForce ? 0 : 1))
                .clearSource()
                .build();
    }

    private static ApproveChaincodeDefinitionForMyOrgArgs defaults(String name) {
        ApproveChaincodeDefinitionForMyOrgArgs.Builder definition = ApproveChaincodeDefinitionForMyOrgArgs.newBuilder()
                .setName(name)
                .setVersion(DefinitionOptions.FIRST_VERSION);
        return ChaincodeParameters.of(definition.build()).fill(definition).build();
    }

    ApproveChaincodeDefinitionForMyOrgArgs committed() {
        return committed;
    }

    /** The definition to approve, without its package. */
    ApproveChaincodeDefinitionForMyOrgArgs wanted() {
        return wanted;
    }

    /** Returns how the wanted definition differs from the committed one, or before the first commit from the approved one. */
    List<Change> changes() {
        return (committed.getSequence() == 0 ? pending : Optional.of(committed))
                .map(before -> Change.between(before, wanted))
                .orElse(List.of());
    }

    /** Returns the ID of the package that the organisation has approved so far. A package that awaits another version does not count. */
    Optional<String> approvedPackage() {
        return pending.filter(next -> committed.getSequence() == 0
                        || (!inForce && next.getVersion().equals(wanted.getVersion())))
                .or(() -> committed.getSequence() == 0
                        ? Optional.empty()
                        : lifecycle.approval(wanted.getName(), committed.getSequence()))
                .map(Deployment::packageId)
                .filter(id -> !id.isEmpty());
    }

    private static String packageId(ApproveChaincodeDefinitionForMyOrgArgs approval) {
        return approval.getSource().getLocalPackage().getPackageId();
    }

    /** Returns what the user may not expect of approving the wanted definition with a package. */
    List<String> warnings(String packageId) {
        List<String> warnings = new ArrayList<>(unknownOrganisations());
        if (isPackageUnknown(packageId)) {
            warnings.add(
                    "this peer does not have the package that your organisation has approved, so its TLS settings and indexes are not kept");
        }
        String approval = "your organisation's approval of sequence " + (committed.getSequence() + 1);
        pending.filter(next -> committed.getSequence() > 0).ifPresent(next -> {
            if (!inForce) {
                Change.between(next, wanted)
                        .forEach(change -> warnings.add("this replaces " + approval + "; " + change));
            } else if (!packageId(next).equals(packageId)) {
                warnings.add(approval + " is not committed yet and keeps its package " + packageId(next));
            }
        });
        return warnings;
    }

    /** A peer may lack the approved package, or the private data that names it. */
    private boolean isPackageUnknown(String wantedPackage) {
        Optional<String> approved = approvedPackage();
        if (approved.isPresent()) {
            return !approved.get().equals(wantedPackage)
                    && !lifecycle.installed().contains(approved.get());
        }
        return committed.getSequence() > 0
                && lifecycle.approval(wanted.getName(), committed.getSequence()).isEmpty()
                && lifecycle
                        .approvalsInForce(wanted.getName())
                        .getOrDefault(lifecycle.connection().mspId(), false);
    }

    /** Only warns, since Fabric allows a policy to name an organisation that will join later. */
    private List<String> unknownOrganisations() {
        Set<String> named = Policies.mspIds(wanted);
        if (inForce || named.isEmpty()) {
            return List.of();
        }
        List<String> members = config().application().organisations().values().stream()
                .map(organisation -> organisation.msp().id().name())
                .toList();
        return named.stream()
                .filter(mspId -> !members.contains(mspId))
                .map(mspId -> mspId + " is not an MSP ID of channel " + lifecycle.channel() + ", which has "
                        + String.join(", ", members))
                .toList();
    }

    /** Approves the definition with a package; false if the organisation has done so before. */
    boolean approve(String packageId) {
        boolean done = approvals().getOrDefault(lifecycle.connection().mspId(), false)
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
        return config().policy(AGREEMENT).evaluate(peers).isEmpty();
    }

    private ChannelConfig config() {
        return new PeerClient(lifecycle.connection()).config(lifecycle.channel());
    }
}
