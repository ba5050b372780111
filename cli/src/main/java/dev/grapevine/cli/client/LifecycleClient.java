package dev.grapevine.cli.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import dev.grapevine.cli.CommandFailure;
import dev.grapevine.ledger.simulator.Simulator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.CheckCommitReadinessArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.CheckCommitReadinessResult;
import org.hyperledger.fabric.protos.peer.lifecycle.CommitChaincodeDefinitionArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.GetInstalledChaincodePackageArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.GetInstalledChaincodePackageResult;
import org.hyperledger.fabric.protos.peer.lifecycle.InstallChaincodeArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryApprovedChaincodeDefinitionArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryApprovedChaincodeDefinitionResult;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryApprovedChaincodeDefinitionsResult;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryApprovedChaincodeDefinitionsResult.ApprovedChaincodeDefinition;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryChaincodeDefinitionArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryChaincodeDefinitionResult;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryChaincodeDefinitionsArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryChaincodeDefinitionsResult;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryInstalledChaincodesArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryInstalledChaincodesResult;

/** Installs, approves and commits chaincodes at a peer. */
public record LifecycleClient(Connection connection, String channel) {
    private static final String LIFECYCLE = "_lifecycle";

    /** How peers refuse an approval that changes nothing. */
    private static final Pattern UNCHANGED =
            Pattern.compile("(?m)attempted to redefine .* for namespace \\S+( with unchanged content)?$");

    private ByteString ask(String inChannel, String function, MessageLite arguments) {
        return new PeerClient(connection).query(inChannel, LIFECYCLE, function, arguments.toByteString());
    }

    /** The ids of the installed packages. */
    public List<String> installed() {
        return PeerClient.parse(
                        ask("", "QueryInstalledChaincodes", QueryInstalledChaincodesArgs.getDefaultInstance()),
                        QueryInstalledChaincodesResult.parser())
                .getInstalledChaincodesList()
                .stream()
                .map(QueryInstalledChaincodesResult.InstalledChaincode::getPackageId)
                .toList();
    }

    /** Installs a package; false if the peer has it already. Only for administrators of the peer's organisation. */
    public boolean install(String id, ByteString file) {
        if (installed().contains(id)) {
            return false;
        }
        ask(
                "",
                "InstallChaincode",
                InstallChaincodeArgs.newBuilder()
                        .setChaincodeInstallPackage(file)
                        .build());
        return true;
    }

    /** The definitions in force, by name. */
    public Map<String, QueryChaincodeDefinitionsResult.ChaincodeDefinition> definitions() {
        Map<String, QueryChaincodeDefinitionsResult.ChaincodeDefinition> byName = new TreeMap<>();
        PeerClient.parse(
                        ask(channel, "QueryChaincodeDefinitions", QueryChaincodeDefinitionsArgs.getDefaultInstance()),
                        QueryChaincodeDefinitionsResult.parser())
                .getChaincodeDefinitionsList()
                .forEach(definition -> byName.put(definition.getName(), definition));
        return byName;
    }

    /** Returns an installed package; empty if the peer does not have it. */
    public Optional<ByteString> installedPackage(String id) {
        if (!installed().contains(id)) {
            return Optional.empty();
        }
        ByteString answer = ask(
                "",
                "GetInstalledChaincodePackage",
                GetInstalledChaincodePackageArgs.newBuilder().setPackageId(id).build());
        return Optional.of(PeerClient.parse(answer, GetInstalledChaincodePackageResult.parser())
                .getChaincodeInstallPackage());
    }

    /** Returns the committed definition of a chaincode, in the form in which it is approved. */
    public Optional<ApproveChaincodeDefinitionForMyOrgArgs> committed(String name) {
        return Optional.ofNullable(definitions().get(name)).map(definition -> asApproval(name, definition));
    }

    /** Fabric's messages for a definition have fields of equal names and different numbers. */
    private static ApproveChaincodeDefinitionForMyOrgArgs asApproval(String name, Message definition) {
        ApproveChaincodeDefinitionForMyOrgArgs.Builder approval =
                ApproveChaincodeDefinitionForMyOrgArgs.newBuilder().setName(name);
        definition
                .getAllFields()
                .forEach((field, value) ->
                        approval.setField(approval.getDescriptorForType().findFieldByName(field.getName()), value));
        return approval.build();
    }

    /** Which organisations have approved a definition, which is to be the next. */
    public Map<String, Boolean> approvals(ApproveChaincodeDefinitionForMyOrgArgs definition) {
        return new TreeMap<>(PeerClient.parse(
                        ask(
                                channel,
                                "CheckCommitReadiness",
                                PeerClient.parse(
                                        definition.toBuilder()
                                                .clearSource()
                                                .build()
                                                .toByteString(),
                                        CheckCommitReadinessArgs.parser())),
                        CheckCommitReadinessResult.parser())
                .getApprovalsMap());
    }

    /** Which organisations have approved the definition in force. */
    public Map<String, Boolean> approvalsInForce(String name) {
        return new TreeMap<>(PeerClient.parse(
                        ask(
                                channel,
                                "QueryChaincodeDefinition",
                                QueryChaincodeDefinitionArgs.newBuilder()
                                        .setName(name)
                                        .build()),
                        QueryChaincodeDefinitionResult.parser())
                .getApprovalsMap());
    }

    /** Returns what the caller's organisation has approved for a sequence; empty if the peer has no such private data. */
    public Optional<ApproveChaincodeDefinitionForMyOrgArgs> approval(String name, long sequence) {
        return ifAnswered(
                        "QueryApprovedChaincodeDefinition",
                        QueryApprovedChaincodeDefinitionArgs.newBuilder()
                                .setName(name)
                                .setSequence(sequence)
                                .build())
                .map(answer ->
                        asApproval(name, PeerClient.parse(answer, QueryApprovedChaincodeDefinitionResult.parser())));
    }

    /**
     * All that the caller's organisation has approved; none from a Go peer of v2, which lacks this function.
     *
     * @throws CommandFailure if the peer lacks the private data of an approval
     */
    public List<ApprovedChaincodeDefinition> approved() {
        Response response = new PeerClient(connection)
                .respond(channel, LIFECYCLE, "QueryApprovedChaincodeDefinitions", ByteString.EMPTY);
        if (response.getMessage().contains(Simulator.NOT_AVAILABLE)) {
            PeerClient.requireSuccess(response);
        }
        return response.getStatus() == PeerClient.OK
                ? PeerClient.parse(response.getPayload(), QueryApprovedChaincodeDefinitionsResult.parser())
                        .getApprovedChaincodeDefinitionsList()
                : List.of();
    }

    private Optional<ByteString> ifAnswered(String function, MessageLite arguments) {
        Response response = new PeerClient(connection).respond(channel, LIFECYCLE, function, arguments.toByteString());
        return response.getStatus() == PeerClient.OK ? Optional.of(response.getPayload()) : Optional.empty();
    }

    /** Approves a definition for the caller's organisation, and waits for the commit; false if exactly this approval exists. */
    public boolean approve(ApproveChaincodeDefinitionForMyOrgArgs definition) {
        try {
            submit("ApproveChaincodeDefinitionForMyOrg", definition, List.of(connection.mspId()));
            return true;
        } catch (CommandFailure refusal) {
            if (UNCHANGED.matcher(String.valueOf(refusal.getMessage())).find()) {
                return false;
            }
            throw refusal;
        }
    }

    /** Commits a definition that enough organisations have approved, and waits until it is in force. */
    public void commit(ApproveChaincodeDefinitionForMyOrgArgs definition, List<String> organisations) {
        submit(
                "CommitChaincodeDefinition",
                PeerClient.parse(
                        definition.toBuilder().clearSource().build().toByteString(),
                        CommitChaincodeDefinitionArgs.parser()),
                organisations);
    }

    private void submit(String function, MessageLite arguments, List<String> organisations) {
        GatewayClient gateway = new GatewayClient(connection, channel);
        ChaincodeInput input = ChaincodeInput.newBuilder()
                .addArgs(ByteString.copyFromUtf8(function))
                .addArgs(arguments.toByteString())
                .build();
        long unused =
                gateway.commit(gateway.endorse(new GatewayClient.Call(LIFECYCLE, input, Map.of()), organisations));
    }
}
