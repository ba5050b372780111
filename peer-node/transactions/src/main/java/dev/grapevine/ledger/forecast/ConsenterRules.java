package dev.grapevine.ledger.forecast;

import com.google.common.collect.Sets;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.OrdererSection;
import dev.grapevine.crypto.msp.ChainBuilder;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.proto.Rejection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;

/** Finds the consenters that the orderers accept in an update, but that cannot take part afterwards. */
record ConsenterRules(Transition change, Outlook outlook) {
    void check() {
        List<OrderingNode> was = OrderingNode.of(change.before());
        List<OrderingNode> nodes = OrderingNode.of(change.after());
        if (nodes.isEmpty()) {
            if (Transition.isBft(change.after())) {
                outlook.halt("the channel has no consenter");
            }
            return;
        }
        int harmed = 0;
        int proven = 0;
        for (OrderingNode node : nodes) {
            Optional<String> fault = fault(change.after(), nodes, node);
            boolean isOld = was.contains(change.isSwitch() ? node.withoutMapping() : node);
            if (fault.isPresent()
                    && !(was.contains(node) && fault(change.before(), was, node).isPresent())) {
                outlook.harm(node + " cannot take part, because " + fault.get());
                harmed++;
            } else if (isOld && (fault.isEmpty() || was.equals(nodes))) {
                proven++;
            }
        }
        checkQuorum(nodes.size(), harmed, proven, !was.equals(nodes));
    }

    private void checkQuorum(int all, int harmed, int proven, boolean hasChanged) {
        int quorum = OrderingNode.quorum(change.after());
        String afterwards = "afterwards the quorum is " + quorum + " of " + all;
        if (all - harmed < quorum) {
            outlook.halt("only " + (all - harmed) + " consenters can take part, and " + afterwards);
        } else if (proven < quorum) {
            outlook.doubt(
                    "the consenters",
                    afterwards + ", and only " + proven + " of them work as before, so a slip cannot be corrected",
                    "start each new or changed orderer, and make sure that the others reach it, before you submit");
        } else if (hasChanged) {
            outlook.unchecked("whether enough consenters are running and reachable; " + afterwards);
        }
    }

    /** Nobody dials a lone consenter. */
    private Optional<String> fault(ChannelConfig config, List<OrderingNode> nodes, OrderingNode node) {
        return repetition(nodes, node)
                .or(() -> node.bft().flatMap(mapped -> bftFault(config, node, mapped)))
                .or(() -> nodes.size() == 1 ? Optional.empty() : connectionFault(config, node));
    }

    private static Optional<String> repetition(List<OrderingNode> nodes, OrderingNode node) {
        Map<String, Function<OrderingNode, Object>> unique = new LinkedHashMap<>();
        unique.put("address", OrderingNode::address);
        if (node.bft().isPresent()) {
            unique.put("ID", each -> each.bft().orElseThrow().id());
            unique.put(
                    "identity's key",
                    each -> Certified.key(each.bft().orElseThrow().member().pem()));
        } else {
            unique.put("TLS key", each -> Certified.key(each.serverTls()));
        }
        return unique.entrySet().stream()
                .filter(part -> nodes.stream()
                                .map(part.getValue())
                                .filter(part.getValue().apply(node)::equals)
                                .count()
                        > 1)
                .map(part -> "another consenter has the same " + part.getKey())
                .findFirst();
    }

    private Optional<String> bftFault(ChannelConfig config, OrderingNode node, OrderingNode.Mapped mapped) {
        KnownMember member = mapped.member();
        if (mapped.id() == 0) {
            return Optional.of("its ID is 0");
        }
        if (Stream.of(node.clientTls(), node.serverTls(), member.pem())
                        .anyMatch(pem -> Certified.key(pem).isEmpty())
                || !config.msps().has(member.mspId())) {
            // Each orderer reads all entries, and stops the channel at one that it cannot read.
            outlook.halt(node + " has a malformed certificate, or the ID of no MSP");
        }
        Optional<Rejection> invalid = member.fault(config);
        if (invalid.isPresent()) {
            return Optional.of("it cannot sign blocks: " + invalid.get().detail());
        }
        if (Stream.of(MSPRoleType.CLIENT, MSPRoleType.PEER, MSPRoleType.ADMIN)
                .anyMatch(role -> member.hasRole(config, role))) {
            outlook.doubt(
                    node.toString(),
                    "its identity " + member.name() + " is a client's, a peer's or an administrator's",
                    "use the certificate from the orderer's MSP directory");
        }
        Set<Right> lacking = Sets.difference(Right.OF_ORDERERS, member.rights(config, false));
        return lacking.isEmpty() ? Optional.empty() : Optional.of("its identity cannot " + Right.verbs(lacking));
    }

    private Optional<String> connectionFault(ChannelConfig config, OrderingNode node) {
        List<Msp> trusted = node.bft()
                .map(mapped ->
                        config.msps().msp(mapped.member().mspId()).stream().toList())
                .orElseGet(() -> msps(config));
        // BFT orderers prove their identity by a signature, and not by their TLS client certificate.
        return AddressRules.fault(node.address().toString())
                .or(() -> node.dialFault(trusted, change.timeOf(node.serverTls())))
                .or(() -> node.bft().isPresent()
                        ? Optional.empty()
                        : new TlsCertificate(node.clientTls())
                                .refusal(trusted, ChainBuilder.Purpose.CLIENT, change.timeOf(node.clientTls()))
                                .map(why -> "its TLS client certificate is not trusted: " + why.detail()));
    }

    /** Returns the MSPs of the organisations that run orderers. */
    static List<Msp> msps(ChannelConfig config) {
        return Transition.orderers(config).organisations().values().stream()
                .map(OrdererSection.Organisation::msp)
                .toList();
    }
}
