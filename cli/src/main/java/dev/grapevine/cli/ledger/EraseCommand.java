package dev.grapevine.cli.ledger;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Joiner;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.client.ErasureText;
import dev.grapevine.cli.console.Json;
import dev.grapevine.proto.admin.EraseRequest;
import dev.grapevine.proto.admin.EraseResult;
import dev.grapevine.proto.admin.ErasedLedger;
import dev.grapevine.proto.admin.LedgerOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Has a running peer remove purged private data from its files. */
@Command(
        name = "erase",
        description = {
            "Remove purged and expired private data from a running peer's files now, and name the backups that still hold purged data.",
            "This deletes a replaced Go peer's ledgers, and the ledgers that a restore or a repair has set aside, if they may hold such data and nothing else is only there.",
            "Only for administrators of the peer's organisation. The exit code is 1 if such data may remain outside the backups."
        },
        mixinStandardHelpOptions = true)
final class EraseCommand implements Callable<Integer> {
    @Mixin
    private ConnectionOptions node;

    @Option(
            names = {"-c", "--channel"},
            paramLabel = "NAME",
            description = "The only channel to erase; by default all channels.")
    private @Nullable String only;

    @Option(
            names = "--accept-loss",
            description =
                    "Also delete old ledgers that have the only copy of other data. Run the command without this option first, to see what would be lost.")
    private boolean acceptsLoss;

    @Override
    public Integer call() {
        EraseRequest.Builder request = EraseRequest.newBuilder().setAcceptLoss(acceptsLoss);
        if (only != null) {
            request.setChannel(only);
        }
        EraseResult result =
                node.operate(LedgerOperation.newBuilder().setErase(request)).getErase();
        boolean isComplete =
                result.getLedgersList().stream().allMatch(ledger -> new ErasureText(ledger.getStatus()).isComplete());
        ObjectNode json =
                Json.object().put("complete", isComplete).put("backup_directory", result.getBackupDirectory());
        ArrayNode ledgers = json.putArray("ledgers");
        List<String> lines = new ArrayList<>();
        for (ErasedLedger ledger : result.getLedgersList()) {
            ErasureText status = new ErasureText(ledger.getStatus());
            ObjectNode entry = ledgers.addObject().put("channel", ledger.getChannel());
            status.addTo(entry);
            ledger.getBackupsList().forEach(entry.putArray("backups")::add);
            lines.add(ledger.getChannel() + ": " + status.text());
            if (ledger.getBackupsCount() > 0) {
                lines.add("  these backups in " + result.getBackupDirectory() + " still hold purged data: "
                        + Joiner.on(", ").join(ledger.getBackupsList()) + "; make a new backup, and delete them");
            }
        }
        node.print(json, lines.isEmpty() ? "this peer has no ledgers" : String.join("\n", lines));
        return isComplete ? 0 : 1;
    }
}
