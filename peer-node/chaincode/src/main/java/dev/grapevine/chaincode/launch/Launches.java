package dev.grapevine.chaincode.launch;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.conversation.ChaincodeStreams;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.chaincode.install.PackageBuilder;
import dev.grapevine.ledger.simulator.EndorsementException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The builds and launches of a peer's packages, each independent of the others. Safe from any thread; no method waits.
 *
 * <p>A starting peer builds and launches nothing. A chaincode's stream is closed only after its processes have been
 * stopped.
 */
public final class Launches implements ChaincodeStreams, PackageBuilder {
    private static final String STOPPING = "this peer is stopping";

    private final LaunchContext context;
    private final Map<PackageId, PackageRunner> runners = new ConcurrentHashMap<>();
    private volatile boolean stopping;

    public Launches(LaunchContext context) {
        this.context = context;
    }

    @Override
    public CompletableFuture<ChaincodeStream> open(PackageId id) {
        return Optional.ofNullable(runners.get(id))
                .flatMap(PackageRunner::stream)
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> ask(id, PackageRunner::open));
    }

    @Override
    public CompletableFuture<Void> build(ChaincodePackage source) {
        return ask(
                        source.id(),
                        runner -> runner.build().of(source).thenApply(built -> {
                            runner.retryNow();
                            return built;
                        }))
                .handleAsync(
                        (built, failure) -> {
                            if (built == null) {
                                throw new EndorsementException(
                                        LaunchException.of("", failure).reason());
                            }
                            try {
                                built.checkForInstallation(source);
                                return null;
                            } catch (IOException e) {
                                throw new EndorsementException(String.valueOf(e.getMessage()));
                            }
                        },
                        context.threads());
    }

    @Override
    public boolean hasFailed(PackageId id) {
        return status(id).buildFailed();
    }

    /** See {@link Build#databaseFiles}. Transactions wait for these files, so the wait for a missing build ends as a launch would. */
    public CompletableFuture<SortedMap<String, ByteString>> databaseFiles(PackageId id) {
        return ask(id, PackageRunner::built)
                .thenApplyAsync(
                        built -> {
                            try {
                                return built.databaseFiles(context.read(id));
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        },
                        context.threads());
    }

    /** Keeps these packages running, so that a failure shows before the first transaction, and stops the others. */
    public void keep(Set<PackageId> used) {
        context.loop().execute(() -> {
            if (!stopping) {
                used.forEach(this::runner);
                runners.forEach((id, runner) -> runner.use(used.contains(id)));
            }
        });
    }

    public LaunchStatus status(PackageId id) {
        PackageRunner runner = runners.get(id);
        return runner == null ? LaunchStatus.STOPPED : runner.status();
    }

    /** Stops all chaincodes side by side, and launches none any more. */
    public CompletableFuture<Void> stop() {
        stopping = true;
        return CompletableFuture.runAsync(
                        () -> runners.values().forEach(runner -> runner.stop(STOPPING)), context.loop()::execute)
                .thenComposeAsync(
                        told -> CompletableFuture.allOf(runners.values().stream()
                                .map(PackageRunner::stopped)
                                .toArray(CompletableFuture[]::new)),
                        context.loop()::execute);
    }

    private <T> CompletableFuture<T> ask(PackageId id, Function<PackageRunner, CompletableFuture<T>> request) {
        // A loop that has ended would never answer.
        return CompletableFuture.completedFuture(id)
                .thenComposeAsync(
                        same -> stopping
                                ? CompletableFuture.failedFuture(new EndorsementException(STOPPING))
                                : request.apply(runner(id)),
                        stopping ? Runnable::run : context.loop()::execute);
    }

    private PackageRunner runner(PackageId id) {
        return runners.computeIfAbsent(id, first -> new PackageRunner(id, context));
    }
}
