package dev.grapevine.cli.chaincode;

import dev.grapevine.chaincode.deploy.Deployment;
import dev.grapevine.cli.client.LifecycleClient;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.policy.Signatory;
import dev.grapevine.crypto.policy.SignaturePolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;

/** Compares a deployment with the earlier approvals and with the channel's configuration. */
record DeploymentReview(LifecycleClient lifecycle, Deployment deployment) {
    private static final String AGREEMENT = "/Channel/Application/LifecycleEndorsement";

    /** Returns how the wanted definition differs from the committed one. If it is that one, or the first, it is compared with the organisation's approval. */
    List<Change> changes() {
        var approved = deployment.isInForce() ? deployment.lastApproval() : deployment.pending();
        boolean isUpdate = deployment.committed().getSequence() > 0 && !deployment.isInForce();
        return (isUpdate ? Optional.of(deployment.committed()) : approved)
                .map(before -> Change.between(before, deployment.wanted()))
                .orElse(List.of());
    }

    /** Returns what the user may not expect of approving the wanted definition with a package. */
    List<String> warnings(String packageId) {
        List<String> warnings = new ArrayList<>(unknownOrganisations());
        warnings.addAll(takenOver());
        if (isPackageUnknown(packageId)) {
            warnings.add(
                    "this peer does not have the package that your organisation has approved, so its TLS settings and indexes are not kept");
        }
        String approval = "your organisation's approval of sequence "
                + (deployment.committed().getSequence() + 1);
        deployment
                .pending()
                .filter(next -> deployment.committed().getSequence() > 0)
                .ifPresent(next -> {
                    if (!deployment.isInForce()) {
                        Change.between(next, deployment.wanted())
                                .forEach(change -> warnings.add("this replaces " + approval + "; " + change));
                    } else if (!Deployment.packageId(next).equals(packageId)) {
                        warnings.add(
                                approval + " is not committed yet and keeps its package " + Deployment.packageId(next));
                    }
                });
        return warnings;
    }

    /** An update builds on the committed definition, so it also approves the settings that other organisations have changed. */
    private List<String> takenOver() {
        if (deployment.isInForce() || deployment.hasApprovedCommitted()) {
            return List.of();
        }
        List<String> own = changes().stream().map(Change::setting).toList();
        return deployment.lastApproval().stream()
                .flatMap(last -> Change.between(last, deployment.committed()).stream())
                .filter(change -> !own.contains(change.setting()))
                .map(change -> "your organisation has not approved sequence "
                        + deployment.committed().getSequence() + ", from which this update takes over " + change)
                .toList();
    }

    /** A peer may lack the approved package, or the private data that names it. */
    private boolean isPackageUnknown(String wantedPackage) {
        Optional<String> approved = deployment.approvedPackage();
        if (approved.isPresent()) {
            return !approved.get().equals(wantedPackage)
                    && !lifecycle.installed().contains(approved.get());
        }
        return deployment.hasApprovedCommitted() && deployment.lastApproval().isEmpty();
    }

    /** Only warns, since Fabric allows a policy to name an organisation that will join later. */
    private List<String> unknownOrganisations() {
        Set<String> named = Policies.mspIds(deployment.wanted());
        if (deployment.isInForce() || named.isEmpty()) {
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

    /** Whether one peer of each of these organisations satisfies the channel's policy for definitions. */
    boolean suffice(List<String> organisations) {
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
