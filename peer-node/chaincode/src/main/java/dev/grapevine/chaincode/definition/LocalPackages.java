package dev.grapevine.chaincode.definition;

import dev.grapevine.ledger.state.WorldState;
import java.util.List;
import java.util.Optional;

/**
 * The packages from which a peer can run chaincodes.
 *
 * @param mspId the organisation of the peer, whose approvals name the packages
 * @param devMode whether a definition without an installed package runs under the id {@code NAME:VERSION}
 */
public record LocalPackages(String mspId, List<PackageId> installed, boolean devMode) {
    Optional<PackageId> of(StoredDefinition definition, WorldState state) {
        Optional<PackageId> approved = definition.packageAmong(installed, mspId, state);
        return approved.isEmpty() && devMode
                ? Optional.of(new PackageId(definition.name() + ":"
                        + definition.parameters().endorsement().getVersion()))
                : approved;
    }
}
