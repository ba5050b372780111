package dev.grapevine.devnet;

import com.google.common.base.Preconditions;
import com.google.common.collect.ImmutableMap;
import dev.grapevine.base.Printable;
import dev.grapevine.devnet.contract.ContractSpec;
import dev.grapevine.devnet.layout.DefaultDirectory;
import dev.grapevine.devnet.layout.Exposure;
import dev.grapevine.devnet.layout.FabloProject;
import dev.grapevine.devnet.layout.MemberSpec;
import dev.grapevine.devnet.layout.Topology;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Describes a {@link DevNetwork}. By default it has Org1, Org2 and {@code mychannel}, on free ports and in a temporary directory. */
@PublicApi
public final class DevNetworkBuilder {
    private static final int TEST_NETWORK_PORT = 7050;

    /** The settings of one start. */
    record Plan(
            Topology topology,
            List<ContractSpec> contracts,
            Optional<Path> directory,
            Optional<Path> scripts,
            int port,
            Exposure exposure,
            Optional<FabloProject> fablo,
            Optional<String> workbench,
            StateDatabase database,
            boolean reset,
            boolean reloading,
            Consumer<String> output) {}

    private final Map<String, List<String>> channels = new LinkedHashMap<>(Map.of(DevNetwork.CHANNEL, List.of()));
    private final List<Topology.User> users = new ArrayList<>();
    private final List<Topology.Bootstrap> registrars = new ArrayList<>();
    private final List<ContractSpec> contracts = new ArrayList<>();
    private List<MemberSpec> organisations = List.of(MemberSpec.named("Org1"), MemberSpec.named("Org2"));
    private String ordererDomain = Topology.DOMAIN;
    private Optional<String> containerHost = Optional.empty();
    private Optional<String> workbench = Optional.empty();
    private Optional<Path> directory = Optional.empty();
    private Optional<DefaultDirectory> defaultDirectory = Optional.empty();
    private Optional<FabloProject> fablo = Optional.empty();
    private int port;
    private StateDatabase database = StateDatabase.COUCHDB;
    private boolean reset;
    private boolean reloading;
    private Consumer<String> output = line -> System.out.println(line);

    DevNetworkBuilder() {}

    /** Replaces Org1 and Org2. Each organisation gets one peer, the users {@code Admin} and {@code User1}, and its name plus {@code MSP} as MSP ID. */
    public DevNetworkBuilder organisations(String... names) {
        return organisations(Stream.of(names).map(DevOrganisation::named).toList());
    }

    /** Replaces Org1 and Org2 with organisations that have their own MSP IDs, domains or numbers of peers. */
    public DevNetworkBuilder organisations(List<DevOrganisation> members) {
        organisations = members.stream().map(DevOrganisation::spec).toList();
        return this;
    }

    /** Replaces {@code example.com} as the domain of the orderer. */
    public DevNetworkBuilder ordererDomain(String domain) {
        ordererDomain = domain;
        return this;
    }

    /**
     * Makes the servers with TLS listen on all interfaces, so that containers and other machines reach them.
     *
     * @param host the name or address under which the containers reach this machine, such as {@code host.docker.internal}
     */
    public DevNetworkBuilder listenForContainers(String host) {
        containerHost = Optional.of(host);
        return this;
    }

    /** Adds the address of a web page to the shell variables. */
    @Internal
    public DevNetworkBuilder workbench(String url) {
        workbench = Optional.of(url);
        return this;
    }

    /** Returns the port for the web page, which is 7080 beside an orderer at 7050. Fablo gives that port to a CA, and 7010 to its explorer. */
    @Internal
    public int workbenchPort() {
        return port + (fablo.isPresent() ? -40 : 30);
    }

    /** Gives the network Fablo's ports and paths, and the project's {@code fablo-target} unless it has a {@link #directory}. */
    @Internal
    public DevNetworkBuilder fablo(FabloProject project) {
        fablo = Optional.of(project);
        return directory.isPresent() ? this : directory(FabloProject.TARGET);
    }

    /** Adds a channel of the given organisations, or of all if none is given. This can also narrow {@code mychannel}. */
    public DevNetworkBuilder channel(String name, String... members) {
        channels.put(name, List.of(members));
        return this;
    }

    /** Adds a client. */
    public DevNetworkBuilder user(String name, String organisation) {
        return user(name, organisation, Map.of());
    }

    /** Adds a client whose certificate has attributes, in the form in which Fabric CA issues them. */
    public DevNetworkBuilder user(String name, String organisation, Map<String, String> attributes) {
        users.add(new Topology.User(name, organisation, Map.copyOf(attributes)));
        return this;
    }

    /** Adds a client whose certificate has Fabric CA's subject, such as {@code OU=client, CN=alice}. */
    public DevNetworkBuilder enroll(String name, String organisation) {
        return enroll(name, organisation, Map.of());
    }

    /** Adds such a client with attributes. The attributes {@code hf.Type} and {@code hf.Affiliation} also set the subject's organisational units. */
    public DevNetworkBuilder enroll(String name, String organisation, Map<String, String> attributes) {
        users.add(new Topology.User(name, organisation, Map.copyOf(attributes), true));
        return this;
    }

    /** Adds a registrar with all rights to an organisation's CA. For the name {@code admin}, this replaces the secret {@code adminpw}. */
    public DevNetworkBuilder registrar(String name, String organisation, String secret) {
        registrars.add(new Topology.Bootstrap(name, organisation, secret));
        return this;
    }

    /** Adds a contract, which is deployed for all organisations. */
    public DevNetworkBuilder contract(DevContract contract) {
        contracts.add(contract.spec());
        return this;
    }

    /** Selects the state database whose behaviour the peers have. The default is CouchDB, which allows rich queries. */
    public DevNetworkBuilder stateDatabase(StateDatabase stateDatabase) {
        database = stateDatabase;
        return this;
    }

    /** Keeps the keys and ledgers in a directory across restarts. Channels record their nodes' addresses, so the {@link #port} defaults to 7050 then. */
    public DevNetworkBuilder directory(Path root) {
        directory = Optional.of(root.toAbsolutePath().normalize());
        return this;
    }

    /** Sets the directory that is used without a {@link #directory}. */
    @Internal
    public DevNetworkBuilder defaultDirectory(DefaultDirectory fallback) {
        defaultDirectory = Optional.of(fallback);
        return this;
    }

    /** Fixes the orderer's port. The first peer gets the next port, and each further peer 2,000 more, as in {@code test-network}. */
    public DevNetworkBuilder port(int ordererPort) {
        Preconditions.checkArgument(ordererPort > 0, "the port %s is not positive", ordererPort);
        port = ordererPort;
        return this;
    }

    /** Deletes the ledgers in the {@link #directory} at the start. The keys stay. */
    public DevNetworkBuilder reset() {
        reset = true;
        return this;
    }

    /** Rebuilds and restarts a contract when a source in its directory changes. */
    public DevNetworkBuilder reloading() {
        reloading = true;
        return this;
    }

    /**
     * Replaces standard output as the receiver of the lines about transactions and builds, and of the contracts' output.
     *
     * @param lines is called on any thread, and must neither block nor throw
     */
    public DevNetworkBuilder output(Consumer<String> lines) {
        output = lines;
        return this;
    }

    /**
     * Starts a network, and returns when its contracts can be called. An interrupt cancels the start.
     *
     * @throws IllegalArgumentException if a name, an index or a collection is invalid
     * @throws IOException if a port or the directory cannot be used, or a contract cannot be built, started or deployed
     */
    public DevNetwork start() throws IOException {
        Topology.requireDistinct(
                "contract", contracts.stream().map(ContractSpec::name).toList());
        Topology topology = new Topology(
                organisations,
                ordererDomain,
                ImmutableMap.copyOf(channels),
                List.copyOf(users),
                List.copyOf(registrars));
        Optional<DefaultDirectory> fallback = defaultDirectory.filter(any -> directory.isEmpty());
        Optional<Path> root =
                fallback.isPresent() ? Optional.of(fallback.get().root(ContractSpec.sourcesOf(contracts))) : directory;
        Consumer<String> lines = output;
        return DevNetwork.start(new Plan(
                topology,
                List.copyOf(contracts),
                root,
                fallback.map(DefaultDirectory::local),
                port == 0 && root.isPresent() ? TEST_NETWORK_PORT : port,
                containerHost.map(Exposure::toContainers).orElse(Exposure.LOOPBACK),
                fablo,
                workbench,
                database,
                reset,
                reloading,
                text -> Printable.lines(text).lines().forEach(lines)));
    }
}
