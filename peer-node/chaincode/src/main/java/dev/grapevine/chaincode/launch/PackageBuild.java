package dev.grapevine.chaincode.launch;

import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.install.ChaincodePackage;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The build of one package, which installations and launches share: there is one at a time. On the loop only. */
final class PackageBuild {
    /** A failure stands for so many times as long as its build took, so that proposals cannot keep a failing compiler busy. */
    private static final int HOLD = 10;

    /** A build that has hung or timed out took long without costing anything. */
    private static final Duration LONGEST_HOLD = Duration.ofMinutes(2);

    private final PackageId id;
    private final LaunchContext context;
    private final Runnable changed;

    /** In progress, finished or failed; null if none has been tried or the result has been dropped. */
    private @Nullable CompletableFuture<Build> result;

    private @Nullable Build finished;
    private boolean failed;
    private long heldUntil;

    /** @param changed run when a build begins or ends */
    PackageBuild(PackageId id, LaunchContext context, Runnable changed) {
        this.id = id;
        this.context = context;
        this.changed = changed;
    }

    /** The build of the installed package. It completes on the loop, and fails with a {@link LaunchException}. */
    CompletableFuture<Build> get() {
        boolean expired = result != null
                && result.isCompletedExceptionally()
                && untilRetry().isZero();
        return result == null || expired ? begin(() -> context.read(id)) : result;
    }

    /** The build of a package that an administrator is installing, for whom a failed build is repeated at once. */
    CompletableFuture<Build> of(ChaincodePackage source) {
        return result == null || result.isCompletedExceptionally() ? begin(() -> source) : result;
    }

    private CompletableFuture<Build> begin(Supplier<ChaincodePackage> source) {
        CompletableFuture<Build> next = new CompletableFuture<>();
        result = next;
        long begun = context.loop().nanoTime();
        CompletableFuture<?> unused = CompletableFuture.supplyAsync(source, context.threads())
                .thenComposeAsync(this::build, context.threads())
                .whenCompleteAsync(
                        (build, failure) -> {
                            long now = context.loop().nanoTime();
                            finished = build;
                            failed = failure != null;
                            heldUntil = now + Math.min(HOLD * (now - begun), LONGEST_HOLD.toNanos());
                            if (failure == null) {
                                next.complete(build);
                            } else {
                                next.completeExceptionally(
                                        LaunchException.of("error building chaincode: error building image", failure));
                            }
                            changed.run();
                        },
                        context.loop()::execute);
        changed.run();
        return next;
    }

    private CompletableFuture<Build> build(ChaincodePackage source) {
        return context.launcher()
                .build(source)
                .thenApply(build -> build.orElseThrow(() -> new CompletionException(new IOException(
                        "docker build failed: docker build is disabled, and no external builder accepts packages of type '"
                                + source.type()
                                + "'; set vm.endpoint or chaincode.externalBuilders, or run the chaincode"
                                + " as a service"))));
    }

    /** Makes the next launch find out whether the image or directory of a finished build is still there. */
    void forgetIfItCanVanish() {
        if (finished != null && finished.canVanish()) {
            finished = null;
            result = null;
        }
    }

    boolean isInProgress() {
        return result != null && !result.isDone();
    }

    boolean hasFailed() {
        return failed;
    }

    /** How long the last failure still stands. */
    Duration untilRetry() {
        return Duration.ofNanos(failed ? Math.max(0, heldUntil - context.loop().nanoTime()) : 0);
    }
}
