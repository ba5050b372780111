package dev.grapevine.ledger.forecast;

import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.ModPolicy;
import dev.grapevine.crypto.policy.Demand;
import dev.grapevine.crypto.policy.SignatureSet;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.ledger.endorsement.DemandText;
import dev.grapevine.proto.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The signatures that an update has, and those that it lacks.
 *
 * @param missing the signatures that each unsatisfied mod_policy still needs, by the policy's path
 */
public record Signatures(List<Present> present, Map<String, String> missing) {
    /**
     * One signature.
     *
     * @param fault why it does not count
     */
    public record Present(KnownMember signer, Optional<String> fault) {}

    static Signatures of(ChannelConfig config, List<SignedData> signatures, List<ModPolicy> needed) {
        List<Present> present = new ArrayList<>();
        for (SignedData signed : signatures) {
            KnownMember.of(signed.identity(), KnownMember.Source.SIGNER)
                    .ifPresent(signer -> present.add(new Present(signer, fault(config, signer, signed))));
        }
        List<KnownMember> signers = present.stream()
                .filter(each -> each.fault().isEmpty())
                .map(Present::signer)
                .distinct()
                .toList();
        SignatureSet verified = SignatureSet.ofAll(signatures, config.msps()::deserializeAny);
        Map<String, String> missing = new TreeMap<>();
        for (ModPolicy each : needed) {
            if (verified.evaluate(each.policy()).isPresent()) {
                Demand whole = each.policy().demand();
                missing.put(
                        each.path(), DemandText.of(rest(config, whole, signers).orElse(whole)));
            }
        }
        return new Signatures(present, missing);
    }

    private static Optional<String> fault(ChannelConfig config, KnownMember signer, SignedData signed) {
        return signer.fault(config)
                .map(Rejection::detail)
                .or(() -> config.signatures(List.of(signed)).isEmpty()
                        ? Optional.of("the signature does not match the update")
                        : Optional.empty());
    }

    /** Returns the part of a demand that the signers leave open. Within one gate, each of them counts once. */
    private static Optional<Demand> rest(ChannelConfig config, Demand demand, List<KnownMember> signers) {
        if (!(demand instanceof Demand.OutOf gate)) {
            return rest(config, new Demand.OutOf(1, List.of(demand)), signers);
        }
        List<KnownMember> unused = new ArrayList<>(signers);
        List<Demand> open = new ArrayList<>();
        for (Demand part : gate.parts()) {
            if (part instanceof Demand.SignedBy one) {
                unused.stream()
                        .filter(signer -> signer.satisfies(config, one.principal()))
                        .findFirst()
                        .ifPresentOrElse(unused::remove, () -> open.add(part));
            } else if (part instanceof Demand.OutOf) {
                rest(config, part, signers).ifPresent(open::add);
            } else {
                open.add(part);
            }
        }
        int needed = gate.needed() - (gate.parts().size() - open.size());
        return needed > 0 ? Optional.of(new Demand.OutOf(needed, open)) : Optional.empty();
    }
}
