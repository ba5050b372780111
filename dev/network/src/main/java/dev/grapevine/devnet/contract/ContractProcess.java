package dev.grapevine.devnet.contract;

import com.google.common.collect.ImmutableMap;
import dev.grapevine.base.Printable;
import dev.grapevine.base.ProcessFamily;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.launch.CrashOutput;
import dev.grapevine.chaincode.launch.ProgramOutput;
import dev.grapevine.chaincode.server.Registration;
import dev.grapevine.devnet.build.Workspace;
import dev.grapevine.devnet.layout.OrganisationPeer;
import dev.grapevine.devnet.support.Proxies;
import dev.grapevine.node.server.Ports;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One process of a contract, which serves one peer. */
final class ContractProcess {
    private static final Logger log = LoggerFactory.getLogger(ContractProcess.class);
    private static final Duration GRACE = Duration.ofSeconds(1);
    private static final long REAP_SECONDS = 10;

    /** Ctrl-C reaches the contracts too, and that is no crash. */
    private static final int INTERRUPTED = 130;

    /** These variables of the developer's shell would make a shim use TLS, another address or another module. */
    private static final Pattern MISLEADING = Pattern.compile(
            "CORE_(PEER_.*|TLS_.*|MODULE_PATH)|(CORE_)?CHAINCODE_(ID.*|CCID|ADDRESS|SERVER_.*|TLS_.*|CLIENT_CA_CERT)");

    private final ProcessFamily family = new ProcessFamily("GRAPEVINE_CONTRACT_PROCESS");
    private final Registration registration;
    private final Process process;
    private final Consumer<String> output;

    /** All processes print the same when they cannot start, so this output is shown only once, with the failure. */
    private final CrashOutput startOutput = new CrashOutput();

    private boolean registered;
    private volatile boolean stopped;

    /** @param mayListen whether the process also gets an address at which it can listen */
    ContractProcess(
            ContractHost host, ContractSpec spec, List<String> command, boolean mayListen, OrganisationPeer peer)
            throws IOException {
        // A new process registers while its predecessor still runs, so each needs an ID of its own.
        PackageId id = new PackageId(spec.label() + ":" + UUID.randomUUID());
        Optional<ServicePort> service = mayListen ? Optional.of(new ServicePort(id, Ports.free())) : Optional.empty();
        registration = host.server().expect(id);
        output = line -> host.output().accept(spec.name() + " " + peer + " | " + line);

        ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(Lifeline.around(command)))
                .directory(spec.directory().toFile());
        builder.command().add(addressOption(registration));
        builder.environment().keySet().removeIf(MISLEADING.asMatchPredicate());
        builder.environment().putAll(variables(id, peer));
        builder.environment().put(Proxies.EXEMPT_HOSTS, Proxies.exemptHosts(System.getenv()));
        service.ifPresent(port -> builder.environment().putAll(port.variables()));
        // A developer who sets the level gets the output as it is.
        boolean filtered = builder.environment().putIfAbsent("CORE_CHAINCODE_LOGGING_LEVEL", "INFO") == null;
        Consumer<String> lines = filtered ? new ShimOutput(this::print) : this::print;
        try {
            process = family.start(builder.redirectErrorStream(true));
            host.threads().execute(() -> follow(lines));
        } catch (IOException e) {
            registration.end("the contract cannot be started");
            throw e;
        }
        CompletableFuture<Void> unused = registration.ready().thenRunAsync(this::showStartOutput, host.threads());
        service.ifPresent(port -> host.threads().execute(() -> dial(host, port)));
    }

    private void dial(ContractHost host, ServicePort port) {
        try {
            port.dial(host, ready());
        } catch (IOException e) {
            failStart("the contract listens, but cannot be used as a service without TLS: " + Printable.reason(e));
        }
    }

    static String addressOption(Registration registration) {
        return "--peer.address=" + registration.connection().address();
    }

    static Map<String, String> variables(PackageId id, OrganisationPeer peer) {
        return ImmutableMap.of(
                "CORE_CHAINCODE_ID_NAME",
                id.text(),
                "CORE_PEER_LOCALMSPID",
                peer.organisation().mspId().name(),
                "CORE_PEER_TLS_ENABLED",
                "false");
    }

    private void follow(Consumer<String> printer) {
        try (InputStream in = process.getInputStream();
                ProgramOutput lines = new ProgramOutput(line -> printer.accept(Workspace.withoutColours(line)))) {
            in.transferTo(lines);
        } catch (IOException e) {
            log.debug("Cannot read a contract's output", e);
        }
        CompletableFuture<Void> unused = process.onExit().thenAccept(ended -> exited(ended.exitValue()));
    }

    private synchronized void print(String line) {
        if (!registered) {
            startOutput.add(line);
        } else if (!stopped) {
            output.accept(line);
        }
    }

    private synchronized void showStartOutput() {
        registered = true;
        startOutput.lines().forEach(output);
    }

    private void exited(int status) {
        String reason = "the contract exited with status " + status;
        failStart(reason + " before it connected");
        if (status != INTERRUPTED) {
            print(reason);
        }
    }

    /** Fails {@link #ready} with the contract's output, unless the contract has connected. */
    void failStart(String reason) {
        registration.withdraw(
                Stream.concat(Stream.of(reason), startOutput.lines().stream()).collect(Collectors.joining("\n")));
    }

    /** A Node.js contract in an endless loop would never answer again. The peer asks for a new process when the stream ends. */
    void disconnectIfStalled() {
        if (ready().handle((stream, failure) -> stream != null && stream.isOpen() && stream.isStalled())
                .getNow(false)) {
            print("the contract is restarted, because its last transaction has timed out");
            registration.end("the last transaction has timed out");
        }
    }

    /** Completes when the contract has connected, and fails with its output if it exits before. */
    CompletableFuture<ChaincodeStream> ready() {
        return registration.ready();
    }

    boolean wasInterrupted() {
        return !process.isAlive() && process.exitValue() == INTERRUPTED;
    }

    boolean hasEnded() {
        return ready().handle((stream, failure) -> stream == null || !stream.isOpen())
                .getNow(false);
    }

    boolean has(ChaincodeStream stream) {
        return ready().handle((own, failure) -> stream.equals(own)).getNow(false);
    }

    boolean isIdle() {
        return ready().handle((stream, failure) -> stream == null || stream.isIdle())
                .getNow(true);
    }

    /** Stops the contract without showing what it prints meanwhile. */
    void stop() {
        stopped = true;
        terminate();
    }

    /** Ends the stream, and waits until the process and its descendants have exited. */
    void terminate() {
        registration.end("the contract has been stopped or replaced");
        if (!family.terminate(GRACE)) {
            family.living().forEach(ProcessHandle::destroyForcibly);
        }
        // The family counts a process as ended before it has been reaped.
        process.onExit()
                .completeOnTimeout(process, REAP_SECONDS, TimeUnit.SECONDS)
                .join();
    }
}
