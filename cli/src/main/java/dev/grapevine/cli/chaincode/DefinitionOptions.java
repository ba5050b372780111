package dev.grapevine.cli.chaincode;

import dev.grapevine.base.Printable;
import dev.grapevine.chaincode.deploy.CollectionsFile;
import dev.grapevine.chaincode.deploy.Deployment;
import dev.grapevine.chaincode.deploy.PolicyText;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.WrongUsage;
import java.nio.file.Path;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The definition of a chaincode, on which all organisations agree. An option that is left out keeps its value. */
final class DefinitionOptions {
    @Option(
            names = {"-n", "--chaincode", "--name"},
            required = true,
            paramLabel = "NAME",
            description = "The chaincode's name in the channel.")
    private String name = "";

    @Option(
            names = {"-v", "--chaincode-version"},
            paramLabel = "VERSION",
            description = "The version; " + Deployment.FIRST_VERSION + " in the first deployment.")
    private @Nullable String version;

    @Option(
            names = "--policy",
            paramLabel = "POLICY",
            description = "The endorsement policy, such as \"AND('Org1MSP.peer','Org2MSP.peer')\", or the path of"
                    + " a channel policy; /Channel/Application/Endorsement in the first deployment.")
    private @Nullable String policy;

    @Option(
            names = "--collections",
            paramLabel = "FILE",
            description = "The private data collections, in the JSON format of Fabric's --collections-config.")
    private @Nullable Path collections;

    @Option(names = "--init-required", description = "Require an Init call for each version.")
    private @Nullable Boolean initRequired;

    @Option(names = "--no-init-required", description = "Undo --init-required.")
    private boolean noInitRequired;

    String name() {
        return name;
    }

    /** Whether the user has named the chaincode and said nothing else about its definition. */
    boolean isEmpty() {
        return version == null && policy == null && collections == null && initRequired == null && !noInitRequired;
    }

    /** Returns a definition with the given options in place of its values. */
    ApproveChaincodeDefinitionForMyOrgArgs applyTo(ApproveChaincodeDefinitionForMyOrgArgs base) {
        if (initRequired != null && noInitRequired) {
            throw new WrongUsage("--init-required and --no-init-required contradict each other");
        }
        ApproveChaincodeDefinitionForMyOrgArgs.Builder definition = base.toBuilder();
        if (version != null) {
            definition.setVersion(version);
        }
        if (policy != null) {
            try {
                definition.setValidationParameter(PolicyText.endorsement(policy).toByteString());
            } catch (IllegalArgumentException e) {
                throw new WrongUsage(Printable.reason(e), e);
            }
        }
        if (collections != null) {
            try {
                definition.setCollections(new CollectionsFile(collections).read());
            } catch (IllegalArgumentException e) {
                throw new CommandFailure(Printable.reason(e));
            }
        }
        if (initRequired != null || noInitRequired) {
            definition.setInitRequired(Boolean.TRUE.equals(initRequired));
        }
        return definition.build();
    }

    /** Returns the options with which another organisation gets from the committed definition to the wanted one. */
    String text(ApproveChaincodeDefinitionForMyOrgArgs committed, ApproveChaincodeDefinitionForMyOrgArgs wanted) {
        StringBuilder text = new StringBuilder("-n " + name + " -v " + wanted.getVersion());
        if (!wanted.getValidationParameter().equals(committed.getValidationParameter())) {
            text.append(" --policy \"" + Policies.text(wanted.getValidationParameter()) + "\"");
        }
        if (!wanted.getCollections().equals(committed.getCollections())) {
            text.append(" --collections " + (collections == null ? "FILE" : collections.getFileName()));
        }
        if (wanted.getInitRequired() != committed.getInitRequired()) {
            text.append(wanted.getInitRequired() ? " --init-required" : " --no-init-required");
        }
        return text.toString();
    }
}
