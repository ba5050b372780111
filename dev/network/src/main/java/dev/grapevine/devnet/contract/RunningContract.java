package dev.grapevine.devnet.contract;

import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import dev.grapevine.base.Printable;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.devnet.build.JavaToolchain;
import dev.grapevine.devnet.build.Probes;
import dev.grapevine.devnet.build.SourceFiles;
import dev.grapevine.devnet.build.Toolchain;
import dev.grapevine.devnet.build.Workspace;
import dev.grapevine.devnet.layout.OrganisationPeer;
import dev.grapevine.devnet.support.Outcomes;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.peer.Response;

/** A contract of a running network. One thread at a time loads it, and any thread may use it. */
public final class RunningContract {
    /** Contracts may share a directory, in which only one of them at a time can be built and loaded. */
    private static final Interner<Path> DIRECTORIES = Interners.newWeakInterner();

    private final ContractHost host;
    private final ContractSpec spec;
    private final Optional<Toolchain> toolchain;
    private final Optional<DebuggedProcess> debugged;
    private final List<OrganisationPeer> launchedFor;
    private final Object directoryLock;
    private final ReloadGate gate = new ReloadGate();
    private volatile CompletableFuture<ContractProcesses> processes = new CompletableFuture<>();
    private volatile ContractSpec.Definition definition;
    private Optional<SourceFiles> watched = Optional.empty();
    private volatile UUID build = UUID.randomUUID();
    private final Set<String> objections = new HashSet<>();
    private int loaded;

    /** Checks the contract's settings and files, and starts nothing. */
    RunningContract(ContractHost host, ContractSpec spec) throws IOException {
        this.host = host;
        this.spec = spec;
        this.toolchain = spec.command().isEmpty() ? Optional.of(Toolchain.of(spec.directory())) : Optional.empty();
        this.directoryLock = toolchain.isPresent() ? DIRECTORIES.intern(spec.directory()) : new Object();
        this.definition = spec.read();
        List<OrganisationPeer> all = channels().stream()
                .flatMap(channel -> host.layout().peers(channel).stream())
                .distinct()
                .toList();
        this.debugged =
                spec.debugged() ? Optional.of(new DebuggedProcess(host, spec.name(), all.get(0))) : Optional.empty();
        this.launchedFor = all.subList(spec.debugged() ? 1 : 0, all.size());
    }

    public ContractSpec spec() {
        return spec;
    }

    public List<ChannelId> channels() {
        return spec.channelsIn(host.layout());
    }

    public ContractSpec.Definition definition() {
        return definition;
    }

    /** Begins to watch the sources, if there are any. Call it before the first build, during which an edit must count as a change. */
    Optional<SourceFiles> watch() throws IOException {
        watched = sources();
        if (watched.isPresent()) {
            watched.get().poll();
        }
        return watched;
    }

    private Optional<SourceFiles> sources() {
        return toolchain.map(tools -> new SourceFiles(
                spec.directory(),
                tools,
                spec.collections().stream().toList(),
                host.layout().root()));
    }

    /** Builds the contract for the first time, and waits until its processes have connected. */
    void start() throws IOException {
        try {
            synchronized (directoryLock) {
                ContractProcesses first = build(false);
                processes.complete(first);
                first.start(launchedFor, () -> false);
            }
            loaded++;
        } catch (IOException e) {
            throw new IOException(spec.name() + ": " + Printable.reason(e), e);
        }
    }

    /** Replaces the contract with a new build, and holds its proposals meanwhile. After any failure the old contract still runs. */
    void reload(Contracts.Deployer deployer, Outcomes.Condition superseded) throws IOException {
        Runnable release = gate.hold();
        try {
            synchronized (directoryLock) {
                replace(deployer, superseded);
            }
            debugged.ifPresent(process -> say("restart the process in your debugger, which still has the old code"));
        } finally {
            release.run();
        }
    }

    private void replace(Contracts.Deployer deployer, Outcomes.Condition superseded) throws IOException {
        ContractSpec.Definition changed = spec.read();
        ContractProcesses old = Outcomes.awaitUnlimited(processes);
        ContractProcesses next = build(true);
        ContractProcesses unneeded = next;
        try {
            next.start(launchedFor, superseded);
            old.drain();
            deployer.deploy(changed, channels());
            definition = changed;
            loaded++;
            processes = CompletableFuture.completedFuture(next);
            build = UUID.randomUUID();
            unneeded = old;
        } finally {
            unneeded.stop();
        }
    }

    private ContractProcesses build(boolean changed) throws IOException {
        // Two directories take turns, so that a crashed process never restarts from a build that was refused.
        Path output = Files.createDirectories(host.data().build(spec.name()).resolve(Integer.toString(loaded % 2)));
        Workspace workspace = new Workspace(spec.directory(), output, this::say);
        List<String> command;
        try {
            command = toolchain.isPresent()
                    ? toolchain.get().build(workspace, changed)
                    : JavaToolchain.shortened(spec.command(), output);
        } finally {
            if (watched.isPresent()) {
                watched.get().acceptOutputs();
            }
        }
        if (toolchain.isPresent()) {
            toolchain.get().peerObjections(spec.directory()).stream()
                    .filter(objections::add)
                    .forEach(objection -> say("warning: this would fail as a source package: " + objection));
        }
        Optional<SourceFiles> loadedFiles =
                toolchain.filter(Toolchain::runsInPlace).flatMap(tools -> sources());
        if (loadedFiles.isPresent()) {
            loadedFiles.get().poll();
        }
        return new ContractProcesses(
                host,
                spec,
                command,
                !Toolchain.canDial(toolchain.isPresent() ? command : spec.command()),
                spec.sideEffects() ? Optional.empty() : Probes.command(toolchain, workspace, command),
                () -> loadedFiles.isPresent() && loadedFiles.get().hasChanged());
    }

    /**
     * Returns the stream to a further process with the same code and variables as a peer's process, and starts it if necessary. No peer
     * uses a spare, and its output is dropped. One thread at a time may call this.
     *
     * @return nothing if the contract has side effects or no such spare, or if the peer's process is in a debugger or has been replaced
     */
    public Optional<ChaincodeStream> spare(ChaincodeStream original, Spare kind) throws IOException {
        return spec.sideEffects()
                ? Optional.empty()
                : Outcomes.awaitUnlimited(processes).spare(original, kind);
    }

    /** Returns an ID of the running code, which changes with each reload. */
    public UUID buildId() {
        return build;
    }

    /** Runs a proposal without a ledger, in a process of its own whose output is dropped. Not even a crash affects the peers' processes. */
    public Response callDetached(OrganisationPeer peer, UnpackedProposal proposal) throws IOException {
        return Outcomes.awaitUnlimited(processes).callDetached(peer, proposal);
    }

    /** Completes when no reload holds the proposal. */
    public CompletableFuture<Void> admit(String transactionId) {
        CompletableFuture<Void> unused = processes.thenAccept(ContractProcesses::disconnectStalled);
        return gate.admit(transactionId);
    }

    CompletableFuture<ChaincodeStream> stream(OrganisationPeer peer) {
        return debugged.filter(process -> process.serves(peer))
                .map(DebuggedProcess::stream)
                .orElseGet(() -> processes.thenCompose(current -> current.stream(peer)));
    }

    void say(String message) {
        host.output().accept(spec.name() + ": " + message);
    }

    /** Stops the processes. Loading must have ended before. */
    void stop() {
        CompletableFuture<Void> unused = processes.thenAccept(ContractProcesses::stop);
    }
}
