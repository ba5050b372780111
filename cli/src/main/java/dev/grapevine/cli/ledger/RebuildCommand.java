package dev.grapevine.cli.ledger;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.channel.ChannelOption;
import dev.grapevine.cli.client.AdminClient;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Json;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.lifecycle.Operation;
import dev.grapevine.proto.admin.ChannelCondition;
import dev.grapevine.proto.admin.ChannelStatusResponse;
import dev.grapevine.proto.admin.LedgerOperation;
import dev.grapevine.proto.admin.PrivateStateAudit;
import dev.grapevine.proto.admin.VerifiedLedger;
import dev.grapevine.proto.admin.VerifyRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Has a node validate what it has stored once more. */
@Command(
        name = "rebuild",
        description = {
            "Validate a channel's stored blocks again, and rebuild its state and indexes.",
            "Only for administrators of the peer's organisation. The peer first checks the ledger, and refuses to"
                    + " rebuild a damaged ledger.",
            "During the rebuild, the peer receives blocks, but refuses state queries. Clients wait for each block"
                    + " from --from on until it is validated again. The command waits for the end. Once begun, the"
                    + " rebuild continues even if you interrupt the command or restart the peer.",
            "The exit code is 1 if the final audit of private data fails or cannot run."
        },
        mixinStandardHelpOptions = true)
final class RebuildCommand implements Callable<Integer> {
    private static final Duration LOOK = Duration.ofMillis(500);
    private static final String NO_SUCH_AUDIT = "the peer's version has no such audit";

    @Mixin
    private ConnectionOptions node;

    @Mixin
    private ChannelOption channel;

    @Option(
            names = "--from",
            paramLabel = "N",
            defaultValue = "0",
            description = "The first block to validate again (${DEFAULT-VALUE}). Earlier blocks keep their"
                    + " validation codes, which is much faster.")
    private long from;

    @Option(
            names = "--apply-release",
            description =
                    "Validate the blocks from --from on as the release in ledger.fabricRelease does, which may change"
                            + " their codes. Otherwise each block keeps the rules that it had.")
    private boolean appliesRelease;

    private volatile String progress = "checking the ledger for damage";

    @Override
    public Integer call() {
        long height;
        try (Connection connection = node.open(node.address())) {
            AdminClient admin = new AdminClient(connection);
            height = node.output().during(() -> progress, () -> {
                admin.rebuild(channel.name(), from, appliesRelease, status -> progress = status);
                return awaitEnd(admin);
            });
        }
        AuditOutput audit = new AuditOutput(audit());
        ObjectNode json = Json.object().put("channel", channel.name()).put("validated_height", height);
        audit.addTo(json);
        List<String> lines =
                new ArrayList<>(List.of("all " + height + " blocks of " + channel.name() + " are validated"));
        lines.addAll(audit.lines());
        node.print(json, String.join("\n", lines));
        String obstacle = audit.audit().getObstacle();
        return audit.hasFailed() || !(obstacle.isEmpty() || obstacle.equals(NO_SUCH_AUDIT)) ? 1 : 0;
    }

    /** The command reports the rebuild even if the peer is too old for the audit, or is busy with another operation. */
    private PrivateStateAudit audit() {
        String obstacle = NO_SUCH_AUDIT;
        VerifyRequest.Builder request = VerifyRequest.newBuilder()
                .setChannel(channel.name())
                .setMebibytesPerSecond(0)
                .setOnlyPrivateState(true);
        try {
            VerifiedLedger ledger = node.operate(LedgerOperation.newBuilder().setVerify(request))
                    .getVerify()
                    .getLedgers(0);
            if (ledger.hasPrivateState()) {
                return ledger.getPrivateState();
            }
        } catch (CommandFailure e) {
            obstacle = String.valueOf(e.getMessage());
        }
        return PrivateStateAudit.newBuilder().setObstacle(obstacle).build();
    }

    private long awaitEnd(AdminClient admin) {
        ChannelStatusResponse status;
        do {
            LockSupport.parkNanos(LOOK.toNanos());
            status = status(admin);
            progress = "validated " + status.getValidatedHeight() + " of " + status.getHeight() + " blocks";
            // The audit cannot run before the search for missing private data has ended.
        } while (status.getValidatedHeight() < status.getHeight() || has(status, Condition.SCANNING));
        return status.getHeight();
    }

    private static boolean has(ChannelStatusResponse status, Condition wanted) {
        return status.getConditionsList().stream()
                .anyMatch(condition -> condition.getName().equals(wanted.label()));
    }

    private ChannelStatusResponse status(AdminClient admin) {
        ChannelStatusResponse status = admin.status(channel.name(), refusal -> {
                    throw new CommandFailure(
                            "the ledger is being rebuilt, but the caller may not query the progress: " + refusal);
                })
                .orElseThrow(() -> new CommandFailure(node.address() + " does not report its progress"));
        requireProgress(channel.name(), status);
        return status;
    }

    /** Fails if a status shows that the rebuild has been given up. */
    static void requireProgress(String channel, ChannelStatusResponse status) {
        for (ChannelCondition condition : status.getConditionsList()) {
            // A ledger can be pruned only after its rebuild has ended.
            if (condition.getRefusedOperationsList().contains(Operation.REBUILD.label())
                    && !condition.getName().equals(Condition.LACKS_FIRST_BLOCKS.label())) {
                throw new CommandFailure("the rebuild cannot go on: channel " + channel + " " + condition.getReason()
                        + ". " + condition.getRemedy());
            }
        }
        // The peer reports the earlier obstacle until it has dropped the state.
        if (!status.getValidationObstacle().isEmpty() && !has(status, Condition.VALIDATING)) {
            throw new CommandFailure(status.getValidationObstacle());
        }
    }
}
