package dev.grapevine.ledger.endorsement;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.msp.MspIdentity;
import dev.grapevine.crypto.policy.DeepStack;
import dev.grapevine.crypto.policy.Demand;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.ledger.reason.ClientText;
import dev.grapevine.ledger.reason.Reason;
import dev.grapevine.ledger.state.KeyOrder;
import dev.grapevine.proto.Rejection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;
import org.jspecify.annotations.Nullable;

/** Explains why a transaction's endorsements do not suffice. A client chooses its policies and endorsements, so the work is bounded. */
public record PolicyReasons(EndorsementPolicies policies, Signatures signatures) {
    private static final int MAX_POLICY_BYTES = 16 << 10;
    private static final int MAX_ENDORSEMENTS = 10;

    /**
     * Describes a policy that the endorsements do not satisfy.
     *
     * @param endorsers the signers whose endorsements are good
     */
    public Reason of(UnmetPolicy unmet, List<SignedData> endorsements, List<Signer> endorsers) {
        if (unmet instanceof UnmetPolicy.Changed changed) {
            return new Reason(
                    unmet.code(),
                    "Transaction " + changed.by() + " has set the endorsement policy of "
                            + ClientText.keyIn(
                                    changed.key().space(), changed.key().key())
                            + " earlier in the same block. No later transaction of that block may write the key,"
                            + " whoever endorses it, and even if that transaction is invalid itself.",
                    changed.by(),
                    null);
        }
        return new Reason(unmet.code(), text(unmet, endorsements, endorsers));
    }

    private String text(UnmetPolicy unmet, List<SignedData> endorsements, List<Signer> endorsers) {
        if (unmet instanceof UnmetPolicy.NoChaincode missing) {
            return "The channel had no usable definition of chaincode " + ClientText.name(missing.chaincode())
                    + " before this block.";
        }
        if (unmet instanceof UnmetPolicy.NoCollection missing) {
            return "The transaction writes to " + ClientText.space(missing.collection())
                    + ", which was not defined before this block.";
        }
        UnmetPolicy.Unsatisfied failed = (UnmetPolicy.Unsatisfied) unmet;
        ByteString key = failed.key();
        String subject = key == null
                ? "The endorsement policy of " + ClientText.space(failed.space())
                : "The state-based endorsement policy of " + ClientText.keyIn(failed.space(), key);
        ByteString policy = failed.policy();
        return policy.size() > MAX_POLICY_BYTES
                ? subject + " is not satisfied. It has " + policy.size() + " bytes, and is too large to show."
                : subject + DeepStack.call(policy.size(), () -> describe(policy, endorsements, endorsers));
    }

    private String describe(ByteString serialized, List<SignedData> endorsements, List<Signer> endorsers) {
        ApplicationPolicy policy = EndorsementPolicies.parse(serialized).orElse(ApplicationPolicy.getDefaultInstance());
        String reference = policy.hasChannelConfigPolicyReference()
                ? ClientText.name(policy.getChannelConfigPolicyReferenceBytes())
                : null;
        Demand demand = policies.compile(policy).map(Policy::demand).orElse(null);
        if (demand == null) {
            return reference == null
                    ? " is malformed, so no endorsements can satisfy it."
                    : " is " + reference + ", which the channel's configuration does not have.";
        }
        Matching matching = new Matching(endorsers);
        Demand rest = matching.rest(demand);
        if (matching.isIncomplete) {
            return " is not satisfied. It is " + reference + ", which is nested too deeply to show.";
        }
        return " is not satisfied. It is " + (reference == null ? "" : reference + ", which demands ")
                + DemandText.of(demand) + ". "
                + (rest == null
                        ? "Its principals are matched, but an endorser counts for only one of them, in the order of the endorsements."
                        : "The transaction lacks " + DemandText.of(rest) + ".")
                + describe(endorsements, matching);
    }

    private String describe(List<SignedData> endorsements, Matching matching) {
        if (endorsements.isEmpty()) {
            return " It has no endorsement.";
        }
        StringBuilder text = new StringBuilder();
        Set<Signer> seen = new HashSet<>();
        for (SignedData endorsement : endorsements.subList(0, Math.min(MAX_ENDORSEMENTS, endorsements.size()))) {
            Signer signer = signatures.signer(endorsement.identity()).orElse(null);
            if (signer == null) {
                text.append(" An endorsement does not count, because " + signatures.whyUnknown(endorsement.identity())
                        + ".");
                continue;
            }
            Optional<String> fault;
            if (seen.contains(signer)) {
                fault = Optional.of("it is a duplicate");
            } else if (!matching.endorsers.contains(signer)
                    || (isRepeated(signer, endorsements) && !signer.hasSigned(endorsement))) {
                fault = Optional.of(SignerText.BAD_SIGNATURE);
            } else {
                seen.add(signer);
                fault = matching.fault(signer);
            }
            text.append(" The endorsement of " + SignerText.of(signer)
                    + fault.map(why -> " does not count, because " + why + ".").orElse(" counts."));
        }
        int more = endorsements.size() - MAX_ENDORSEMENTS;
        return text + (more > 0 ? " Further endorsements are not shown: " + more + "." : "");
    }

    /** Validation has verified some signature of an endorser, so only a repeated endorser needs another check. */
    private boolean isRepeated(Signer signer, List<SignedData> endorsements) {
        return endorsements.size() > MAX_ENDORSEMENTS
                || endorsements.stream()
                                .filter(one -> signatures.signer(one.identity()).equals(Optional.of(signer)))
                                .count()
                        > 1;
    }

    /** Matches endorsers with a policy's principals. An endorser may match several here, so whatever stays unmatched is certainly missing. */
    private static final class Matching {
        private final List<Signer> endorsers;
        private final Map<ByteString, Places> byPrincipal = new TreeMap<>(KeyOrder.BYTES);
        /** For each endorser that has counted, the places that it could fill. */
        private final List<List<Places>> counted = new ArrayList<>();

        /** Whether a part of the policy has hidden its principals. */
        private boolean isIncomplete;

        /** The occurrences of one principal in the policy. */
        private static final class Places {
            private final MSPPrincipal principal;
            private final boolean isMatched;
            private int count;

            Places(MSPPrincipal principal, List<Signer> endorsers) {
                this.principal = principal;
                this.isMatched = endorsers.stream().anyMatch(endorser -> endorser.satisfies(principal));
            }
        }

        Matching(List<Signer> endorsers) {
            this.endorsers = endorsers;
        }

        /** Returns the part of a demand that no endorser matches, or null if there is none. */
        @Nullable
        Demand rest(Demand demand) {
            if (demand instanceof Demand.OutOf gate) {
                List<Demand> open = new ArrayList<>();
                for (Demand part : gate.parts()) {
                    Demand rest = rest(part);
                    if (rest != null) {
                        open.add(rest);
                    }
                }
                long needed = (long) gate.needed() - (gate.parts().size() - open.size());
                return needed <= 0 ? null : new Demand.OutOf((int) needed, open);
            }
            if (!(demand instanceof Demand.SignedBy one)) {
                isIncomplete |= demand instanceof Demand.TooDeep;
                return demand;
            }
            MSPPrincipal principal = one.principal();
            Places places =
                    byPrincipal.computeIfAbsent(principal.toByteString(), first -> new Places(principal, endorsers));
            places.count++;
            return places.isMatched ? null : demand;
        }

        /** Explains why the next endorser with a good signature does not count. */
        Optional<String> fault(Signer signer) {
            MspIdentity identity = signer.identity();
            String why = "the policy does not name its organisation";
            List<Places> fitting = new ArrayList<>();
            for (Places places : byPrincipal.values()) {
                Optional<Rejection> refusal = identity.satisfies(places.principal);
                if (refusal.isEmpty()) {
                    fitting.add(places);
                } else if (!refusal.get().reason().equals("other-organisation")) {
                    why = SignerText.of(identity.validate().orElse(refusal.get()));
                }
            }
            if (fitting.isEmpty()) {
                return Optional.of(why);
            }
            if (Collections.frequency(counted, fitting)
                    >= fitting.stream().mapToInt(places -> places.count).sum()) {
                return Optional.of("an earlier endorsement already stands for the same principal");
            }
            counted.add(fitting);
            return Optional.empty();
        }
    }
}
