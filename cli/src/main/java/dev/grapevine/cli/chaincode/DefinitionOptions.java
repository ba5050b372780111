package dev.grapevine.cli.chaincode;

import java.nio.file.Path;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The definition of a chaincode, for which all organisations give the same options. */
final class DefinitionOptions {
    @Option(
            names = {"-n", "--name"},
            required = true,
            paramLabel = "NAME",
            description = "How the chaincode is called in the channel.")
    private String name = "";

    @Option(
            names = {"-v", "--chaincode-version"},
            paramLabel = "VERSION",
            defaultValue = "1.0",
            description = "The version; all organisations give the same (${DEFAULT-VALUE}).")
    private String version = "";

    @Option(
            names = "--policy",
            paramLabel = "POLICY",
            description =
                    "Who has to endorse, such as \"AND('Org1MSP.peer','Org2MSP.peer')\", or the path of a policy of the"
                            + " channel; without it /Channel/Application/Endorsement.")
    private @Nullable String policy;

    @Option(
            names = "--collections",
            paramLabel = "FILE",
            description = "The collections of private data, in the JSON file that Fabric's commands take.")
    private @Nullable Path collections;

    @Option(names = "--init-required", description = "Whether a first call has to initialise each version.")
    private boolean initRequired;

    String name() {
        return name;
    }

    String label() {
        return name + "_" + version;
    }

    /** The definition without sequence and package. */
    ApproveChaincodeDefinitionForMyOrgArgs.Builder definition() {
        ApproveChaincodeDefinitionForMyOrgArgs.Builder definition = ApproveChaincodeDefinitionForMyOrgArgs.newBuilder()
                .setName(name)
                .setVersion(version)
                .setInitRequired(initRequired);
        if (policy != null) {
            definition.setValidationParameter(PolicyText.endorsement(policy).toByteString());
        }
        return collections == null ? definition : definition.setCollections(CollectionsFile.read(collections));
    }

    /** The options for another organisation's shell. */
    String text() {
        return "-n " + name + " -v " + version
                + (policy == null ? "" : " --policy \"" + policy.replace('"', '\'') + "\"")
                + (collections == null ? "" : " --collections " + collections.getFileName())
                + (initRequired ? " --init-required" : "");
    }
}
