package dev.grapevine.devnet;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.deploy.PolicyText;
import dev.grapevine.devnet.build.JavaToolchain;
import dev.grapevine.devnet.contract.ContractSpec;
import dev.grapevine.devnet.contract.ContractSpec.Initialisation;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;

/**
 * A contract for a {@link DevNetwork}. Each peer runs it in a process of its own. The object is immutable, so each
 * {@code with} method returns a changed copy.
 *
 * <p>Indexes are read from {@code META-INF} or {@code src/main/resources/META-INF} in the contract's directory, and
 * collections from {@code collections_config.json}, if these exist.
 */
@PublicApi
public final class DevContract {
    private final ContractSpec spec;

    private DevContract(ContractSpec spec) {
        this.spec = spec;
    }

    /** Builds the Go, Node.js or Java contract in a directory, with the tools on the {@code PATH}. */
    public static DevContract ofDirectory(String name, Path directory) {
        return of(name, directory, List.of());
    }

    /** Runs the classes with {@code @Contract} on this JVM's class path. The contract's directory is the working directory. */
    public static DevContract ofClassPath(String name) {
        return ofMainClass(name, JavaToolchain.ROUTER);
    }

    /** Runs a chaincode on this JVM's class path that has its own {@code main}, such as a subclass of {@code ChaincodeBase}. */
    public static DevContract ofClassPath(String name, Class<?> mainClass) {
        return ofMainClass(name, mainClass.getName());
    }

    private static DevContract ofMainClass(String name, String mainClass) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return of(name, Path.of(""), JavaToolchain.command(java, System.getProperty("java.class.path"), mainClass));
    }

    private static DevContract of(String name, Path directory, List<String> command) {
        return new DevContract(new ContractSpec(
                name,
                directory.toAbsolutePath().normalize(),
                command,
                ByteString.EMPTY,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                false,
                Initialisation.NONE,
                false));
    }

    /**
     * Sets the endorsement policy, which is a majority of the channel's organisations by default.
     *
     * @param policy a text like {@code OR('Org1MSP.peer', 'Org2MSP.peer')}, or the path of a channel's policy
     * @throws IllegalArgumentException if the text is not a policy
     */
    public DevContract withPolicy(String policy) {
        return with(
                PolicyText.endorsement(policy).toByteString(), spec.collections(), spec.channels(), spec.debugged());
    }

    /** Reads the private data collections from a JSON file in Fabric's format. */
    public DevContract withCollections(Path file) {
        return with(spec.policy(), Optional.of(file.toAbsolutePath().normalize()), spec.channels(), spec.debugged());
    }

    /** Sets the collections, of which there may be none, whatever files the contract has. */
    @Internal
    public DevContract withFixedCollections(CollectionConfigPackage collections) {
        return with(Optional.of(collections), spec.initialisation(), spec.sideEffects());
    }

    /** Deploys the contract in these channels instead of all. */
    public DevContract withChannels(String... channels) {
        return with(spec.policy(), spec.collections(), List.of(channels), spec.debugged());
    }

    /** Leaves the first peer's process to a debugger. The network prints how to start it, and has no timeouts for transactions. */
    public DevContract withDebugger() {
        return with(spec.policy(), spec.collections(), spec.channels(), true);
    }

    /** Demands a call of {@code Init} before any other, as Fabric's {@code --init-required} does. */
    public DevContract withInitRequired() {
        Initialisation required = new Initialisation(true, spec.initialisation().firstCall());
        return with(spec.fixedCollections(), required, spec.sideEffects());
    }

    /**
     * Calls a function after the deployment, once in the life of each channel's ledger. All members endorse the call, and the first one's
     * administrator submits it. With {@link #withInitRequired}, this is the call of {@code Init}.
     */
    public DevContract withFirstCall(String function, String... arguments) {
        return with(
                spec.fixedCollections(),
                new Initialisation(spec.initialisation().required(), List.copyOf(Lists.asList(function, arguments))),
                spec.sideEffects());
    }

    /** Declares that the contract acts outside the ledger, as by calling a web service. The network then simulates no transaction a second time. */
    public DevContract withSideEffects() {
        return with(spec.fixedCollections(), spec.initialisation(), true);
    }

    private DevContract with(ByteString policy, Optional<Path> collections, List<String> channels, boolean debugged) {
        return new DevContract(new ContractSpec(
                spec.name(),
                spec.directory(),
                spec.command(),
                policy,
                collections,
                spec.fixedCollections(),
                channels,
                debugged,
                spec.initialisation(),
                spec.sideEffects()));
    }

    private DevContract with(
            Optional<CollectionConfigPackage> fixedCollections, Initialisation initialisation, boolean sideEffects) {
        return new DevContract(new ContractSpec(
                spec.name(),
                spec.directory(),
                spec.command(),
                spec.policy(),
                spec.collections(),
                fixedCollections,
                spec.channels(),
                spec.debugged(),
                initialisation,
                sideEffects));
    }

    ContractSpec spec() {
        return spec;
    }
}
