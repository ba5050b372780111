package dev.grapevine.cli.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.node.doctor.Finding;
import dev.grapevine.proto.admin.ChaincodeStatus;
import dev.grapevine.proto.admin.ChannelCondition;
import dev.grapevine.proto.admin.ChannelStatusResponse;
import dev.grapevine.proto.admin.OrganisationAgreement;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reads what is wrong from the responses of a peer whose release has no list of findings. */
final class EarlierRelease {
    private static final int MISSING_MINUTES = 10;

    private EarlierRelease() {}

    static List<Finding> findings(String channel, ChannelStatusResponse status, boolean isOnlyReplicated) {
        List<Finding> findings = new ArrayList<>();
        for (ChannelCondition condition : status.getConditionsList()) {
            boolean isIntended = isOnlyReplicated && condition.getName().equals(Condition.VALIDATION_STOPPED.label());
            findings.add(new Finding(
                    condition.getNeedsOperator() && !isIntended ? Finding.Level.WRONG : Finding.Level.NOTE,
                    "channel " + channel + " " + condition.getReason(),
                    "",
                    condition.getRemedy()));
        }
        for (ChaincodeStatus chaincode : status.getChaincodesList()) {
            Stream.concat(Stream.of(chaincode.getFault()), chaincode.getInvalidIndexesList().stream())
                    .filter(fault -> !fault.isEmpty())
                    .forEach(fault -> findings.add(Finding.wrong(
                            "chaincode " + chaincode.getName() + " in channel " + channel + ": " + fault, "", "")));
        }
        for (OrganisationAgreement other : status.getAgreement().getOrganisationsList()) {
            if (other.getResult() == OrganisationAgreement.Result.DIFFERENT) {
                findings.add(Finding.wrong(
                        "channel " + channel + ": " + other.getMspId() + " " + other.getDescription(), "", ""));
            }
        }
        return findings;
    }

    /** Reads a channel's entry in {@code /network}. */
    static List<HealthFinding> findings(JsonNode channel) {
        String component = "channel " + channel.path("name").asText();
        List<HealthFinding> findings = new ArrayList<>();
        String need = channel.path("heap_need").asText();
        if (!need.isEmpty()) {
            findings.add(Problem.HEAP_TOO_SMALL.of(component, "would halt at its largest blocks: " + need));
        }
        for (JsonNode collection : channel.path("missing_private_data")) {
            long minutes =
                    Duration.ofSeconds(collection.path("age_seconds").asLong()).toMinutes();
            if (minutes >= MISSING_MINUTES) {
                findings.add(Problem.PRIVATE_DATA_MISSING.of(component, missing(collection, minutes)));
            }
        }
        return findings;
    }

    private static String missing(JsonNode collection, long minutes) {
        String oldest = collection.has("oldest_block")
                ? "; for block " + collection.path("oldest_block").asText() + ": "
                        + collection.path("asked").asText()
                : "";
        return "lacks private data of collection "
                + collection.path("collection").asText() + " of "
                + collection.path("chaincode").asText() + ": "
                + collection.path("sets").asLong() + " missing, the oldest for " + minutes + " minutes" + oldest;
    }
}
