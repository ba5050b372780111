package dev.grapevine.devnet.contract;

import com.google.common.base.Preconditions;
import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.deploy.CollectionsFile;
import dev.grapevine.chaincode.deploy.PackageFile;
import dev.grapevine.chaincode.install.PackageIndexes;
import dev.grapevine.chaincode.launch.JsonText;
import dev.grapevine.devnet.layout.Layout;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Pattern;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;

/**
 * The settings of a contract.
 *
 * @param directory holds the sources, indexes and collections, and is the contract's working directory
 * @param command runs the contract; empty if the contract is built from the directory
 * @param policy the serialised endorsement policy; empty for the channel's default
 * @param fixedCollections replaces any file of collections
 * @param channels empty for all channels
 * @param debugged whether the developer starts the first peer's process
 * @param sideEffects whether a transaction must not be simulated a second time
 */
public record ContractSpec(
        String name,
        Path directory,
        List<String> command,
        ByteString policy,
        Optional<Path> collections,
        Optional<CollectionConfigPackage> fixedCollections,
        List<String> channels,
        boolean debugged,
        Initialisation initialisation,
        boolean sideEffects) {
    public static final String VERSION = "1.0";

    /** The type of the installed package, which has the indexes and no code. */
    static final String PACKAGE_TYPE = "grapevine-dev";

    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9]+([-_][a-zA-Z0-9]+)*");

    /**
     * How a contract gets its first state.
     *
     * @param required whether the definition demands a call of {@code Init} before any other
     * @param firstCall the function and arguments that the network calls once in each channel; empty for no call
     */
    public record Initialisation(boolean required, List<String> firstCall) {
        public static final Initialisation NONE = new Initialisation(false, List.of());
    }

    /** The definition that the organisations approve, without its sequence, and the package that they install. */
    public record Definition(ApproveChaincodeDefinitionForMyOrgArgs approval, ByteString packageFile) {
        public String name() {
            return approval.getName();
        }

        public String packageId() {
            return approval.getSource().getLocalPackage().getPackageId();
        }
    }

    public ContractSpec {
        Preconditions.checkArgument(
                NAME.matcher(name).matches(),
                "'%s' is not a valid chaincode name; use letters and digits, with single hyphens or underscores between them",
                name);
    }

    /** Returns the directories of the contracts that are built from their sources. */
    public static List<Path> sourcesOf(List<ContractSpec> contracts) {
        return contracts.stream()
                .filter(contract -> contract.command().isEmpty())
                .map(ContractSpec::directory)
                .toList();
    }

    public List<ChannelId> channelsIn(Layout layout) {
        return channels.isEmpty()
                ? layout.channels()
                : channels.stream().distinct().map(layout::channel).toList();
    }

    String label() {
        return name + "_" + VERSION;
    }

    /**
     * Reads the indexes and collections as they are now.
     *
     * @throws IllegalArgumentException if one of them has a mistake
     */
    Definition read() throws IOException {
        SortedMap<String, ByteString> indexes = PackageFile.indexesIn(directory.resolve("src/main/resources/META-INF"));
        indexes.putAll(PackageFile.indexesIn(directory.resolve("META-INF")));
        // Editors and file managers leave their own files beside the definitions.
        indexes.keySet().removeIf(path -> !path.endsWith(".json") || path.contains("/."));
        List<String> errors = PackageIndexes.of(indexes).errors();
        Preconditions.checkArgument(errors.isEmpty(), "invalid index definition: %s", String.join("; ", errors));
        String metadata =
                new String(JsonText.of(Map.of("type", PACKAGE_TYPE, "label", label())), StandardCharsets.UTF_8);
        ByteString file = PackageFile.of(metadata, Map.of(), indexes);

        ApproveChaincodeDefinitionForMyOrgArgs.Builder approval = ApproveChaincodeDefinitionForMyOrgArgs.newBuilder()
                .setName(name)
                .setVersion(VERSION)
                .setInitRequired(initialisation.required())
                .setValidationParameter(policy);
        approval.getSourceBuilder()
                .getLocalPackageBuilder()
                .setPackageId(PackageId.of(label(), file).text());
        fixedCollections.filter(fixed -> fixed.getConfigCount() > 0).ifPresent(approval::setCollections);
        collections
                .or(() -> Optional.of(directory.resolve("collections_config.json"))
                        .filter(usual -> fixedCollections.isEmpty() && Files.exists(usual)))
                .ifPresent(json -> approval.setCollections(new CollectionsFile(json).read()));
        return new Definition(approval.build(), file);
    }
}
