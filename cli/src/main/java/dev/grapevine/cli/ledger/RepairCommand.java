package dev.grapevine.cli.ledger;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.base.Printable;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.DurationText;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.cli.node.NodeCommand;
import dev.grapevine.cli.user.PeerUser;
import dev.grapevine.ledger.audit.AuditText;
import dev.grapevine.peer.PeerOptions;
import dev.grapevine.peer.StoppedPeer;
import dev.grapevine.peer.config.PeerConfiguration;
import dev.grapevine.peer.maintenance.Repairs;
import dev.grapevine.proto.admin.LedgerOperation;
import dev.grapevine.proto.admin.RepairRequest;
import dev.grapevine.proto.admin.RepairResult;
import dev.grapevine.proto.admin.RepairedLedger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Repairs the damaged ledgers of a running or a stopped peer. */
@Command(
        name = "repair",
        description = {
            "Check a peer's ledgers, and repair the damaged ones.",
            "The peer fetches damaged blocks and private data from other nodes, and recomputes the state and indexes. A"
                    + " channel is closed during its repair.",
            "Only for administrators of the peer's organisation. Interrupting the command is safe. The exit code is 1"
                    + " if anything is still damaged, missing or lost."
        },
        mixinStandardHelpOptions = true)
final class RepairCommand implements Callable<Integer> {
    @Mixin
    private ConnectionOptions node;

    @Option(
            names = {"-c", "--channel"},
            paramLabel = "NAME",
            description = "The only channel to repair; by default all channels.")
    private @Nullable String only;

    @Option(
            names = "--snapshot",
            paramLabel = "DIR",
            description =
                    "Begin with this snapshot, which is an absolute path on the peer, instead of the genesis block.")
    private @Nullable String snapshot;

    @Option(
            names = "--backup",
            paramLabel = "N",
            arity = "0..1",
            fallbackValue = "0",
            description = "Begin with backup N in the peer's ledger.backups.rootDir instead of the genesis block."
                    + " Without N, use the newest backup.")
    private @Nullable Long backup;

    @Option(
            names = {"--timeout", "--wait"},
            paramLabel = "DURATION",
            defaultValue = "60s",
            description =
                    "Stop waiting for other peers' private data after this long without progress (${DEFAULT-VALUE})."
                            + " The peer keeps asking afterwards.")
    private Duration timeout;

    @Option(names = "--stopped", description = "Repair a stopped peer on this machine instead of calling a peer.")
    private boolean stopped;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "With --stopped: the peer's core.yaml; by default the one in FABRIC_CFG_PATH or the current"
                    + " directory.")
    private @Nullable Path config;

    @Override
    public Integer call() {
        RepairRequest request = request();
        RepairResult result = stopped
                ? ofStopped(request)
                : node.operate(LedgerOperation.newBuilder().setRepair(request)).getRepair();
        boolean whole = result.getDamagedPackagesCount() == 0
                && result.getLedgersList().stream().allMatch(Repairs::isWhole);
        ObjectNode json = Json.object().put("whole", whole);
        ArrayNode ledgers = json.putArray("ledgers");
        List<String> lines = new ArrayList<>();
        for (RepairedLedger ledger : result.getLedgersList()) {
            ledgers.add(json(ledger));
            lines.addAll(text(ledger));
            ledger.getKeptList()
                    .forEach(kept -> lines.add("  the damaged files stay in " + kept
                            + ", where purges do not reach; delete them when you no longer need them"));
        }
        result.getDamagedPackagesList().forEach(json.putArray("damaged_packages")::add);
        lines.addAll(result.getDamagedPackagesList());
        node.print(json, lines.isEmpty() ? "this peer has no ledgers" : String.join("\n", lines));
        return whole ? 0 : 1;
    }

    private RepairRequest request() {
        if (config != null && !stopped) {
            throw new WrongUsage("--config needs --stopped; a running peer is selected with --peer");
        }
        if ((snapshot != null && backup != null) || (only == null && (snapshot != null || backup != null))) {
            throw new WrongUsage("give either --snapshot or --backup, together with --channel");
        }
        if (timeout.isNegative() || (backup != null && backup < 0)) {
            throw new WrongUsage("--timeout and --backup must not be negative");
        }
        RepairRequest.Builder request = RepairRequest.newBuilder().setWaitSeconds(DurationText.seconds(timeout));
        Optional.ofNullable(only).ifPresent(request::setChannel);
        Optional.ofNullable(snapshot).ifPresent(request::setSnapshot);
        Optional.ofNullable(backup).ifPresent(request::setBackup);
        return request.build();
    }

    private RepairResult ofStopped(RepairRequest request) {
        PeerConfiguration configuration = NodeCommand.configuration(config);
        try {
            PeerOptions options = PeerOptions.of(configuration);
            PeerUser user = PeerUser.toChange(NodeCommand.coreYaml(config), configuration);
            Optional.ofNullable(snapshot).map(Path::of).ifPresent(user::reading);
            user.become();
            return node.output().following("starting", progress -> {
                try {
                    return StoppedPeer.repair(options, request, progress);
                } catch (IOException e) {
                    throw new CommandFailure(Printable.reason(e));
                }
            });
        } catch (UncheckedIOException | IllegalArgumentException e) {
            throw new CommandFailure(Printable.reason(e));
        }
    }

    private List<String> text(RepairedLedger ledger) {
        String channel = ledger.getChannel();
        if (!ledger.getFailure().isEmpty()) {
            return List.of(channel + " is not repaired: " + ledger.getFailure());
        }
        AuditOutput audit = new AuditOutput(ledger.getPrivateState());
        List<String> lines = new ArrayList<>();
        lines.add(
                ledger.getRebuilt()
                        ? "%s is repaired: it has blocks %d to %d, of which %d were fetched; %d private write sets were kept"
                                .formatted(
                                        channel,
                                        ledger.getFirstBlock(),
                                        ledger.getHeight() - 1,
                                        ledger.getFetchedBlocks(),
                                        ledger.getRestoredSets())
                        : channel + (audit.hasFailed() ? " has intact files" : " is intact"));
        if (ledger.getHeight() < ledger.getFormerHeight()) {
            lines.add("  blocks %d to %d are missing; the peer endorses nothing until it has them again"
                    .formatted(ledger.getHeight(), ledger.getFormerHeight() - 1));
        }
        if (ledger.getMissingSets() > 0) {
            lines.add("  " + ledger.getMissingSets() + " private write sets are missing; "
                    + (stopped ? "the peer asks other members when it runs" : "the peer keeps asking other members")
                    + ":");
            ledger.getMissingList()
                    .forEach(set -> lines.add("    %d:%d\t%s/%s"
                            .formatted(set.getBlock(), set.getTransaction(), set.getChaincode(), set.getCollection())));
            if (ledger.getMissingCount() < ledger.getMissingSets()) {
                lines.add("    and " + (ledger.getMissingSets() - ledger.getMissingCount()) + " more");
            }
        }
        if (!ledger.getDropped().isEmpty()) {
            lines.add("  " + ledger.getDropped());
        }
        lines.addAll(audit.lines());
        if (ledger.getRebuilt() && Repairs.isWhole(ledger) && new AuditText(ledger.getPrivateState()).isComplete()) {
            lines.add(ledger.getTransientStoreInDoubt() ? "  nothing is lost that was committed" : "  nothing is lost");
        }
        if (ledger.getTransientStoreInDoubt()) {
            lines.add("  the transient store may have lost write sets; 'grapevine ledger missing' lists them once their"
                    + " transactions are committed");
        }
        return lines;
    }

    private static ObjectNode json(RepairedLedger ledger) {
        ObjectNode json = Json.object().put("channel", ledger.getChannel());
        ledger.getKeptList().forEach(json.putArray("damaged_files")::add);
        if (!ledger.getFailure().isEmpty()) {
            return json.put("failure", ledger.getFailure());
        }
        json.put("rebuilt", ledger.getRebuilt())
                .put("first_block", ledger.getFirstBlock())
                .put("height", ledger.getHeight())
                .put("missing_blocks", Math.max(0, ledger.getFormerHeight() - ledger.getHeight()))
                .put("fetched_blocks", ledger.getFetchedBlocks())
                .put("kept_sets", ledger.getRestoredSets())
                .put("missing_sets", ledger.getMissingSets())
                .put("dropped", ledger.getDropped())
                .put("transient_store_in_doubt", ledger.getTransientStoreInDoubt());
        new AuditOutput(ledger.getPrivateState()).addTo(json);
        ArrayNode missing = json.putArray("missing");
        ledger.getMissingList()
                .forEach(set -> missing.addObject()
                        .put("block", set.getBlock())
                        .put("transaction", set.getTransaction())
                        .put("chaincode", set.getChaincode())
                        .put("collection", set.getCollection()));
        return json;
    }
}
