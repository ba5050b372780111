package dev.grapevine.cli.ledger;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.channel.ChannelOption;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.console.Json;
import dev.grapevine.proto.admin.LedgerOperation;
import dev.grapevine.proto.admin.RebindRequest;
import dev.grapevine.proto.admin.RebindResult;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Has a running peer give up a ledger's archive, or accept another one. */
@Command(
        name = "rebind",
        description = {
            "Make a channel's ledger use the currently configured archive for pruned blocks, or no archive if none is"
                    + " configured.",
            "Only for administrators of the peer's organisation. If blocks would be lost, the command names them,"
                    + " changes nothing and exits with 1, unless you give --accept-loss. It never deletes an archived"
                    + " block."
        },
        mixinStandardHelpOptions = true)
final class RebindCommand implements Callable<Integer> {
    @Mixin
    private ConnectionOptions node;

    @Mixin
    private ChannelOption channel;

    @Option(
            names = "--accept-loss",
            description = "Give up the pruned blocks that the configured archive lacks, and all earlier blocks.")
    private boolean acceptLoss;

    @Option(names = "--dry-run", description = "Only show what would change.")
    private boolean dryRun;

    @Override
    public Integer call() {
        RebindRequest.Builder request = RebindRequest.newBuilder()
                .setChannel(channel.name())
                .setDryRun(dryRun)
                .setAcceptLoss(acceptLoss);
        RebindResult result =
                node.operate(LedgerOperation.newBuilder().setRebind(request)).getRebind();
        ObjectNode json = Json.object()
                .put("channel", channel.name())
                .put("applied", result.getApplied())
                .put("former_archive", result.getFormerArchive())
                .put("archive", result.getArchive())
                .put("first_block", result.getFirstAfter())
                .put("lost_blocks", Math.max(0, result.getFirstAfter() - result.getFirstBefore()));
        node.print(json, text(result));
        return result.getApplied() || dryRun ? 0 : 1;
    }

    private String text(RebindResult result) {
        boolean done = result.getApplied();
        List<String> lines = new ArrayList<>();
        lines.add(channel.name() + (done ? " is" : " would be") + " bound to "
                + (result.getArchive().isEmpty()
                        ? "no archive, so that a pruning keeps no copy"
                        : result.getArchive()));
        if (result.getFirstAfter() > result.getFirstBefore()) {
            lines.add("blocks %d to %d in %s %s given up"
                    .formatted(
                            result.getFirstBefore(),
                            result.getFirstAfter() - 1,
                            result.getFormerArchive(),
                            done ? "are" : "would be"));
            lines.add(
                    "without them, this peer cannot serve their transactions or events, cannot rebuild the ledger, and"
                            + " needs a backup or a snapshot for a repair");
        } else {
            lines.add("no block " + (done ? "is" : "would be") + " lost; the first one is " + result.getFirstAfter());
        }
        if (!done && !dryRun) {
            lines.add("nothing has changed; restore the archive, or repeat the command with --accept-loss");
        }
        return String.join(System.lineSeparator(), lines);
    }
}
