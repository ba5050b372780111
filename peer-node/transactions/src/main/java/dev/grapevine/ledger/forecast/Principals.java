package dev.grapevine.ledger.forecast;

import dev.grapevine.crypto.policy.Demand;
import dev.grapevine.crypto.policy.Policy;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.MSPPrincipal;

/** Lists the principals of a policy. */
final class Principals {
    private Principals() {}

    /** Returns those that name a certificate, an OU or a combination. */
    static Set<MSPPrincipal> beyondRoles(Policy policy) {
        return of(policy.demand())
                .filter(principal -> principal.getPrincipalClassification() != MSPPrincipal.Classification.ROLE)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static Stream<MSPPrincipal> of(Demand demand) {
        return switch (demand) {
            case Demand.SignedBy one -> Stream.of(one.principal());
            case Demand.OutOf gate -> gate.parts().stream().flatMap(Principals::of);
            case Demand.Missing _, Demand.TooDeep _ -> Stream.empty();
        };
    }
}
