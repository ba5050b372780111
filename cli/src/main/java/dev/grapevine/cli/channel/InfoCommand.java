package dev.grapevine.cli.channel;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.client.AdminClient;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.client.ErasureText;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Json;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.admin.CatchUp;
import dev.grapevine.proto.admin.ChannelAgreement;
import dev.grapevine.proto.admin.ChannelCondition;
import dev.grapevine.proto.admin.ChannelStatusResponse;
import dev.grapevine.proto.admin.OrganisationAgreement;
import dev.grapevine.proto.admin.TrustedRange;
import dev.grapevine.proto.health.HealthFinding;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.common.BlockchainInfo;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows how far a node's chain reaches. */
@Command(
        name = "info",
        description = {
            "Show a peer's ledger height and the hashes of its last two blocks.",
            "While the peer catches up or validates stored blocks, the output includes its progress.",
            "If you call a Grapevine peer of your own organisation, the output also lists the peer's findings for itself and the channel,"
                    + " and the organisations that agree with its validation results."
        },
        mixinStandardHelpOptions = true)
final class InfoCommand implements Runnable {
    @Mixin
    private ConnectionOptions node;

    @Mixin
    private ChannelOption channel;

    private final ObjectNode json = Json.object();
    private final StringJoiner text = new StringJoiner(System.lineSeparator());

    @Override
    public void run() {
        node.tell(connection -> {
            Optional<ChannelStatusResponse> status = new AdminClient(connection).status(channel.name(), refusal -> {});
            try {
                add(new PeerClient(connection).info(channel.name()));
            } catch (CommandFailure e) {
                throw withConditions(
                        e, status.map(ChannelStatusResponse::getConditionsList).orElse(List.of()));
            }
            status.ifPresent(this::add);
            new AdminClient(connection).findings().ifPresent(this::addFindings);
        });
        node.print(json, text.toString());
    }

    /** A peer that was rolled back refuses the query without saying why. */
    private CommandFailure withConditions(CommandFailure failure, List<ChannelCondition> conditions) {
        return conditions.isEmpty()
                ? failure
                : new CommandFailure(failure.getMessage()
                        + conditions.stream()
                                .map(condition -> "\nchannel " + channel.name() + " " + describe(condition))
                                .collect(Collectors.joining()));
    }

    private static String describe(ChannelCondition condition) {
        return condition.getReason() + ". " + condition.getRemedy();
    }

    private void add(List<ChannelCondition> conditions) {
        ArrayNode all = json.putArray("conditions");
        for (ChannelCondition condition : conditions) {
            // The first block has a line of its own.
            if (!condition.getName().equals(Condition.LACKS_FIRST_BLOCKS.label())) {
                line("condition", describe(condition));
            }
            ArrayNode refused = all.addObject()
                    .put("name", condition.getName())
                    .put("reason", condition.getReason())
                    .put("remedy", condition.getRemedy())
                    .putArray("refuses");
            condition.getRefusedOperationsList().forEach(refused::add);
        }
    }

    /** The ledger's conditions have been printed from the channel's status. */
    private void addFindings(List<HealthFinding> findings) {
        List<String> printed = json.path("conditions").findValuesAsText("name");
        ArrayNode all = json.putArray("findings");
        for (HealthFinding finding : findings) {
            if (finding.channel().isEmpty() || finding.channel().equals(channel.name())) {
                all.addObject()
                        .put("name", finding.name())
                        .put("severity", finding.severity().label())
                        .put("unready", finding.unready())
                        .put("component", finding.component())
                        .put("reason", finding.reason())
                        .put("remedy", finding.remedy());
                if (!printed.contains(finding.name())) {
                    line(finding.severity().label(), finding.text() + ". " + finding.remedy());
                }
            }
        }
    }

    private void add(BlockchainInfo info) {
        String current = Hex.of(info.getCurrentBlockHash());
        String previous = Hex.of(info.getPreviousBlockHash());
        json.put("channel", channel.name())
                .put("height", info.getHeight())
                .put("current_block_hash", current)
                .put("previous_block_hash", previous);
        line("channel", channel.name());
        line("height", Long.toUnsignedString(info.getHeight()));
        line("current hash", current);
        line("previous hash", previous);
        if (info.hasBootstrappingSnapshotInfo()) {
            long first = PeerClient.firstBlock(info);
            json.put("first_block", first);
            line("first block", Long.toUnsignedString(first) + "; the channel was joined from a snapshot, or pruned");
        }
    }

    private void add(ChannelStatusResponse status) {
        if (status.hasCatchUp()) {
            add(status.getCatchUp());
        }
        String obstacle = status.getValidationObstacle();
        json.put("validated_height", status.getValidatedHeight()).put("validation_obstacle", obstacle);
        if (status.getValidatedHeight() < status.getHeight()) {
            String blocks = Long.toUnsignedString(status.getValidatedHeight());
            line("validated", blocks + " blocks; " + (obstacle.isEmpty() ? "in progress" : obstacle));
        }
        if (status.hasTrusted()) {
            TrustedRange trusted = status.getTrusted();
            json.putObject("trusted_blocks")
                    .put("count", trusted.getCount())
                    .put("first", trusted.getFirst())
                    .put("last", trusted.getLast());
            line("on trust", AdminClient.describe(trusted));
        }
        if (status.hasErasure()) {
            ErasureText erasure = new ErasureText(status.getErasure());
            erasure.addTo(json);
            if (status.getErasure().getPurgedHeight() > 0) {
                line("purges", erasure.text());
            }
        }
        if (status.hasAgreement()) {
            add(status.getConditionsList());
            add(status.getAgreement());
        }
    }

    private void add(ChannelAgreement agreement) {
        json.put("fork", agreement.getFork());
        if (!agreement.getFork().isEmpty()) {
            line("FORKED", agreement.getFork());
        }
        ArrayNode organisations = json.putArray("agreement");
        for (OrganisationAgreement organisation : agreement.getOrganisationsList()) {
            line(
                    organisations.isEmpty() ? "other peers" : "",
                    organisation.getMspId() + " " + organisation.getDescription());
            ObjectNode details = organisations
                    .addObject()
                    .put("organisation", organisation.getMspId())
                    .put("result", organisation.getResult().name());
            if (organisation.getResult() != OrganisationAgreement.Result.NOT_COMPARED) {
                details.put("block", organisation.getBlock()).put("peer", organisation.getPeer());
            }
            details.put("description", organisation.getDescription());
        }
    }

    private void add(CatchUp progress) {
        ObjectNode details = json.putObject("catch_up")
                .put("target", progress.getTarget())
                .put("blocks_per_second", progress.getBlocksPerSecond())
                .put("bytes_per_second", progress.getBytesPerSecond());
        String speed = "to %s, %.0f blocks/s, %.1f MB/s"
                .formatted(
                        Long.toUnsignedString(progress.getTarget()),
                        progress.getBlocksPerSecond(),
                        progress.getBytesPerSecond() / 1e6);
        if (progress.hasSecondsLeft()) {
            details.put("seconds_left", progress.getSecondsLeft());
            speed += ", about %d s left".formatted(Math.max(1, Math.round(progress.getSecondsLeft())));
        }
        line("catching up", speed);
    }

    private void line(String name, String value) {
        text.add("%-14s %s".formatted(name, value));
    }
}
