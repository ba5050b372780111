package dev.grapevine.peer.setup;

import dev.grapevine.base.Printable;
import dev.grapevine.base.files.DurableFile;
import dev.grapevine.base.time.Backoff;
import dev.grapevine.base.time.Completions;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.chaincode.install.Archive;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.chaincode.install.Installer;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Installs the packages of {@code peer.setup.chaincodes}, and keeps a new peer unready during the first attempt. */
public final class ChaincodeSetup {
    private static final Logger log = LoggerFactory.getLogger(ChaincodeSetup.class);
    private static final Backoff RETRY = Backoff.doubling(Duration.ofSeconds(5), Duration.ofMinutes(5));

    private final List<Path> paths;
    private final Path copy;
    private final Installer installer;
    private final Scheduler loop;
    private final Executor control;
    private volatile List<HealthFinding> findings;
    private volatile boolean stopped;

    public ChaincodeSetup(List<Path> paths, Path storage, Installer installer, Scheduler loop, Executor control) {
        this.paths = paths;
        this.copy = storage.resolve("setup-package");
        // No administrator waits, so only the limits of the build apply.
        this.installer = new Installer(installer.packages(), installer.builder(), Duration.ofDays(1));
        this.loop = loop;
        this.control = control;
        this.findings = paths.isEmpty()
                ? List.of()
                : List.of(Problem.SETTING_UP.of("setup", "is installing the chaincode packages"));
    }

    /** Returns at once. */
    public void begin() {
        control.execute(() -> attempt(1));
    }

    private void attempt(int number) {
        List<HealthFinding> failures = new ArrayList<>();
        for (Path path : paths) {
            try {
                SetupFiles.packages(path).forEach(file -> install(file).ifPresent(failures::add));
            } catch (IOException | UncheckedIOException e) {
                failures.add(failure(path, e));
            }
        }
        findings = List.copyOf(failures);
        if (!failures.isEmpty()) {
            loop.execute(() -> loop.schedule(
                    RETRY.after(number, loop.random()), () -> control.execute(() -> attempt(number + 1))));
        }
    }

    private Optional<HealthFinding> install(Path file) {
        try {
            if (!stopped && !installer.packages().ids().contains(read(file).id())) {
                installCopy(file);
            }
            return Optional.empty();
        } catch (IOException | RuntimeException e) {
            return Optional.of(failure(file, Completions.cause(e)));
        }
    }

    /** A mounted file may be replaced during the build, and the stored bytes must be those of the package ID. */
    private void installCopy(Path file) throws IOException {
        try (InputStream content = Files.newInputStream(file)) {
            new DurableFile(copy).replaceWith(content);
        }
        try {
            ChaincodePackage source = read(copy);
            installer.install(source).join();
            log.info("Installed a configured chaincode package: id={} file={}", source.id(), file);
        } finally {
            Files.delete(copy);
        }
    }

    private static ChaincodePackage read(Path file) throws IOException {
        return ChaincodePackage.read(Archive.Packed.of(file, 0, Files.size(file)));
    }

    private static HealthFinding failure(Path file, Throwable cause) {
        return Problem.INSTALL_FAILED.of("package " + file, "cannot be installed: " + Printable.reason(cause));
    }

    public List<HealthFinding> findings() {
        return findings;
    }

    /** Begins no further installation. */
    public void stop() {
        stopped = true;
    }
}
