package dev.grapevine.ledger.forecast;

import com.google.common.collect.Sets;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.ledger.forecast.KnownMember.Source;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Rejection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the members that lose a right, and the new organisations that get none. Rights are judged outside maintenance mode, which is meant to end. */
record MemberEffects(Roster roster, Outlook outlook) {
    void check() {
        for (MspId id : roster.before().application().mspIds().values()) {
            if (isRemoved(id)) {
                outlook.intended("the peers and clients of " + id + " leave the channel");
            }
        }
        roster.members().forEach(this::checkMember);
        roster.standIns(roster.after()).forEach(this::checkStandIn);
        roster.after().application().mspIds().values().stream()
                .filter(id -> !roster.before().application().mspIds().containsValue(id))
                .forEach(this::checkNewcomer);
    }

    private void checkMember(KnownMember member) {
        Set<Right> had = member.rights(roster.before(), false);
        Set<Right> lost = lost(member, roster.isPeer(member), roster.isOrderer(member));
        Optional<Rejection> fault = member.fault(roster.after());
        if (had.isEmpty() && fault.isPresent() && member.source() == Source.GIVEN) {
            outlook.unchecked(member + ", which is valid neither before nor after the update: "
                    + fault.get().detail());
        }
        if (lost.isEmpty()) {
            return;
        }
        String text = member
                + fault.map(why -> " becomes invalid: " + why.detail())
                        .orElseGet(() -> " can no longer " + Right.verbs(lost));
        boolean isRevoked =
                fault.filter(why -> why.reason().equals("revoked-identity")).isPresent();
        if (isRevoked || isRemoved(member.mspId()) || hasSuccessor(member, had)) {
            outlook.intended(text);
        } else {
            outlook.harm(text);
        }
    }

    private void checkStandIn(StandIn standIn) {
        Set<Right> lost = lost(standIn, standIn.role() == NodeRole.PEER, standIn.role() == NodeRole.ORDERER);
        if (!lost.isEmpty()) {
            report(standIn, lost, " can no longer ");
        }
    }

    private void report(StandIn standIn, Set<Right> lacking, String verb) {
        if (lacking.stream()
                .flatMap(right -> right.policy(false).stream())
                .map(roster.after()::policy)
                .anyMatch(standIn::isTooVagueFor)) {
            outlook.doubt(
                    standIn.toString(),
                    "only a certificate shows whether they can " + Right.verbs(lacking),
                    "name them with --certificate");
        } else {
            outlook.harm(standIn + verb + Right.verbs(lacking));
        }
    }

    private Set<Right> lost(Signer signer, boolean isPeer, boolean isOrderer) {
        Set<Right> lost = Sets.difference(signer.rights(roster.before(), false), signer.rights(roster.after(), false));
        return isPeer || isOrderer ? Sets.intersection(lost, isPeer ? Right.OF_PEERS : Right.OF_ORDERERS) : lost;
    }

    /** An organisation may be there only to read, or only with clients. An anchor peer shows that it has peers. */
    private void checkNewcomer(MspId id) {
        ChannelConfig after = roster.after();
        boolean hasAnchor = after.application()
                .organisation(id)
                .filter(its -> !its.anchorPeers().isEmpty())
                .isPresent();
        List<Signer> members = roster.everybody(after).stream()
                .filter(signer -> signer.mspId().equals(id))
                .toList();
        StandIn judged = new StandIn(id, hasAnchor ? NodeRole.PEER : NodeRole.CLIENT);
        Set<Right> needed = hasAnchor ? Right.OF_PEERS : Set.of(Right.READ_PEERS);
        boolean isServed = members.stream()
                .filter(signer -> !hasAnchor || roster.isPeer(signer))
                .anyMatch(signer -> signer.rights(after, false).containsAll(needed));
        if (!isServed) {
            report(judged, Sets.difference(needed, judged.rights(after, false)), " cannot ");
        }
    }

    /** An administrator who merely came up in a signature may have been replaced, which is no harm. */
    private boolean hasSuccessor(KnownMember member, Set<Right> rights) {
        return !Set.of(Source.PEER, Source.BLOCK_SIGNER, Source.ORDERER, Source.GIVEN)
                        .contains(member.source())
                && roster.members().stream()
                        .anyMatch(other -> other.mspId().equals(member.mspId())
                                && other.rights(roster.after(), false).containsAll(rights));
    }

    private boolean isRemoved(MspId id) {
        return !roster.after().msps().has(id)
                || (roster.before().application().mspIds().containsValue(id)
                        && !roster.after().application().mspIds().containsValue(id));
    }
}
