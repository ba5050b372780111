package dev.grapevine.cli.chaincode;

import dev.grapevine.base.GoDuration;
import dev.grapevine.cli.client.AdminClient;
import dev.grapevine.cli.client.LifecycleClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.proto.admin.ChaincodeStatus;
import dev.grapevine.proto.admin.ChannelStatusResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Whether {@code deploy} starts the chaincode, and how long it waits for it. */
final class StartOptions {
    private static final long WAIT_SECONDS = 60;
    private static final Duration POLL = Duration.ofMillis(100);

    @Parameters(
            paramLabel = "COMMAND",
            description =
                    "After '--': a command that runs the chaincode on this machine. It gets CORE_CHAINCODE_ID_NAME,"
                            + " CHAINCODE_ID and CHAINCODE_SERVER_ADDRESS, and keeps running in the background.")
    private List<String> command = List.of();

    @Option(
            names = "--log",
            paramLabel = "FILE",
            description = "Where the output of COMMAND goes; by default a temporary file.")
    private @Nullable Path log;

    @Option(
            names = {"--timeout", "--wait"},
            paramLabel = "DURATION",
            description =
                    "Wait this long until the peer is connected to the chaincode, and fail otherwise. The default is "
                            + WAIT_SECONDS + "s with a COMMAND; without one, deploy does not wait.")
    private @Nullable Duration timeout;

    /** Refuses to take a stray word for a command. */
    void check(List<String> typed) {
        int dashes = typed.indexOf("--");
        if (command.size() > (dashes < 0 ? 0 : typed.size() - dashes - 1)) {
            throw new WrongUsage("Unexpected argument '" + command.get(0) + "'. A command must follow '--'.");
        }
    }

    boolean hasCommand() {
        return !command.isEmpty();
    }

    boolean waits() {
        return timeout == null ? hasCommand() : timeout.compareTo(Duration.ZERO) > 0;
    }

    /** Starts the command and waits until it listens, so that a chaincode that cannot run changes nothing in the channel. */
    LocalChaincode start(String packageId, String mspId, ServiceConnection connection) {
        LocalChaincode local = LocalChaincode.start(command, packageId, mspId, connection, log);
        boolean listens = !waits()
                || await(() -> {
                    local.demandAlive();
                    return LocalChaincode.isListening(connection.address());
                });
        if (!listens) {
            local.stop();
            throw new CommandFailure("the chaincode's command does not listen at " + connection.address() + " after "
                    + GoDuration.text(timeout()) + " and was stopped; its output is in " + local.log());
        }
        return local;
    }

    /**
     * Waits until the peer is connected to a package.
     *
     * @return false if the peer does not report its connections, as Go peers do not
     */
    boolean awaitConnection(LifecycleClient lifecycle, String name, String packageId, Optional<LocalChaincode> local) {
        if (statuses(lifecycle).isEmpty()) {
            return false;
        }
        boolean connected = await(() -> {
            local.ifPresent(LocalChaincode::demandAlive);
            return status(lifecycle, name, packageId).getConnected();
        });
        if (!connected) {
            String fault = status(lifecycle, name, packageId).getFault();
            throw new CommandFailure((fault.isEmpty() ? "" : fault + "\n  ") + "chaincode " + name
                    + " is deployed with the package id " + packageId + ", but the peer is not connected after "
                    + GoDuration.text(timeout())
                    + local.map(started -> "; its command was stopped, and the output is in " + started.log())
                            .orElse(""));
        }
        return true;
    }

    private static Optional<List<ChaincodeStatus>> statuses(LifecycleClient lifecycle) {
        return new AdminClient(lifecycle.connection())
                .status(lifecycle.channel(), refusal -> {})
                .map(ChannelStatusResponse::getChaincodesList);
    }

    private static ChaincodeStatus status(LifecycleClient lifecycle, String name, String packageId) {
        return statuses(lifecycle).orElse(List.of()).stream()
                .filter(status ->
                        status.getName().equals(name) && status.getPackageId().equals(packageId))
                .findFirst()
                .orElse(ChaincodeStatus.getDefaultInstance());
    }

    private Duration timeout() {
        return timeout == null ? Duration.ofSeconds(WAIT_SECONDS) : timeout;
    }

    private boolean await(BooleanSupplier condition) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (Duration.ofNanos(System.nanoTime() - start).compareTo(timeout()) >= 0) {
                return false;
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        return true;
    }
}
