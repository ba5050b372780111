package dev.grapevine.peer.health;

import dev.grapevine.peer.replication.JoinedChannel;
import dev.grapevine.privdata.MissingReport;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.admin.ChannelAgreement;
import dev.grapevine.proto.admin.MissingCollection;
import dev.grapevine.proto.admin.OrganisationAgreement;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The findings about a channel's blocks and private data that follow from its present state. On the loop only. */
public final class ReplicationFindings {
    private static final int MISSING_MINUTES = 10;

    private ReplicationFindings() {}

    public static List<HealthFinding> of(JoinedChannel channel) {
        ChannelId id = channel.id();
        List<HealthFinding> findings =
                new ArrayList<>(differences(id, channel.agreement().report()));
        supply(channel).ifPresent(findings::add);
        channel.privateData().ifPresent(exchange -> findings.addAll(missing(id, exchange.missing())));
        channel.heapNeed()
                .ifPresent(need ->
                        findings.add(Problem.HEAP_TOO_SMALL.in(id, "would halt at its largest blocks: " + need)));
        return findings;
    }

    private static Optional<HealthFinding> supply(JoinedChannel channel) {
        return switch (channel.supply()) {
            case CUT_OFF ->
                Optional.of(Problem.ORDERING_UNAVAILABLE.in(
                        channel.id(), "is cut off from the ordering service: " + channel.ordererFailures()));
            case LEADERLESS ->
                Optional.of(
                        Problem.NO_BLOCK_SOURCE.in(
                                channel.id(),
                                "has no source of new blocks: no peer of this organisation is known to pull them from the ordering service"));
            case SOUND, BYPASSED, UNCERTAIN -> Optional.empty();
        };
    }

    /** A fork is a condition of the ledger, which says that this peer is the wrong one. */
    static List<HealthFinding> differences(ChannelId channel, ChannelAgreement agreement) {
        return agreement.getOrganisationsList().stream()
                .filter(other -> other.getResult() == OrganisationAgreement.Result.DIFFERENT
                        && agreement.getFork().isEmpty())
                .map(other -> Problem.RESULTS_DIFFER.in(
                        channel, "channel " + channel + ": " + other.getMspId(), other.getDescription()))
                .toList();
    }

    static List<HealthFinding> missing(ChannelId channel, List<MissingCollection> collections) {
        return collections.stream()
                .filter(collection -> minutes(collection) >= MISSING_MINUTES)
                .map(collection -> Problem.PRIVATE_DATA_MISSING.in(channel, describe(collection)))
                .toList();
    }

    private static long minutes(MissingCollection collection) {
        return Duration.ofSeconds(collection.getAge()).toMinutes();
    }

    private static String describe(MissingCollection collection) {
        String oldest = collection.hasOldest()
                ? "; for block " + collection.getOldest().getBlock() + ": "
                        + MissingReport.replies(collection.getOldest())
                : "";
        return "lacks private data of collection " + collection.getCollection() + " of " + collection.getChaincode()
                + ": " + collection.getSets() + " missing, the oldest for " + minutes(collection) + " minutes" + oldest;
    }
}
