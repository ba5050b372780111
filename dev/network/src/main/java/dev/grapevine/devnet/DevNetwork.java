package dev.grapevine.devnet;

import com.google.common.base.Preconditions;
import com.google.common.io.Closer;
import dev.grapevine.base.Printable;
import dev.grapevine.chaincode.launch.Directories;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.devnet.ca.CaServers;
import dev.grapevine.devnet.check.ContractChecks;
import dev.grapevine.devnet.check.Finding;
import dev.grapevine.devnet.contract.ContractSpec;
import dev.grapevine.devnet.contract.Contracts;
import dev.grapevine.devnet.contract.RunningContract;
import dev.grapevine.devnet.layout.CaFiles;
import dev.grapevine.devnet.layout.ClientFiles;
import dev.grapevine.devnet.layout.Credentials;
import dev.grapevine.devnet.layout.DataDirectory;
import dev.grapevine.devnet.layout.FabloFiles;
import dev.grapevine.devnet.layout.Layout;
import dev.grapevine.devnet.layout.ShellVariables;
import dev.grapevine.devnet.layout.Topology;
import dev.grapevine.devnet.nodes.ContractMetadata;
import dev.grapevine.devnet.nodes.NodeSettings;
import dev.grapevine.devnet.nodes.Nodes;
import dev.grapevine.devnet.report.ClientReport;
import dev.grapevine.devnet.report.ProposalReport;
import dev.grapevine.devnet.support.Outcomes;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.explain.Explanation;
import dev.grapevine.node.NodeResources;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A Fabric network in this process: the peers of several organisations, and an orderer that cuts a block for each transaction.
 * The nodes use TLS, and by default listen on the loopback interface only. All methods are thread-safe.
 *
 * <pre>{@code
 * try (DevNetwork network = DevNetwork.builder().contract(DevContract.ofDirectory("basic", sources)).start()) {
 *     runApplication(network.user("User1", "Org1"));
 * }
 * }</pre>
 */
@PublicApi
public final class DevNetwork implements AutoCloseable {
    /** The channel that every network has. */
    public static final String CHANNEL = "mychannel";

    private final Closer closer;
    private final Layout layout;
    private final DataDirectory data;
    private final NodeSettings settings;
    private final CaServers cas;
    private final ClientReport clients;
    private final List<HeldBlock> heldBlocks = new ArrayList<>();
    private @Nullable Nodes nodes;
    private boolean closed;

    private DevNetwork(DevNetworkBuilder.Plan plan, Closer closer) throws IOException {
        this.closer = closer;
        Path root = plan.directory().isPresent() ? plan.directory().get() : temporaryDirectory(closer);
        layout = Layout.of(plan.topology(), root, plan.port(), plan.exposure(), plan.fablo())
                .withScriptsIn(plan.scripts().orElse(root));
        for (Organisation organisation : layout.organisations()) {
            new ShellVariables(layout, organisation).requireReplaceable();
        }
        new StartWarnings(layout, plan.contracts()).all().forEach(plan.output());
        data = closer.register(DataDirectory.open(layout.root()));
        layout.requireFreePorts();
        NodeResources resources = NodeResources.create();
        closer.register(resources::close);
        clients = new ClientReport(layout, plan.output());
        clients.mute(true);
        resources.observeClients(clients);
        Nodes.prepare(resources.control());
        ContractChecks checks = new ContractChecks(layout, resources.control(), plan.output());
        Contracts contracts = closer.register(
                new Contracts(layout, data, resources, NodeSettings.UNLIMITED, checks.listener(), plan.output()));
        for (ContractSpec contract : plan.contracts()) {
            contracts.add(contract, plan.reloading());
        }
        new Credentials(layout, data).complete();
        if (plan.reset()) {
            data.deleteState();
        }
        settings = new NodeSettings(
                layout,
                data.state(),
                plan.database(),
                contracts.all(),
                checks,
                new ProposalReport(plan.output()),
                resources,
                plan.output());
        startNodes();
        closer.register(this::closeNodes);
        closer.register(contracts::stopLoading);
        for (Organisation organisation : layout.organisations()) {
            new ClientFiles(layout, organisation).write();
            new ShellVariables(layout, organisation)
                    .write(new CommandDefaults(layout, plan.contracts()).of(organisation, plan.workbench()));
        }
        if (layout.fablo().isPresent()) {
            new FabloFiles(layout, plan.output()).write();
        }
        cas = closer.register(new CaServers(layout, data, resources, plan.output()));
        cas.start();
        contracts.awaitStart(this::deploy);
        nodes().makeFirstCalls();
    }

    public static DevNetworkBuilder builder() {
        return new DevNetworkBuilder();
    }

    static DevNetwork start(DevNetworkBuilder.Plan plan) throws IOException {
        Closer closer = Closer.create();
        try {
            return new DevNetwork(plan, closer);
        } catch (IOException | RuntimeException | Error e) {
            try (closer) {
                throw e;
            }
        }
    }

    private static Path temporaryDirectory(Closer closer) throws IOException {
        Path directory = Files.createTempDirectory("grapevine-dev").toAbsolutePath();
        closer.register(() -> Directories.delete(directory));
        return directory;
    }

    /** Returns the directory that has {@code organizations} in the layout of Fabric's {@code test-network}. */
    public Path directory() {
        return layout.root();
    }

    public List<String> organisations() {
        return layout.topology().organisations();
    }

    /**
     * Returns the connection settings of {@code Admin}, {@code User1} or an added user.
     *
     * @throws IllegalArgumentException if the organisation or the user is unknown
     */
    public DevUser user(String name, String organisation) {
        Organisation owner = layout.organisation(organisation);
        Topology.requireKnown("user", name, layout.users(owner));
        return new DevUser(
                owner.mspId().name(),
                owner.user(name).certificate(),
                owner.user(name).key(),
                owner.endpoint().toString(),
                owner.tlsCa());
    }

    /**
     * Returns the connection settings of an organisation's CA.
     *
     * @throws IllegalArgumentException if the organisation is unknown
     * @throws IllegalStateException if the CA is not running, because its port was busy or the network has stopped
     */
    public DevCa ca(String organisation) {
        Organisation owner = layout.organisation(organisation);
        Preconditions.checkState(cas.isListening(owner), "the CA of %s is not running", organisation);
        CaFiles files = new CaFiles(layout, owner);
        return new DevCa(files.url(), files.name(), owner.ca());
    }

    @Internal
    public boolean hasCa(Organisation organisation) {
        return cas.isListening(organisation);
    }

    /** Returns the ledger of an organisation's first peer. It is valid until the next {@link #save} or {@link #restore}. */
    public ChannelLedger ledger(String channel, String organisation) {
        return nodes().peer(layout.organisation(organisation)).ledger(layout.channel(channel));
    }

    /**
     * Returns why a committed transaction is invalid, or that it is valid. The wording is for people, and may change.
     *
     * @throws IllegalArgumentException if no channel has the transaction
     */
    public String explain(String transactionId) throws IOException {
        for (ChannelId channel : layout.channels()) {
            nodes().awaitCommits(channel);
            ChannelLedger ledger = nodes().peer(layout.members(channel).get(0)).ledger(channel);
            Optional<Explanation> found = Outcomes.await(ledger.explain(transactionId), "the ledger");
            if (found.isPresent()) {
                return found.get().reason();
            }
        }
        throw new IllegalArgumentException("no channel has the transaction " + transactionId);
    }

    /**
     * Returns the bugs that the network has found since each contract was last loaded, with the latest occurrence of each kind in each
     * function. It first waits for the checks of all transactions that are in a block.
     */
    public List<Finding> findings() throws IOException {
        awaitCommits();
        settings.checks().await();
        return findingsSoFar();
    }

    private synchronized void awaitCommits() throws IOException {
        for (ChannelId channel : layout.channels()) {
            nodes().awaitCommits(channel);
        }
    }

    @Internal
    public List<ProposalReport.Failure> failedProposals() {
        return settings.proposals().failures();
    }

    /** Returns why a peer has refused a request of a recent proposal's contract, if the contract has failed without naming that reason. */
    @Internal
    public Optional<String> hiddenRefusal(String transactionId) {
        return settings.checks().hiddenRefusal(transactionId);
    }

    /** Returns the {@link #findings} without waiting. */
    @Internal
    public List<Finding> findingsSoFar() {
        return settings.checks().findings();
    }

    /**
     * Holds back a channel's next block. All transactions until its {@link HeldBlock#close} are endorsed on the same state,
     * so those that use the same keys conflict. Submit them without waiting for their commits.
     */
    public synchronized HeldBlock holdBlock(String channel) throws IOException {
        HeldBlock block = new HeldBlock(nodes(), layout.channel(channel));
        heldBlocks.removeIf(earlier -> !earlier.isHeld());
        heldBlocks.add(block);
        return block;
    }

    /** Copies all ledgers. The nodes restart for this, which releases held blocks and ends event streams. The contracts keep running. */
    public synchronized SavedState save() throws IOException {
        suspendNodes();
        try (Closeable restart = this::startNodes) {
            return new SavedState(data.saveState());
        }
    }

    /**
     * Returns all ledgers to a saved state. The nodes restart as they do for {@link #save}.
     *
     * @throws IOException if the nodes cannot start with that state; they keep their ledgers then
     */
    public void restore(SavedState saved) throws IOException {
        // A call may wait for a reload, which needs this object's lock.
        restartWith(saved).makeFirstCalls();
    }

    private synchronized Nodes restartWith(SavedState saved) throws IOException {
        Preconditions.checkState(!closed, "the network has stopped");
        Path restored = data.copyOf(saved.directory());
        suspendNodes();
        Path unneeded = data.replaceState(restored);
        try {
            startNodes();
        } catch (IOException | RuntimeException e) {
            unneeded = data.replaceState(unneeded);
            startNodes();
            throw new IOException(
                    "the saved state does not fit the network's settings, so the ledgers stay as they were: "
                            + Printable.reason(e),
                    e);
        } finally {
            data.delete(unneeded);
        }
        return nodes();
    }

    @Internal
    public ContractMetadata metadata() {
        return new ContractMetadata(nodes(), contracts());
    }

    @Internal
    public NamedStates namedStates() {
        return new NamedStates(this, data);
    }

    private void startNodes() throws IOException {
        nodes = Nodes.start(settings);
        clients.mute(false);
    }

    /** Stops the nodes for a restart. They are stopped already if the last restart has failed. */
    private void suspendNodes() throws IOException {
        Preconditions.checkState(!closed, "the network has stopped");
        if (nodes != null) {
            // The first peer prints and checks a transaction, and may be behind the peer that has reported its commit.
            awaitCommits();
        }
        stopNodes();
    }

    private synchronized void closeNodes() throws IOException {
        closed = true;
        stopNodes();
    }

    /** The orderer has acknowledged the transactions of held blocks, so these blocks are written first. */
    private synchronized void stopNodes() throws IOException {
        clients.mute(true);
        try (Nodes stopping = nodes) {
            releaseBlocks();
        } finally {
            heldBlocks.clear();
            nodes = null;
        }
    }

    private synchronized void releaseBlocks() throws IOException {
        for (HeldBlock block : heldBlocks) {
            block.close();
        }
    }

    private synchronized void deploy(ContractSpec.Definition definition, List<ChannelId> channels) throws IOException {
        if (contracts().stream().map(RunningContract::definition).noneMatch(definition::equals)) {
            // The deployment waits for the commits of its own transactions.
            releaseBlocks();
        }
        settings.checks().forget(definition.name());
        nodes().deploy(definition, channels);
    }

    private synchronized Nodes nodes() {
        if (nodes == null) {
            throw new IllegalStateException(
                    closed
                            ? "the network has stopped"
                            : "the nodes have failed to restart; remove the cause, and save or restore again");
        }
        return nodes;
    }

    @Internal
    public Layout layout() {
        return layout;
    }

    @Internal
    public List<RunningContract> contracts() {
        return settings.contracts();
    }

    /** Stops the nodes and the contracts, and deletes a temporary directory. */
    @Override
    public void close() throws IOException {
        // A reload may need this object's lock before it can end.
        synchronized (closer) {
            closer.close();
        }
    }
}
