package dev.grapevine.gossipservice.health;

import dev.grapevine.gossipservice.replication.JoinedChannel;
import dev.grapevine.gossipservice.replication.SupplyReport;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The findings about a channel's blocks that follow from its present state. On the loop only.
 *
 * <p>A peer that reaches no orderer has {@code no_orderer} if another peer of the organisation supplies blocks, or if
 * it follows Go peers, which do not announce whether they supply any. Otherwise it has {@code ordering_unavailable}.
 */
public final class ReplicationFindings {

    private ReplicationFindings() {}

    public static List<HealthFinding> of(JoinedChannel channel) {
        ChannelId id = channel.id();
        List<HealthFinding> findings = new ArrayList<>();
        SupplyReport supply = channel.supply().report();
        ofSupply(id, supply).ifPresent(findings::add);
        supply.doubt()
                .ifPresent(doubt -> findings.add(Problem.SOURCE_UNCONFIRMED.in(id, "may be missing blocks: " + doubt)));

        channel.state().trailedHeight().ifPresent(height -> findings.add(behind(channel, supply, height)));
        String stragglers = MemberFindings.some(supply.stragglers().stream()
                .map(peer -> peer.member().preferredEndpoint() + " at height " + peer.ledgerHeight()));
        if (!stragglers.isEmpty()) {
            String unpushed = supply.leavesOutGoPeers()
                    ? "; this peer pushes no blocks to them, because peer.deliveryclient.blockGossipEnabled is not set to true"
                    : "";
            findings.add(Problem.GO_PEER_BEHIND.in(id, "has Go peers that stay behind: " + stragglers + unpushed));
        }
        channel.heapNeed()
                .ifPresent(need ->
                        findings.add(Problem.HEAP_TOO_SMALL.in(id, "would halt at its largest blocks: " + need)));
        return findings;
    }

    private static HealthFinding behind(JoinedChannel channel, SupplyReport supply, long height) {
        Problem problem = supply.duty().pulls() ? Problem.LEADER_BEHIND : Problem.FOLLOWER_BEHIND;
        boolean hasReceived = Long.compareUnsigned(channel.state().heights().received(), height) >= 0;
        return problem.in(
                channel.id(),
                (hasReceived ? "commits" : "gets") + " its blocks late: it is at height "
                        + channel.ledger().height()
                        + " while others have reached " + Long.toUnsignedString(height) + "; "
                        + supply.source()
                                .map(source -> "its source is " + source)
                                .orElse("it has no source"));
    }

    private static Optional<HealthFinding> ofSupply(ChannelId id, SupplyReport supply) {
        return switch (supply.state()) {
            case CUT_OFF ->
                Optional.of(Problem.ORDERING_UNAVAILABLE.in(
                        id, "is cut off from the ordering service: " + supply.ordererFailures()));
            case DEGRADED ->
                Optional.of(Problem.ORDERER_LOST.in(id, "has lost an orderer: " + supply.ordererFailures()));
            case LEADERLESS ->
                Optional.of(Problem.NO_BLOCK_SOURCE.in(
                        id,
                        "has no source of new blocks: no peer of this organisation is known to pull them from the ordering service, and this peer does not, because "
                                + supply.duty().reason()));
            case SOUND, BYPASSED, UNCERTAIN -> Optional.empty();
        };
    }
}
