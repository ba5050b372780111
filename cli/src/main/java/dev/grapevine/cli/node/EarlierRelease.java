package dev.grapevine.cli.node;

import dev.grapevine.node.doctor.Finding;
import dev.grapevine.proto.admin.ChaincodeStatus;
import dev.grapevine.proto.admin.ChannelCondition;
import dev.grapevine.proto.admin.ChannelStatusResponse;
import dev.grapevine.proto.admin.OrganisationAgreement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reads what is wrong from the channel status of a peer whose release has no list of findings. */
final class EarlierRelease {
    private EarlierRelease() {}

    static List<Finding> findings(String channel, ChannelStatusResponse status) {
        List<Finding> findings = new ArrayList<>();
        for (ChannelCondition condition : status.getConditionsList()) {
            findings.add(new Finding(
                    condition.getNeedsOperator() ? Finding.Level.WRONG : Finding.Level.NOTE,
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
}
