package dev.grapevine.ledger.forecast;

import static dev.grapevine.ledger.forecast.Transition.REFUSED;
import static dev.grapevine.proto.RefusedException.require;

import dev.grapevine.crypto.config.OrdererSection;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Verdict;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.ConfigPolicy;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.Policy;
import org.hyperledger.fabric.protos.orderer.smartbft.Options;

/**
 * The rules of a channel that has BFT orderers after the update. Raft orderers commit the switch of a migration, and check less than BFT
 * orderers do, so the same slip is refused on a BFT channel and does harm in a switch.
 */
record BftRules(Transition change, Outlook outlook) {
    /** Raft ignores the mapping, and the switch judges all of it. */
    static final List<String> FIELDS = ValueFields.names("Orderer/Orderers", "consenter_mapping");

    void check(Roster roster) throws RefusedException {
        BftOptions written = BftOptions.of(change.next());
        if (change.isSwitch()) {
            checkSwitch(written, roster);
        } else if (change.was().maintenance()) {
            outlook.unchecked(
                    "whether every orderer has been restarted since the switch to BFT; peers refuse a block that Raft signs now");
        }
        if (!change.after().capabilities().isBft()
                && (change.isSwitch() || change.before().capabilities().isBft())) {
            outlook.harm(
                    "peers accept no further block: they verify the signatures of BFT only with the channel capability V3_0");
            outlook.lock(Outlook.PEERS_REFUSE + "the channel lacks the capability V3_0");
        }
        checkOptions(written.inForce(change.next().batch()));
        checkBlockValidation();
    }

    private void checkSwitch(BftOptions written, Roster roster) throws RefusedException {
        refuse(written.fault());
        for (OrdererSection.Organisation each : change.next().organisations().values()) {
            require(
                    !each.endpoints().isEmpty(),
                    REFUSED,
                    "the switch to BFT needs endpoints of the organisation " + each.name());
        }
        List<OrderingNode> raft = OrderingNode.of(change.before());
        List<OrderingNode> bft = OrderingNode.of(change.after());
        require(
                !bft.isEmpty() && bft.size() == raft.size(),
                REFUSED,
                "the consenter mapping has " + bft.size() + " consenters, and Raft has " + raft.size());
        for (OrderingNode node : raft) {
            require(
                    bft.stream().map(OrderingNode::withoutMapping).anyMatch(node::equals),
                    REFUSED,
                    "the consenter mapping lacks " + node
                            + " of Raft, with its host, its port and both TLS certificates");
        }
        checkIdentities(bft, roster);
        outlook.intended("every orderer must be restarted before the next update");
    }

    /** An orderer finds its own entry by its identity, and the others dial the address of that entry. */
    private void checkIdentities(List<OrderingNode> nodes, Roster roster) {
        List<KnownMember> mapped =
                nodes.stream().map(node -> node.bft().orElseThrow().member()).toList();
        for (KnownMember signer : roster.blockSigners()) {
            if (mapped.stream().noneMatch(member -> Certified.key(member.pem()).equals(Certified.key(signer.pem())))) {
                outlook.harm(
                        "the consenter mapping lacks the identity of " + signer + ", which has signed a recent block");
            }
        }
        for (OrderingNode node : nodes) {
            String name = node.bft().orElseThrow().member().name();
            List<OrderingNode> namesakes = nodes.stream()
                    .filter(other -> Certified.commonName(other.serverTls()).equals(name))
                    .toList();
            if (!namesakes.isEmpty() && !namesakes.contains(node)) {
                outlook.halt(node + " has the identity " + name + ", whose TLS certificate belongs to "
                        + namesakes.getFirst());
            } else if (namesakes.size() != 1 && nodes.size() > 1) {
                outlook.unchecked(
                        "whether " + node + " signs as " + name + "; compare the certificate with its MSP directory");
            }
        }
    }

    private void checkOptions(BftOptions options) throws RefusedException {
        Optional<String> fault = options.fault()
                .or(() -> options.rotates()
                        ? Optional.of("BFT orderers do not support leader rotation")
                        : Optional.empty());
        if (!change.isSwitch()) {
            refuse(fault);
        }
        fault.ifPresentOrElse(outlook::halt, () -> options.vouch(earlierOptions(), new UsualRange(outlook)));
        if (options.requestBytes() > change.next().batch().absoluteMaxBytes()) {
            outlook.halt("BFT orderers do not start with a request_max_bytes above absolute_max_bytes");
        }
    }

    private BftOptions earlierOptions() {
        return Verdict.of(() -> BftOptions.of(change.was()))
                .accepted()
                .filter(options -> !change.isSwitch())
                .orElse(new BftOptions(Options.getDefaultInstance()));
    }

    /** The orderers compare the policy's bytes, so an equivalent policy does not suffice. */
    private void checkBlockValidation() throws RefusedException {
        List<MSPPrincipal> consenters = change.next().consenters().stream()
                .map(consenter -> MSPPrincipal.newBuilder()
                        .setPrincipalClassification(MSPPrincipal.Classification.IDENTITY)
                        .setPrincipal(consenter.identity())
                        .build())
                .toList();
        int quorum = OrderingNode.quorum(change.after());
        Policy policy = change.after()
                .message()
                .getChannelGroup()
                .getGroupsOrThrow("Orderer")
                .getPoliciesOrDefault("BlockValidation", ConfigPolicy.getDefaultInstance())
                .getPolicy();
        if (policy.getType() != Policy.PolicyType.SIGNATURE_VALUE
                || !policy.getValue()
                        .equals(SignaturePolicy.outOf(quorum, consenters).toByteString())) {
            String demand = "the policy BlockValidation must demand " + quorum + " of the " + consenters.size()
                    + " consenters, and list their identities in the order of the consenter mapping";
            require(change.isSwitch(), REFUSED, demand);
            outlook.harm("the orderers refuse to leave maintenance mode: " + demand + "; set it in this update");
        }
    }

    private static void refuse(Optional<String> fault) throws RefusedException {
        require(fault.isEmpty(), REFUSED, fault.orElse(""));
    }
}
