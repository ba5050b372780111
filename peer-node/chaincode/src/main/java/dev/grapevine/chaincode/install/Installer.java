package dev.grapevine.chaincode.install;

import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.ledger.simulator.EndorsementException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds a package and then stores it, so that a failed build leaves no package behind.
 *
 * @param timeout how long the administrator waits; as on a Go peer, the installation goes on after that
 */
public record Installer(InstalledPackages packages, PackageBuilder builder, Duration timeout) {
    private static final Logger LOG = LoggerFactory.getLogger(Installer.class);

    /** Fails with an {@link EndorsementException}. An installed package can be installed again only to repeat a failed build. */
    public CompletableFuture<Void> install(ChaincodePackage source) {
        return install(source, () -> {});
    }

    /** Installs a package, and runs {@code done} when its bytes are no longer needed, which may be after the timeout. */
    public CompletableFuture<Void> install(ChaincodePackage source, Runnable done) {
        PackageId id = source.id();
        if (packages.ids().contains(id) && !builder.hasFailed(id)) {
            done.run();
            return CompletableFuture.failedFuture(
                    new EndorsementException("chaincode already successfully installed (package ID '" + id + "')"));
        }
        return builder.build(source)
                .exceptionally(failure -> {
                    throw new EndorsementException("could not build chaincode: " + EndorsementException.text(failure));
                })
                .thenRun(() -> store(source))
                .whenComplete((stored, failure) -> done.run())
                .copy()
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        failure instanceof TimeoutException
                                ? new EndorsementException("timeout expired while executing transaction: the build of "
                                        + id + " has not finished within chaincode.installTimeout. It goes on, and the"
                                        + " package is installed if it succeeds")
                                : failure));
    }

    /** Fabric's response has no place for a warning, so the log reports invalid indexes. */
    private void store(ChaincodePackage source) {
        packages.add(source);
        LOG.info("Installed a chaincode package: package={}", source.id());
        PackageIndexes.of(source).logErrors(source.id());
    }
}
