package dev.grapevine.chaincode.launch;

import dev.grapevine.chaincode.install.ChaincodePackage;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** One way to run chaincode packages. It and its {@link Build}s are called on threads of their own, never on the loop or a pool. */
@FunctionalInterface
public interface Launcher {
    /**
     * Builds a package, or finds the result of an earlier build.
     *
     * @return empty if this launcher does not accept the package; fails with the message for the administrator
     */
    CompletableFuture<Optional<Build>> build(ChaincodePackage source);

    /** Asks launchers in turn. The first that accepts a package builds it, and its failure is final. */
    static Launcher firstOf(List<Launcher> launchers) {
        return source -> {
            CompletableFuture<Optional<Build>> first = CompletableFuture.completedFuture(Optional.empty());
            for (Launcher next : launchers) {
                first = first.thenCompose(
                        build -> build.isPresent() ? CompletableFuture.completedFuture(build) : next.build(source));
            }
            return first;
        };
    }
}
