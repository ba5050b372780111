package dev.grapevine.cli.shadow;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.ledger.ConflictsCommand;
import dev.grapevine.cli.ledger.ExplainCommand;
import dev.grapevine.migration.replay.Differences;
import dev.grapevine.migration.shadow.ShadowReport;
import dev.grapevine.proto.shadow.Tally;
import java.nio.file.Path;
import java.util.Locale;
import java.util.TreeMap;

/** A shadow's report for programs. */
final class ReportJson {
    private ReportJson() {}

    static ObjectNode of(ShadowReport report) {
        ObjectNode json = Json.object()
                .put("can_switch", report.obstacles().isEmpty())
                .put("answer", ReportPage.answer(report))
                .put("time", report.time().toString())
                .put("source", report.source())
                .put("state_database", report.state().getStateDatabase().toLowerCase(Locale.ROOT))
                .put("different_blocks", report.differentBlocks())
                .put("cpu_seconds", tenths(report.state().getCpuNanos() / 1e9))
                .put("peak_memory_bytes", report.state().getPeakMemoryBytes())
                .put("disk_bytes", report.diskBytes())
                .put("takeover_seconds", tenths(report.takeoverSeconds()))
                .put("adoption_seconds", report.hasDifferences() ? null : tenths(report.adoptionSeconds()));
        report.obstacles().forEach(json.putArray("obstacles")::add);
        report.refusals().forEach(json.putArray("refusals")::add);
        ArrayNode channels = json.putArray("channels");
        report.channels().forEach(channel -> channels.add(of(channel)));
        ReportPage.NOT_COMPARED.forEach(json.putArray("not_compared")::add);
        return json;
    }

    private static ObjectNode of(ShadowReport.Channel channel) {
        Tally tally = channel.tally();
        ObjectNode json = Json.object()
                .put("channel", channel.name().name())
                .put("problem", channel.problem().orElse(null))
                .put("first_block", channel.first())
                .put("height", channel.height())
                .put("go_height", channel.goHeight())
                .put("compared_blocks", tally.getComparedBlocks())
                .put("compared_transactions", tally.getComparedTransactions())
                .put("compared_hashes", tally.getComparedHashes())
                .put("different_blocks", tally.getDifferentBlocks())
                .put("transactions_per_second", Math.round(channel.transactionsPerSecond()));
        new TreeMap<>(tally.getCodesMap()).forEach(json.putObject("codes")::put);
        tally.getDisputesList()
                .forEach(json.put("disputed_blocks", tally.getDisputedBlocks()).putArray("disputes")::add);
        ArrayNode differences = json.putArray("differences");
        for (Differences.InBlock block : channel.differences()) {
            ObjectNode entry = differences
                    .addObject()
                    .put("block", block.block())
                    .put("saved", block.saved().map(Path::toString).orElse(null));
            block.texts().forEach(entry.putArray("texts")::add);
        }
        ObjectNode state = json.putObject("state")
                .put("compared", tally.hasState())
                .put("failure", channel.snapshotFailure().orElse(null));
        if (tally.hasState()) {
            state.put("block", tally.getState().getBlock())
                    .put("keys", tally.getState().getKeys())
                    .put("different_keys", tally.getState().getDifferentKeys());
            tally.getState().getDifferencesList().forEach(state.putArray("differences")::add);
        }
        ArrayNode trusted = json.putArray("trusted");
        tally.getTrustedList()
                .forEach(blocks -> trusted.addObject()
                        .put("reason", blocks.getReason())
                        .put("blocks", blocks.getBlocks())
                        .put("transactions", blocks.getTransactions())
                        .put("first_block", blocks.getFirstBlock())
                        .put("last_block", blocks.getLastBlock()));
        json.set("contention", ConflictsCommand.json(channel.contention().toMessage()));
        ArrayNode invalid = json.putArray("newest_invalid");
        channel.invalid().forEach(explanation -> invalid.add(ExplainCommand.json(explanation.toMessage())));
        return json;
    }

    private static Double tenths(double value) {
        return Math.round(value * 10) / 10.0;
    }
}
