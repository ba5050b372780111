package dev.grapevine.cli.chaincode;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.channel.ChannelOption;
import dev.grapevine.cli.client.AdminClient;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.client.LifecycleClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Json;
import dev.grapevine.proto.admin.ChaincodeStatus;
import dev.grapevine.proto.admin.ChannelStatusResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryApprovedChaincodeDefinitionsResult.ApprovedChaincodeDefinition;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryChaincodeDefinitionsResult.ChaincodeDefinition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows how far each chaincode has come on a peer: installed, approved, committed, connected. */
@Command(
        name = "list",
        description = "List a channel's committed and approved chaincodes, the peer's connection to each, and"
                + " the installed packages. Only for administrators of its organisation.",
        mixinStandardHelpOptions = true)
final class ListCommand implements Runnable {
    @Mixin
    private ConnectionOptions node = new ConnectionOptions();

    @Mixin
    private ChannelOption channel = new ChannelOption();

    private final List<String> lines = new ArrayList<>();
    /** Is printed before the next entry, so that an empty section has no heading. */
    private String heading = "";

    @Override
    public void run() {
        node.tell(connection -> {
            LifecycleClient lifecycle = new LifecycleClient(connection, channel.name());
            Map<String, ChaincodeDefinition> committed = lifecycle.definitions();
            Optional<List<ChaincodeStatus>> running = new AdminClient(connection)
                    .status(channel.name(), refusal -> {})
                    .map(ChannelStatusResponse::getChaincodesList);
            ObjectNode json = Json.object();

            heading = "committed in " + channel.name() + ":";
            ArrayNode defined = json.putArray("defined");
            for (ChaincodeDefinition definition : committed.values()) {
                ObjectNode entry =
                        describe(defined, definition.getName(), definition.getVersion(), definition.getSequence());
                addApprovals(entry, lifecycle.approvalsInForce(definition.getName()));
                running.ifPresent(statuses -> addConnection(
                        entry,
                        statuses.stream()
                                .filter(status -> status.getName().equals(definition.getName()))
                                .findFirst()));
            }

            heading = "approved by " + connection.mspId() + " and not yet committed:";
            ArrayNode pending = json.putArray("approved");
            List<ApprovedChaincodeDefinition> approvals = List.of();
            CommandFailure unlisted = null;
            try {
                approvals = lifecycle.approved();
            } catch (CommandFailure e) {
                // The other parts show what a peer without its approvals can run.
                unlisted = new CommandFailure("the approved definitions are not listed, because " + e.getMessage(), e);
                json.remove("approved");
            }
            for (ApprovedChaincodeDefinition approval : approvals) {
                if (approval.getSequence()
                        > committed
                                .getOrDefault(approval.getName(), ChaincodeDefinition.getDefaultInstance())
                                .getSequence()) {
                    describe(pending, approval.getName(), approval.getVersion(), approval.getSequence());
                }
            }

            heading = "installed on " + node.address() + ":";
            List<String> installed = lifecycle.installed();
            installed.forEach(json.putArray("installed")::add);
            installed.forEach(id -> addEntry(id));
            node.print(
                    json,
                    lines.isEmpty()
                            ? "no chaincode is committed, approved or installed"
                            : String.join(System.lineSeparator(), lines));
            if (unlisted != null) {
                throw unlisted;
            }
        });
    }

    private void addEntry(String text) {
        if (!heading.isEmpty()) {
            lines.add(heading);
            heading = "";
        }
        lines.add("  " + text);
    }

    private ObjectNode describe(ArrayNode all, String name, String version, long sequence) {
        addEntry(name + ", version " + version + ", sequence " + sequence);
        return all.addObject().put("name", name).put("version", version).put("sequence", sequence);
    }

    private void addApprovals(ObjectNode entry, Map<String, Boolean> approvals) {
        List<String> agreed = approvals.entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .toList();
        agreed.forEach(entry.putArray("approved_by")::add);
        lines.add("    approved by " + String.join(", ", agreed));
    }

    private void addConnection(ObjectNode entry, Optional<ChaincodeStatus> here) {
        ChaincodeStatus status = here.orElse(ChaincodeStatus.newBuilder()
                .setFault("it does not run on this peer; chaincode deploy installs and approves it")
                .build());
        entry.put("package_id", status.getPackageId())
                .put("connected", status.getConnected())
                .put("phase", status.getPhase())
                .put("fault", status.getFault());
        String phase = status.getPhase().isEmpty() ? "" : status.getPhase() + ", ";
        lines.add("    " + phase + (status.getConnected() ? "connected to " + status.getPackageId() : "not connected")
                + (status.getFault().isEmpty() ? "" : ": " + status.getFault()));
    }
}
