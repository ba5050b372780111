package dev.grapevine.cli.update;

import dev.grapevine.cli.update.KnownMember.Right;
import dev.grapevine.cli.update.KnownMember.Source;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.msp.Lifetime;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspChange;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Rejection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;

/** Finds the identities that an update harms: each known one, and those that a change of an MSP must affect. */
record MemberEffects(Roster roster, Outlook outlook) {
    private static final Set<Right> OF_PEERS = Set.of(Right.MEMBER, Right.READ_ORDERERS, Right.READ_PEERS);
    private static final Set<Right> OF_ORDERERS = Set.of(Right.MEMBER, Right.READ_ORDERERS, Right.WRITE);

    void check() {
        for (Msp was : roster.before().msps().all()) {
            roster.after().msps().msp(was.id()).ifPresent(msp -> checkMsp(was, msp));
        }
        for (MspId id : roster.before().application().mspIds().values()) {
            if (isRemoved(id)) {
                outlook.intended("the peers and clients of " + id + " leave the channel");
            }
        }
        if (entersMaintenance()) {
            outlook.intended("in maintenance mode, the orderers accept no transactions and send no blocks to peers");
        }
        roster.members().forEach(this::checkMember);
    }

    private void checkMsp(Msp was, Msp msp) {
        MspId id = msp.id();
        MspChange change = new MspChange(was, msp);
        for (MspChange.Issuer issuer : change.issuers()) {
            issuer.refusal().ifPresent(why -> {
                String identities =
                        "identities of " + id + " from the CA " + issuer.ca().subject();
                if (roster.losesEverybody(roster.after(), id)) {
                    outlook.harm("all " + identities + " become invalid, because " + why);
                } else {
                    outlook.unchecked(
                            "whether further " + identities + " are in use; they become invalid, because " + why);
                }
            });
        }
        change.ambiguousCas()
                .forEach(ca -> outlook.harm("certificates of " + id + " that begin at " + ca.notBefore()
                        + " or later are invalid while the CA " + ca.subject()
                        + " has two valid certificates, because Fabric refuses a member with two chains"));
        change.lostRoles()
                .forEach(role -> outlook.harm("the certificates of " + id + " with the role " + role.unit()
                        + " lose it, because the NodeOUs no longer name their OU and CA"));
        List<Lifetime> removed = change.removedTlsRoots();
        for (Lifetime ca : removed) {
            if (removed.size() == was.tlsRootPems().size()) {
                outlook.harm("no TLS certificate of " + id + " stays trusted, because the TLS root CA " + ca.subject()
                        + " is removed; add the new CA in an earlier update");
            } else {
                outlook.unchecked("whether nodes or clients of " + id + " still use the TLS root CA " + ca.subject());
            }
        }
        change.ignoredCrl().ifPresent(crl -> outlook.harm(id + " gets " + crl));
        if (change.endsRevocation()) {
            outlook.unchecked("whether the certificates that the CRLs of " + id
                    + " no longer list have expired; the others become valid again");
        }
        if (!was.covers(msp)) {
            noteUnknownMembers(id);
        }
    }

    private void noteUnknownMembers(MspId id) {
        List<KnownMember> known = roster.members().stream()
                .filter(member -> member.mspId().equals(id))
                .toList();
        if (known.isEmpty()) {
            outlook.unchecked("any identity of " + id + ", whose MSP changes; name some with --certificate");
        }
        if (known.stream().noneMatch(member -> member.hasRole(roster.after(), MSPRoleType.ADMIN))) {
            outlook.unchecked("whether " + id + " keeps an administrator; check again once one has signed");
        }
    }

    private void checkMember(KnownMember member) {
        ChannelConfig after = roster.after();
        Set<Right> had = member.rights(roster.before());
        Set<Right> lost = EnumSet.noneOf(Right.class);
        lost.addAll(had);
        lost.removeAll(member.rights(after));
        Optional<Rejection> fault = member.fault(after);
        if (had.isEmpty() && fault.isPresent() && member.source() == Source.GIVEN) {
            outlook.unchecked(member + ", which is valid neither before nor after the update: "
                    + fault.get().detail());
        }
        if (roster.isPeer(member) || roster.isOrderer(member)) {
            lost.retainAll(roster.isPeer(member) ? OF_PEERS : OF_ORDERERS);
        }
        if (entersMaintenance()) {
            lost.removeAll(Set.of(Right.READ_ORDERERS, Right.WRITE));
        }
        if (lost.isEmpty()) {
            return;
        }
        String text = member
                + fault.map(why -> " becomes invalid: " + why.detail())
                        .orElseGet(() -> " can no longer "
                                + lost.stream().map(Right::verb).collect(Collectors.joining(", or ")));
        boolean isRevoked =
                fault.filter(why -> why.reason().equals("revoked-identity")).isPresent();
        if (isRevoked || isRemoved(member.mspId()) || hasSuccessor(member, had)) {
            outlook.intended(text);
        } else {
            outlook.harm(text);
        }
    }

    /** An administrator who merely came up in a signature may have been replaced, which is no harm. */
    private boolean hasSuccessor(KnownMember member, Set<Right> rights) {
        return !Set.of(Source.PEER, Source.ORDERER, Source.GIVEN).contains(member.source())
                && roster.members().stream()
                        .anyMatch(other -> other.mspId().equals(member.mspId())
                                && other.rights(roster.after()).containsAll(rights));
    }

    private boolean isRemoved(MspId id) {
        return roster.before().application().mspIds().containsValue(id)
                && !roster.after().application().mspIds().containsValue(id);
    }

    private boolean entersMaintenance() {
        return OrdererRules.isInMaintenance(roster.after()) && !OrdererRules.isInMaintenance(roster.before());
    }
}
