package dev.grapevine.ledger.forecast;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.Consenter;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspChange;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.crypto.policy.Demand;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.ledger.endorsement.DemandText;
import dev.grapevine.ledger.endorsement.Satisfiability;
import dev.grapevine.ledger.forecast.KnownMember.Source;
import dev.grapevine.proto.MspId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;

/**
 * The known members of a channel, as evidence of who can sign. Where it has none, an organisation is assumed to have a member for each role,
 * unless the update invalidates all such certificates.
 */
public record Roster(ChannelConfig before, ChannelConfig after, List<KnownMember> members, Instant now) {

    /** Adds the identities in the configurations to those that were found elsewhere. */
    static Roster of(Transition change, List<KnownMember> found) {
        ChannelConfig before = change.before();
        ChannelConfig after = change.after();
        List<KnownMember> all = new ArrayList<>(found);
        for (ChannelConfig config : List.of(before, after)) {
            for (Msp msp : config.msps().all()) {
                msp.adminPems().forEach(pem -> all.add(KnownMember.of(msp.id().name(), pem, Source.LISTED_ADMIN)));
            }
        }
        after.orderer().stream()
                .flatMap(section -> section.consenters().stream())
                .map(Consenter::identity)
                .forEach(identity -> KnownMember.of(identity, Source.ORDERER).ifPresent(all::add));
        all.sort(Comparator.comparing(KnownMember::source).thenComparing(KnownMember::mspId));
        Map<ByteString, KnownMember> distinct = new LinkedHashMap<>();
        all.forEach(member -> distinct.putIfAbsent(member.identity().toByteString(), member));
        return new Roster(before, after, List.copyOf(distinct.values()), change.now());
    }

    /** Judges policies that any member may sign for. */
    Satisfiability ofAnybody(ChannelConfig config) {
        return new Satisfiability(config, principal -> {
            List<KnownMember> holders = members.stream()
                    .filter(member -> member.satisfies(before, principal) || member.satisfies(config, principal))
                    .toList();
            return fault(config, principal, holders, "member");
        });
    }

    /** Judges endorsement policies. */
    Satisfiability ofPeers(ChannelConfig config) {
        return new Satisfiability(
                config, principal -> fault(config, principal, nodes(config, principal, this::isPeer), "peer"));
    }

    /** Judges policies that orderers must satisfy. */
    Satisfiability ofOrderers(ChannelConfig config) {
        return new Satisfiability(config, principal -> {
            MspId id = SignaturePolicy.organisation(principal).orElseThrow();
            if (config.orderer()
                    .filter(section -> section.mspIds().containsValue(id))
                    .isEmpty()) {
                return Optional.of("has no orderers");
            }
            return fault(config, principal, nodes(config, principal, this::isOrderer), "orderer");
        });
    }

    /** Returns the orderers that have signed the blocks that were read. */
    List<KnownMember> blockSigners() {
        return members.stream()
                .filter(member -> member.source() == Source.BLOCK_SIGNER)
                .toList();
    }

    /** Returns the known orderers of a configuration, and a stand-in for each organisation that has more consenters. */
    List<Signer> orderers(ChannelConfig config) {
        List<OrderingNode> nodes = OrderingNode.of(config);
        if (Transition.isBft(config)) {
            return nodes.stream()
                    .<Signer>map(node -> node.bft().orElseThrow().member())
                    .toList();
        }
        List<Signer> orderers = new ArrayList<>();
        for (Msp msp : ConsenterRules.msps(config)) {
            List<KnownMember> known = members.stream()
                    .filter(member -> member.mspId().equals(msp.id())
                            && isOrderer(member)
                            && (member.isValid(before) || member.isValid(after)))
                    .toList();
            long consenters = nodes.isEmpty()
                    ? 1
                    : nodes.stream()
                            .filter(node -> new TlsCertificate(node.serverTls()).isIssuedBy(msp, now))
                            .count();
            orderers.addAll(known);
            if (known.size() < consenters) {
                orderers.add(new StandIn(msp.id(), NodeRole.ORDERER));
            }
        }
        return orderers;
    }

    /** Returns a stand-in for each role of which an organisation has no known holder. */
    List<StandIn> standIns(ChannelConfig config) {
        Stream<StandIn> orderers =
                orderers(config).stream().filter(StandIn.class::isInstance).map(StandIn.class::cast);
        return Stream.concat(
                        assumed(config).filter(standIn -> members.stream().noneMatch(member -> holds(member, standIn))),
                        orderers)
                .toList();
    }

    private boolean holds(KnownMember member, StandIn standIn) {
        MSPRoleType role = MSPRoleType.valueOf(standIn.role().name());
        return member.mspId().equals(standIn.mspId())
                && (role == MSPRoleType.PEER
                        ? isPeer(member)
                        : member.hasRole(before, role) || member.hasRole(after, role));
    }

    /** Returns the known members, and whomever the organisations could give a certificate. */
    List<Signer> everybody(ChannelConfig config) {
        return Stream.of(members.stream(), assumed(config), orderers(config).stream())
                .<Signer>flatMap(signers -> signers)
                .toList();
    }

    private static Stream<StandIn> assumed(ChannelConfig config) {
        Stream<StandIn> ofApplication = config.application().mspIds().values().stream()
                .flatMap(id -> Stream.of(NodeRole.CLIENT, NodeRole.PEER, NodeRole.ADMIN)
                        .filter(role ->
                                role != NodeRole.PEER || config.msps().msp(id).isPresent())
                        .map(role -> new StandIn(id, role)));
        return Stream.concat(
                        ofApplication,
                        ConsenterRules.msps(config).stream().map(msp -> new StandIn(msp.id(), NodeRole.ADMIN)))
                .distinct();
    }

    boolean isPeer(Signer signer) {
        return switch (signer) {
            case KnownMember member -> member.source() == Source.PEER || isGivenAs(member, MSPRoleType.PEER);
            case StandIn standIn -> standIn.role() == NodeRole.PEER;
        };
    }

    boolean isOrderer(KnownMember member) {
        return member.source() == Source.BLOCK_SIGNER
                || member.source() == Source.ORDERER
                || isGivenAs(member, MSPRoleType.ORDERER);
    }

    private boolean isGivenAs(KnownMember member, MSPRoleType role) {
        return member.source() == Source.GIVEN && (member.hasRole(before, role) || member.hasRole(after, role));
    }

    private List<KnownMember> nodes(ChannelConfig config, MSPPrincipal principal, Predicate<KnownMember> kind) {
        return members.stream()
                .filter(member -> SignaturePolicy.organisation(principal).equals(Optional.of(member.mspId())))
                .filter(member ->
                        member.fault(before).isEmpty() || member.fault(config).isEmpty())
                .filter(kind)
                .toList();
    }

    private Optional<String> fault(
            ChannelConfig config, MSPPrincipal principal, List<KnownMember> candidates, String noun) {
        if (candidates.stream().anyMatch(member -> member.satisfies(config, principal))) {
            return Optional.empty();
        }
        MspId id = SignaturePolicy.organisation(principal).orElseThrow();
        String role = DemandText.of(new Demand.SignedBy(principal));
        if (losesEverybody(config, id)) {
            return Optional.of("loses all its identities");
        }
        if (!candidates.isEmpty()) {
            return Optional.of("has no known " + noun + " that is valid as " + role);
        }
        boolean losesCa =
                issuers(config, id).stream().anyMatch(issuer -> issuer.refusal().isPresent());
        if (losesCa && principal.equals(SignaturePolicy.role(id.name(), MSPRoleType.ADMIN))) {
            return Optional.of("loses the identities of a CA, and has no known administrator from another one;"
                    + " name one with --certificate");
        }
        return isLostRole(config, id, principal)
                ? Optional.of("demands another OU or CA of " + role)
                : Optional.empty();
    }

    /** Whether no CA's certificates stay valid, and no certificate of a new CA is known. */
    boolean losesEverybody(ChannelConfig config, MspId id) {
        List<MspChange.Issuer> issuers = issuers(config, id);
        return !issuers.isEmpty()
                && issuers.stream().allMatch(issuer -> issuer.refusal().isPresent())
                && members.stream()
                        .noneMatch(member -> member.mspId().equals(id)
                                && member.fault(config).isEmpty());
    }

    private boolean isLostRole(ChannelConfig config, MspId id, MSPPrincipal principal) {
        return change(config, id).map(MspChange::lostRoles).orElse(List.of()).stream()
                .anyMatch(role -> principal.equals(SignaturePolicy.role(id.name(), MSPRoleType.valueOf(role.name()))));
    }

    private List<MspChange.Issuer> issuers(ChannelConfig config, MspId id) {
        return change(config, id).map(MspChange::issuers).orElse(List.of());
    }

    private Optional<MspChange> change(ChannelConfig config, MspId id) {
        return before.msps().msp(id).flatMap(was -> config.msps().msp(id).map(msp -> new MspChange(was, msp)));
    }
}
