package dev.grapevine.replication.validating;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.admin.ChannelAgreement;
import dev.grapevine.proto.admin.MissingCollection;
import dev.grapevine.proto.admin.OrganisationAgreement;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import dev.grapevine.replication.privdata.MissingReport;
import java.time.Duration;
import java.util.List;

/** The findings about a channel's validation results and private data. */
final class ValidationFindings {
    private static final int MISSING_MINUTES = 10;

    private ValidationFindings() {}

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
