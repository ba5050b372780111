package dev.grapevine.cli.ledger;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.channel.ChannelOption;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.proto.admin.LedgerOperation;
import dev.grapevine.proto.admin.PruneRequest;
import dev.grapevine.proto.admin.PruneResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Has a running peer remove its oldest blocks. */
@Command(
        name = "prune",
        description = {
            "Remove the oldest blocks of a channel from a running peer, and free their disk space.",
            "Only for administrators of its organisation. The state, the history of keys, transaction IDs and"
                    + " private data stay. If the command is interrupted, run it again."
        },
        mixinStandardHelpOptions = true)
final class PruneCommand implements Runnable {
    @Mixin
    private ConnectionOptions node;

    @Mixin
    private ChannelOption channel;

    @Option(names = "--below", paramLabel = "N", description = "Remove the blocks before block N.")
    private @Nullable Long below;

    @Option(names = "--keep", paramLabel = "N", description = "Remove all but the newest N blocks, instead of --below.")
    private @Nullable Long keep;

    @Option(
            names = "--archive",
            paramLabel = "DIR",
            description = "First write the blocks to DIR/CHANNEL, which is an absolute path on the peer. By default"
                    + " they go to the peer's configured archive, if it has one.")
    private String archive = "";

    @Option(names = "--dry-run", description = "Only show what would be freed and lost.")
    private boolean dryRun;

    @Override
    public void run() {
        PruneResult result =
                node.operate(LedgerOperation.newBuilder().setPrune(request())).getPrune();
        ObjectNode json = Json.object()
                .put("channel", channel.name())
                .put("dry_run", dryRun)
                .put("first_block", result.getFirstAfter())
                .put("blocks", result.getFirstAfter() - result.getFirstBefore())
                .put("transactions", result.getTransactions())
                .put("block_bytes", result.getBlockBytes())
                .put("history_bytes", result.getHistoryBytes());
        if (!dryRun) {
            json.put("remaining_bytes", result.getRemainingBytes());
        }
        if (!result.getArchive().isEmpty()) {
            json.put("archive", result.getArchive());
        }
        node.print(json, text(result));
    }

    private PruneRequest.Builder request() {
        PruneRequest.Builder request = PruneRequest.newBuilder()
                .setChannel(channel.name())
                .setArchive(archive)
                .setDryRun(dryRun);
        if (below != null && keep == null && below >= 0) {
            return request.setBelow(below);
        }
        if (keep != null && below == null && keep >= 1) {
            return request.setKeep(keep);
        }
        throw new WrongUsage("give either --below with a block number, or --keep with at least 1");
    }

    private String text(PruneResult result) {
        if (result.getFirstAfter() == result.getFirstBefore()) {
            return "nothing to prune: " + channel.name() + " begins with block " + result.getFirstAfter();
        }
        List<String> lines = new ArrayList<>();
        lines.add("%s blocks %d to %d of %s: %d transactions, %s"
                .formatted(
                        dryRun ? "would prune" : "pruned",
                        result.getFirstBefore(),
                        result.getFirstAfter() - 1,
                        channel.name(),
                        result.getTransactions(),
                        size(result.getBlockBytes())));
        if (result.getHistoryBytes() > 0) {
            lines.add(size(result.getHistoryBytes()) + " of their values " + (dryRun ? "would stay" : "stay")
                    + " in the history of keys");
        }
        if (!result.getArchive().isEmpty()) {
            lines.add("the blocks " + (dryRun ? "would be" : "are") + " archived in " + result.getArchive());
        }
        lines.add(dryRun ? loss(result) : "the remaining blocks take " + size(result.getRemainingBytes()));
        return String.join(System.lineSeparator(), lines);
    }

    private static String loss(PruneResult result) {
        return result.getServed()
                ? "this peer would serve these blocks from the archive, and could no longer roll back or reset its ledgers"
                : "this peer would no longer serve these blocks, their transactions or their events, and could no"
                        + " longer rebuild, roll back or reset its ledgers";
    }

    private static String size(long bytes) {
        return bytes < 1 << 20
                ? String.format(Locale.ROOT, "%.1f KiB", bytes / 1024.0)
                : String.format(Locale.ROOT, "%.1f MiB", bytes / (1024.0 * 1024));
    }
}
