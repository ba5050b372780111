package dev.grapevine.chaincode.connection;

import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.chaincode.launch.Build;
import dev.grapevine.chaincode.launch.Instance;
import dev.grapevine.chaincode.launch.Launcher;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The built-in launcher for chaincode as a service: there is nothing to build or start, and the peer dials the address in the package.
 *
 * @param values for the templates in {@code connection.json}
 */
public record ServiceLauncher(ChaincodeDialer dialer, TemplateValues values) implements Launcher {
    /** Dialling costs little, and somebody may be waiting for the connection to a service that they have just started. */
    public static final Duration LONGEST_BACKOFF = Duration.ofSeconds(5);

    private static final Set<String> TYPES = Set.of(ChaincodePackage.SERVICE, ChaincodePackage.EXTERNAL);

    @Override
    public CompletableFuture<Optional<Build>> build(ChaincodePackage source) {
        try {
            return CompletableFuture.completedFuture(
                    TYPES.contains(source.type())
                            ? Optional.of(new Service(source.id(), ServiceAddress.of(source, values), this))
                            : Optional.empty());
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private record Service(PackageId id, ServiceAddress address, ServiceLauncher launcher) implements Build {
        @Override
        public Instance start() throws IOException {
            return launcher.dialer().dial(id, address);
        }

        @Override
        public void checkForInstallation(ChaincodePackage source) throws IOException {
            ServiceAddress.check(source, launcher.values());
        }

        @Override
        public boolean canVanish() {
            return false;
        }

        @Override
        public Duration longestBackoff() {
            return LONGEST_BACKOFF;
        }

        @Override
        public int unaskedStarts() {
            return Integer.MAX_VALUE;
        }
    }
}
