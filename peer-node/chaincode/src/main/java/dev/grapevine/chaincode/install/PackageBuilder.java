package dev.grapevine.chaincode.install;

import dev.grapevine.chaincode.definition.PackageId;
import java.util.concurrent.CompletableFuture;

/** Builds the packages that administrators install. Safe from any thread. */
@FunctionalInterface
public interface PackageBuilder {
    /** Completes on a thread that may use the disk, or fails with the reason for the administrator. */
    CompletableFuture<Void> build(ChaincodePackage source);

    /** Whether the last build of an installed package has failed. */
    default boolean hasFailed(PackageId id) {
        return false;
    }
}
