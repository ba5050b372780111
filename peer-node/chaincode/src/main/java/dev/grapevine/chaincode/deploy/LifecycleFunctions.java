package dev.grapevine.chaincode.deploy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.CheckCommitReadinessResult;
import org.hyperledger.fabric.protos.peer.lifecycle.InstallChaincodeArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.InstallChaincodeResult;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryApprovedChaincodeDefinitionArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryApprovedChaincodeDefinitionResult;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryChaincodeDefinitionArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryChaincodeDefinitionResult;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryChaincodeDefinitionsArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryChaincodeDefinitionsResult;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryInstalledChaincodesArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryInstalledChaincodesResult;

/** The functions of {@code _lifecycle}, as an organisation's administrator calls them at one peer. A refusal is an unchecked exception. */
public interface LifecycleFunctions {
    /** How peers refuse an approval that changes nothing. */
    Pattern UNCHANGED = Pattern.compile("(?m)attempted to redefine .* for namespace \\S+( with unchanged content)?$");

    String channel();

    String mspId();

    /** Calls a function in a channel, or outside all channels if the name is empty. */
    <T> T ask(String inChannel, String function, MessageLite arguments, Parser<T> result);

    /** Calls a function in the channel, and returns nothing if the function fails. */
    <T> Optional<T> ifAnswered(String function, MessageLite arguments, Parser<T> result);

    /** Has these organisations endorse a call, or any that suffice if the list is empty, and waits for its commit. */
    void submit(String function, MessageLite arguments, List<String> organisations);

    /** The ids of the installed packages. */
    default List<String> installed() {
        return ask(
                        "",
                        "QueryInstalledChaincodes",
                        QueryInstalledChaincodesArgs.getDefaultInstance(),
                        QueryInstalledChaincodesResult.parser())
                .getInstalledChaincodesList()
                .stream()
                .map(QueryInstalledChaincodesResult.InstalledChaincode::getPackageId)
                .toList();
    }

    /** Installs a package; false if the peer has it already. Only for administrators of the peer's organisation. */
    default boolean install(String id, ByteString file) {
        if (installed().contains(id)) {
            return false;
        }
        var arguments = InstallChaincodeArgs.newBuilder().setChaincodeInstallPackage(file);
        ask("", "InstallChaincode", arguments.build(), InstallChaincodeResult.parser());
        return true;
    }

    /** The definitions in force, by name. */
    default Map<String, QueryChaincodeDefinitionsResult.ChaincodeDefinition> definitions() {
        Map<String, QueryChaincodeDefinitionsResult.ChaincodeDefinition> byName = new TreeMap<>();
        var arguments = QueryChaincodeDefinitionsArgs.getDefaultInstance();
        ask(channel(), "QueryChaincodeDefinitions", arguments, QueryChaincodeDefinitionsResult.parser())
                .getChaincodeDefinitionsList()
                .forEach(definition -> byName.put(definition.getName(), definition));
        return byName;
    }

    /** Returns the committed definition of a chaincode, in the form in which it is approved. */
    default Optional<ApproveChaincodeDefinitionForMyOrgArgs> committed(String name) {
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

    /** The arguments of a commit and of its check are encoded like an approval without the package. */
    private static MessageLite withoutPackage(ApproveChaincodeDefinitionForMyOrgArgs definition) {
        return definition.toBuilder().clearSource().build();
    }

    /** Which organisations have approved a definition, which is to be the next. */
    default Map<String, Boolean> approvals(ApproveChaincodeDefinitionForMyOrgArgs definition) {
        var result =
                ask(channel(), "CheckCommitReadiness", withoutPackage(definition), CheckCommitReadinessResult.parser());
        return new TreeMap<>(result.getApprovalsMap());
    }

    /** Which organisations have approved the definition in force. */
    default Map<String, Boolean> approvalsInForce(String name) {
        var arguments = QueryChaincodeDefinitionArgs.newBuilder().setName(name).build();
        var result = ask(channel(), "QueryChaincodeDefinition", arguments, QueryChaincodeDefinitionResult.parser());
        return new TreeMap<>(result.getApprovalsMap());
    }

    /** Returns what the caller's organisation has approved for a sequence; empty if the peer has no such private data. */
    default Optional<ApproveChaincodeDefinitionForMyOrgArgs> approval(String name, long sequence) {
        var arguments = QueryApprovedChaincodeDefinitionArgs.newBuilder()
                .setName(name)
                .setSequence(sequence)
                .build();
        return ifAnswered(
                        "QueryApprovedChaincodeDefinition", arguments, QueryApprovedChaincodeDefinitionResult.parser())
                .map(approval -> asApproval(name, approval));
    }

    /** Approves a definition for the caller's organisation, and waits for the commit; false if exactly this approval exists. */
    default boolean approve(ApproveChaincodeDefinitionForMyOrgArgs definition) {
        try {
            submit("ApproveChaincodeDefinitionForMyOrg", definition, List.of(mspId()));
            return true;
        } catch (RuntimeException refusal) {
            if (UNCHANGED.matcher(String.valueOf(refusal.getMessage())).find()) {
                return false;
            }
            throw refusal;
        }
    }

    /** Commits a definition that enough organisations have approved, and waits until it is in force. */
    default void commit(ApproveChaincodeDefinitionForMyOrgArgs definition, List<String> organisations) {
        submit("CommitChaincodeDefinition", withoutPackage(definition), organisations);
    }
}
