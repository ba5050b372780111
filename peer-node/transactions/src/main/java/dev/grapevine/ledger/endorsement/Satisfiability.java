package dev.grapevine.ledger.endorsement;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.policy.DeepStack;
import dev.grapevine.crypto.policy.Demand;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.ledger.reason.ClientText;
import dev.grapevine.proto.MspId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;
import org.hyperledger.fabric.protos.peer.CollectionConfig;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;

/**
 * Finds the policies of a chaincode that a channel's organisations cannot satisfy, however many peers they run. It reads only the
 * configuration, and assumes that an organisation can issue any certificate that its MSP accepts.
 *
 * @param knownFault says why nobody satisfies a principal, where the caller knows more than the configuration. The text follows the MSP ID
 */
public record Satisfiability(ChannelConfig config, Function<MSPPrincipal, Optional<String>> knownFault) {
    private static final int MAX_CAUSES_LENGTH = 600;

    public Satisfiability(ChannelConfig config) {
        this(config, principal -> Optional.empty());
    }

    /**
     * Returns a clause for each policy of a chaincode's definition that cannot be satisfied, such as "its endorsement policy
     * AND('Org1MSP.peer', 'Org3MSP.peer') cannot be satisfied, because Org3MSP is not an organisation of the channel".
     *
     * @param policy the definition's validation parameter, which is a serialised protos.ApplicationPolicy
     */
    public List<String> obstacles(ByteString policy, CollectionConfigPackage collections) {
        List<String> found = new ArrayList<>();
        obstacle(policy).ifPresent(text -> found.add("its endorsement policy " + text));
        for (CollectionConfig each : collections.getConfigList()) {
            StaticCollectionConfig collection = each.getStaticCollectionConfig();
            String owner = "its collection " + ClientText.name(collection.getNameBytes());
            ByteString members = ApplicationPolicy.newBuilder()
                    .setSignaturePolicy(collection.getMemberOrgsPolicy().getSignaturePolicy())
                    .build()
                    .toByteString();
            obstacle(members).ifPresent(text -> found.add(owner + " has no members: the policy " + text));
            ByteString endorsers = collection.getEndorsementPolicy().toByteString();
            if (!endorsers.isEmpty()) {
                obstacle(endorsers)
                        .ifPresent(text -> found.add(owner + " cannot be written: the endorsement policy " + text));
            }
        }
        return found;
    }

    /** Returns the policy's name or text, and why it cannot be satisfied. */
    private Optional<String> obstacle(ByteString serialized) {
        return DeepStack.call(serialized.size(), () -> {
            ApplicationPolicy policy =
                    EndorsementPolicies.parse(serialized).orElse(ApplicationPolicy.getDefaultInstance());
            Optional<Demand> demand =
                    new EndorsementPolicies(config.policies()).compile(policy).map(Policy::demand);
            if (!policy.hasChannelConfigPolicyReference()) {
                return demand.isEmpty()
                        ? Optional.of("is malformed")
                        : obstacle(demand.get(), true).map(text -> DemandText.of(demand.get()) + " " + text);
            }
            String path = policy.getChannelConfigPolicyReference();
            return demand.isEmpty()
                    ? Optional.of(name(path) + " is not in the channel's configuration")
                    : obstacle(demand.get(), true).map(text -> name(path) + " " + text);
        });
    }

    /** Returns "cannot be satisfied, because …" for a policy that members of any organisation may sign for, such as a mod_policy. */
    public Optional<String> obstacle(Policy policy) {
        return obstacle(policy.demand(), false);
    }

    private Optional<String> obstacle(Demand demand, boolean needsPeers) {
        Set<String> causes = causes(demand, needsPeers);
        return causes.isEmpty()
                ? Optional.empty()
                : Optional.of("cannot be satisfied, because "
                        + ClientText.shortened(String.join(", and ", causes), MAX_CAUSES_LENGTH));
    }

    /** Returns why a demand cannot be met, or nothing if it can. */
    private Set<String> causes(Demand demand, boolean needsPeers) {
        if (demand instanceof Demand.SignedBy one) {
            return cause(one.principal(), needsPeers).map(Set::of).orElse(Set.of());
        }
        if (demand instanceof Demand.Missing missing) {
            return Set.of(cause(missing));
        }
        if (!(demand instanceof Demand.OutOf gate)) {
            return Set.of();
        }
        if (gate.needed() > gate.parts().size()) {
            return Set.of("it demands " + gate.needed() + " of " + gate.parts().size() + " signatures");
        }
        Set<String> causes = new LinkedHashSet<>();
        int possible = 0;
        for (Demand part : gate.parts()) {
            Set<String> ofPart = causes(part, needsPeers);
            causes.addAll(ofPart);
            possible += ofPart.isEmpty() ? 1 : 0;
        }
        return possible >= gate.needed() ? Set.of() : causes;
    }

    private String cause(Demand.Missing missing) {
        for (var organisation : config.application().mspIds().entrySet()) {
            String group = "/Channel/Application/" + organisation.getKey() + "/";
            if (missing.path().startsWith(group)) {
                return name(organisation.getValue().name()) + " has no policy "
                        + name(missing.path().substring(group.length()));
            }
        }
        return "the channel has no policy " + name(missing.path());
    }

    /** A principal that names no organisation, such as a combined one, counts as possible. */
    private Optional<String> cause(MSPPrincipal principal, boolean needsPeers) {
        return SignaturePolicy.organisation(principal)
                .flatMap(id -> fault(id, principal, needsPeers).map(fault -> name(id.name()) + " " + fault));
    }

    private Optional<String> fault(MspId id, MSPPrincipal principal, boolean needsPeers) {
        if (!config.msps().has(id)) {
            return Optional.of("is not an organisation of the channel");
        }
        if (needsPeers && config.application().organisation(id).isEmpty()) {
            return Optional.of("cannot have peers in the channel");
        }
        if (config.msps().msp(id).filter(msp -> msp.lacksRole(principal)).isPresent()) {
            return Optional.of("has no NodeOU for the role " + DemandText.of(new Demand.SignedBy(principal)));
        }
        boolean namesInvalidCertificate = principal.getPrincipalClassification() == MSPPrincipal.Classification.IDENTITY
                && config.msps()
                        .deserialize(principal.getPrincipal())
                        .accepted()
                        .filter(identity -> identity.validate().isEmpty())
                        .isEmpty();
        return namesInvalidCertificate
                ? Optional.of("does not accept the certificate that the policy names")
                : knownFault.apply(principal);
    }

    private static String name(String text) {
        return ClientText.name(ByteString.copyFromUtf8(text));
    }
}
