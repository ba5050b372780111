package dev.grapevine.services.plan;

import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.discovery.EndorsementDescriptor;
import org.hyperledger.fabric.protos.discovery.PeerMembershipResult;
import org.hyperledger.fabric.protos.discovery.Peers;
import org.hyperledger.fabric.protos.peer.ChaincodeInterest;

/**
 * Says which peers have to endorse a transaction, in the words of Fabric's service discovery. The peers are those that this node sees at
 * the moment, so the same question can have another answer a moment later. Safe from any thread but the node's loop, which it may wait for.
 *
 * @param peers those that are alive and in a channel, with their state info
 */
public record EndorsementPlans(
        Function<ChannelId, Optional<EndorsedChannel>> channels, Function<ChannelId, PeerMembershipResult> peers) {
    /**
     * The combinations of peers whose endorsements suffice, the smallest first.
     *
     * @param interest the chaincodes that a transaction calls, with collections and the policies of single keys
     * @return refused if there is no such combination at the moment, or if finding one would take too long
     */
    public Verdict<EndorsementDescriptor> plan(ChannelId channel, ChaincodeInterest interest) {
        return ask(
                channel,
                interest,
                (requirements, allowed) -> plan(requirements, allowed)
                        .map(plan -> plan.setChaincode(interest.getChaincodes(0).getName())
                                .build()));
    }

    /** Those who run all chaincodes of a transaction and may read its private data, by organisation. */
    public Verdict<PeerMembershipResult> endorsers(ChannelId channel, ChaincodeInterest interest) {
        return ask(channel, interest, (requirements, allowed) -> {
            Map<String, Peers.Builder> found = new TreeMap<>();
            allowed.stream()
                    .filter(requirements::isInstalledOn)
                    .forEach(endorser -> found.computeIfAbsent(endorser.organisation(), first -> Peers.newBuilder())
                            .addPeers(endorser.peer()));
            PeerMembershipResult.Builder result = PeerMembershipResult.newBuilder();
            found.forEach((organisation, endorsers) -> result.putPeersByOrg(organisation, endorsers.build()));
            return Verdict.accepted(result.build());
        });
    }

    /** Answers a question by what a transaction requires and by those who may read its private data. */
    private <T> Verdict<T> ask(
            ChannelId channel,
            ChaincodeInterest interest,
            BiFunction<Requirements, List<Endorser>, Verdict<T>> question) {
        if (interest.getChaincodesCount() == 0) {
            return Verdict.rejected("no-chaincode", "chaincode interest must contain at least one chaincode");
        }
        Optional<EndorsedChannel> found = channels.apply(channel);
        if (found.isEmpty()) {
            return Verdict.rejected("not-joined", "channel " + channel + " is not joined");
        }
        try {
            return InterestReader.read(interest, found.get()).then(requirements -> {
                List<Endorser> members =
                        Endorser.of(peers.apply(channel), found.get().configuration());
                return question.apply(
                        requirements,
                        members.stream().filter(requirements::mayRead).toList());
            });
        } catch (UndecidableException | IllegalStateException e) {
            return Verdict.rejected("no-state", String.valueOf(e.getMessage()));
        } catch (Effort.ExceededException e) {
            return Verdict.rejected("policy-too-complex", String.valueOf(e.getMessage()));
        }
    }

    private static Verdict<EndorsementDescriptor.Builder> plan(Requirements requirements, List<Endorser> allowed) {
        List<Endorser> able =
                allowed.stream().filter(requirements::isInstalledOn).toList();
        Plan plan = Plan.of(requirements.policies(), able);
        if (!plan.isEmpty()) {
            return Verdict.accepted(plan.describe());
        }
        boolean wouldSuffice = !Plan.of(requirements.policies(), allowed).isEmpty();
        return wouldSuffice
                ? Verdict.rejected(
                        "not-installed", "required chaincodes are not installed on sufficient peers" + count(able))
                : Verdict.rejected(
                        "not-satisfiable", "no peer combination can satisfy the endorsement policy" + count(able));
    }

    private static String count(List<Endorser> able) {
        Map<String, Long> byOrganisation = able.stream()
                .collect(Collectors.groupingBy(Endorser::organisation, TreeMap::new, Collectors.counting()));
        return "; peers that can endorse at the moment: " + (able.isEmpty() ? "none" : byOrganisation);
    }
}
