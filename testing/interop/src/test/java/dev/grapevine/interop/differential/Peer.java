package dev.grapevine.interop.differential;

import dev.grapevine.base.ChildJvm;
import dev.grapevine.cli.Grapevine;
import dev.grapevine.cli.client.AdminClient;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.cli.demo.NodeProcess;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.crypto.release.FabricRelease;
import dev.grapevine.devnet.runner.PeerSpec;
import dev.grapevine.interop.lab.GoRelease;
import dev.grapevine.interop.lab.LoneGoPeer;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.node.Await;
import dev.grapevine.node.config.ConfigurationException;
import dev.grapevine.node.server.Ports;
import dev.grapevine.peer.GossipPeer;
import dev.grapevine.peer.PeerOptions;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.admin.ChannelCondition;
import dev.grapevine.state.deliver.SeekRequest;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.orderer.SeekInfo;
import org.hyperledger.fabric.protos.peer.BlockAndPrivateData;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;
import org.hyperledger.fabric.protos.peer.DeliverResponse;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.SignedProposal;
import org.jspecify.annotations.Nullable;

/**
 * A peer of Org1 on whose directory Fabric and Grapevine can run in turn. It knows no other peer, so it gets private data only by endorsing, and
 * cannot hide a loss by reconciliation. Grapevine runs in the test's JVM unless it is going to be killed or is unprivileged.
 */
final class Peer implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(90);

    final Path directory;
    final Path data;
    final Path backups;
    final Path coreYaml;

    private final Testbed testbed;
    private final MemberFiles admin;
    private final Connection connection;
    private final Map<String, String> goVariables;
    private PeerSpec spec;
    private boolean isGo;
    private boolean isUnprivileged;
    private @Nullable GossipPeer embedded;
    private @Nullable NodeProcess process;

    /** The exit code and the output of a command. */
    record Outcome(int exitCode, String text) {}

    /** @param couchDb the variables that make a Go peer use CouchDB; empty for LevelDB */
    Peer(Testbed testbed, int number, Path directory, Map<String, String> couchDb) throws IOException {
        this.testbed = testbed;
        this.directory = directory;
        this.data = directory.resolve("data");
        this.backups = directory.resolve("backups");
        this.coreYaml = directory.resolve("core.yaml");
        this.admin = testbed.network.user(1, Organisation.ADMIN);
        Endpoint address = new Endpoint(PeerSpec.LOOPBACK, Ports.free());
        spec = PeerSpec.of(testbed.network.peer(1, number), address, data)
                .with("peer.tls.enabled", false)
                .with("peer.chaincodeListenAddress", PeerSpec.LOOPBACK + ":" + Ports.free())
                .with("peer.gossip.bootstrap", address.toString())
                .with("peer.gossip.pvtData.pullRetryThreshold", "0s")
                .with("peer.gossip.pvtData.acceptLoss", "*/*/*")
                .with("ledger.history.acceptIncomplete", "*")
                .with("peer.gossip.pvtData.reconciliationEnabled", false)
                .with("ledger.snapshots.rootDir", data.resolve("snapshots").toString())
                .with("ledger.state.stateDatabase", couchDb.isEmpty() ? "goleveldb" : "CouchDB");
        goVariables = new HashMap<>(spec.with("operations.listenAddress", PeerSpec.LOOPBACK + ":0")
                .with("ledger.pvtdataStore.purgeInterval", 3)
                .variables());
        goVariables.putAll(couchDb);
        configure("peer.warmUp.enabled", false);
        configure("ledger.fabricRelease", release().toString());
        configure("ledger.backups.rootDir", backups.toString());
        connection = Connection.open(address.toString(), admin.identity(), new TlsFiles(null, null, null));
    }

    /** Returns the release of the Go peer, if the test has one. */
    FabricRelease release() {
        return testbed.goProgram.map(GoRelease::of).orElse(FabricRelease.NEWEST);
    }

    /** Sets a key for Grapevine's next start. */
    void configure(String key, Object value) throws IOException {
        spec = spec.with(key, value);
        spec.writeCoreYaml(directory);
    }

    PeerOptions options() throws IOException {
        try {
            return PeerOptions.read(coreYaml);
        } catch (ConfigurationException e) {
            throw new IOException(e);
        }
    }

    /** Returns an administrator's connection, which outlasts restarts. */
    Connection connection() {
        return connection;
    }

    /** Returns whether the last start was that of a Go peer. */
    boolean isGo() {
        return isGo;
    }

    boolean canBeUnprivileged() {
        return !isGo && testbed.serviceUser.isPresent();
    }

    boolean isUnprivileged() {
        return isUnprivileged;
    }

    /** Restarts the peer if its user changes, and gives its files to the new user, as the manual requires. */
    void setUnprivileged(boolean wanted) throws IOException {
        if (wanted != isUnprivileged) {
            stop();
            isUnprivileged = wanted;
            if (wanted) {
                ServiceUser.give(directory);
                allowToRead(coreYaml);
            } else {
                ServiceUser.takeBack(directory);
            }
            start(false);
        }
    }

    void allowToRead(Path tree) {
        if (isUnprivileged) {
            ServiceUser.share(tree, testbed.directory);
        }
    }

    void start(boolean asGo) throws IOException {
        isGo = asGo;
        if (asGo) {
            Path settings = Files.createDirectories(directory.resolve("go"));
            LoneGoPeer.writeCoreYaml(settings);
            goVariables.put("FABRIC_CFG_PATH", settings.toString());
            process = launchGo("node", "start");
        } else if (isUnprivileged) {
            startProcess();
        } else {
            embedded = GossipPeer.create(options(), testbed.resources, Meters.NONE);
            embedded.start().join();
        }
        awaitPort();
    }

    private NodeProcess launchGo(String... words) {
        List<String> command = new ArrayList<>(List.of(words));
        command.add(0, testbed.goProgram.orElseThrow().toString());
        NodeProcess launched = new NodeProcess("the Go peer", command, goVariables, directory.resolve("go.log"));
        launched.start();
        return launched;
    }

    /** Runs one of Fabric's offline commands. */
    void changeWithGo(String... words) {
        launchGo(words).handle().onExit().join();
    }

    /** Starts Grapevine as a process, and returns at once. */
    NodeProcess startProcess() throws IOException {
        isGo = false;
        Files.deleteIfExists(directory.resolve("service.log"));
        process = isUnprivileged
                ? launch(testbed.serviceUser.orElseThrow().peerCommand(directory), "service.log")
                : launch(List.of("peer", "node", "start"));
        return process;
    }

    /** Returns what the unprivileged peer has logged since its last start. */
    String serviceLog() {
        try {
            return new String(Files.readAllBytes(directory.resolve("service.log")), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs an offline command in a process of root, and waits for its end. */
    Outcome runAsRoot(List<String> words) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command(words)).redirectErrorStream(true);
        builder.environment().put("FABRIC_CFG_PATH", directory.toString());
        Process command = builder.start();
        String text = new String(command.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Outcome(command.onExit().join().exitValue(), text);
    }

    /** Starts a {@code grapevine} command as a process. */
    NodeProcess launch(List<String> words) {
        return launch(command(words), "killed.log");
    }

    private List<String> command(List<String> words) {
        if (isUnprivileged) {
            return testbed.serviceUser.orElseThrow().rootCommand(directory, words);
        }
        return ChildJvm.of(Grapevine.class)
                .options("-Dgrapevine.signatures=bouncycastle", "-Djava.io.tmpdir=" + directory)
                .command(words.toArray(String[]::new));
    }

    private NodeProcess launch(List<String> command, String log) {
        NodeProcess launched = new NodeProcess(
                "Grapevine", command, Map.of("FABRIC_CFG_PATH", directory.toString()), directory.resolve(log));
        launched.start();
        return launched;
    }

    void awaitPort() {
        retry("listens", this::channels);
    }

    List<String> channels() {
        connection.channel().resetConnectBackoff();
        return new PeerClient(connection).channels();
    }

    /** Repeats a call until it no longer throws. */
    <T> T retry(String what, Supplier<T> call) {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            try {
                return call.get();
            } catch (RuntimeException e) {
                if (process != null && !process.isAlive()) {
                    throw new AssertionError(this + " has exited:\n" + process.lastWords(), e);
                }
                if (System.nanoTime() > end) {
                    throw new AssertionError("waited in vain until " + this + " " + what + ": " + e, e);
                }
                Await.pause(Duration.ZERO);
            }
        }
    }

    void stop() {
        if (process != null) {
            process.stop();
        }
        if (embedded != null) {
            embedded.close();
        }
        process = null;
        embedded = null;
    }

    /** Kills a process, and stops an embedded peer. */
    void kill() {
        if (process != null) {
            process.kill();
        }
        stop();
    }

    /** Runs a {@code grapevine} command in this JVM. */
    static Outcome run(List<String> words) {
        StringWriter text = new StringWriter();
        int exitCode = Grapevine.run(new PrintWriter(text, true), words);
        return new Outcome(exitCode, text.toString());
    }

    /** Runs a {@code grapevine} command that calls this peer as its administrator. */
    Outcome call(List<String> words) {
        List<String> all = new ArrayList<>(words);
        all.addAll(List.of("--peer=" + spec.endpoint(), "--msp-dir=" + admin.msp(), "--msp-id=" + admin.mspId()));
        return run(all);
    }

    CompletableFuture<ProposalResponse> propose(SignedProposal proposal) {
        CompletableFuture<ProposalResponse> response = new CompletableFuture<>();
        EndorserGrpc.newStub(connection.channel())
                .withDeadlineAfter(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .processProposal(proposal, new StreamObserver<>() {
                    @Override
                    public void onNext(ProposalResponse answer) {
                        if (answer.getResponse().getStatus() == Status.SUCCESS_VALUE) {
                            response.complete(answer);
                        } else {
                            onError(new IOException(Peer.this + " refuses a proposal: "
                                    + answer.getResponse().getMessage()));
                        }
                    }

                    @Override
                    public void onError(Throwable failure) {
                        response.completeExceptionally(failure);
                    }

                    @Override
                    public void onCompleted() {}
                });
        return response;
    }

    /** Returns a range of blocks with their private data, once the peer has them. A stream that ends with an error is repeated. */
    List<BlockAndPrivateData> deliver(ChannelId channel, long first, long last) {
        SeekInfo.Builder seek = SeekRequest.blocks(channel, first).seekInfo().toBuilder();
        seek.getStopBuilder().getSpecifiedBuilder().setNumber(last);
        return retry("delivers the blocks " + first + " to " + last, () -> {
            List<BlockAndPrivateData> blocks = new ArrayList<>();
            Iterator<DeliverResponse> responses = ClientCalls.blockingServerStreamingCall(
                    connection.channel(),
                    DeliverGrpc.getDeliverWithPrivateDataMethod().toBuilder()
                            .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
                            .build(),
                    CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT.toSeconds(), TimeUnit.SECONDS),
                    connection.envelope(
                            HeaderType.DELIVER_SEEK_INFO,
                            channel.name(),
                            seek.build().toByteString()));
            responses.forEachRemaining(response -> {
                if (response.hasBlockAndPrivateData()) {
                    blocks.add(response.getBlockAndPrivateData());
                } else if (response.getStatus() != Status.SUCCESS) {
                    throw new IllegalStateException("Deliver ends with " + response.getStatus());
                }
            });
            return blocks;
        });
    }

    /** Returns the number of the first block that the peer says it has. */
    long firstBlock(ChannelId channel) {
        return retry("knows its blocks", () -> PeerClient.firstBlock(new PeerClient(connection).info(channel.name())));
    }

    /** Waits until Grapevine has finished the work that it does in the background after an operation. */
    void awaitIdle(ChannelId channel) {
        List<String> busy = Stream.of(
                        Condition.VALIDATING,
                        Condition.ROLLED_BACK,
                        Condition.RESTORED,
                        Condition.IMPORTING,
                        Condition.SCANNING)
                .map(Condition::label)
                .toList();
        if (!isGo) {
            retry("is idle", () -> {
                List<ChannelCondition> conditions = conditions(channel);
                if (conditions.stream().anyMatch(condition -> busy.contains(condition.getName()))) {
                    throw new IllegalStateException(conditions.toString());
                }
                return conditions;
            });
        }
    }

    List<ChannelCondition> conditions(ChannelId channel) {
        return new AdminClient(connection)
                .status(channel.name(), refusal -> {})
                .orElseThrow()
                .getConditionsList();
    }

    @Override
    public void close() {
        kill();
        connection.close();
    }

    @Override
    public String toString() {
        return "the " + directory.getFileName() + (isGo ? " (Go)" : " (Grapevine)");
    }
}
