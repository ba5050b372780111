package dev.grapevine.chaincode.builder;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.base.json.JsonException;
import dev.grapevine.chaincode.connection.ChaincodeDialer;
import dev.grapevine.chaincode.connection.ServiceAddress;
import dev.grapevine.chaincode.connection.ServiceLauncher;
import dev.grapevine.chaincode.connection.TemplateValues;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.install.Archive;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.chaincode.launch.Build;
import dev.grapevine.chaincode.launch.Directories;
import dev.grapevine.chaincode.launch.Instance;
import dev.grapevine.chaincode.launch.LaunchException;
import dev.grapevine.chaincode.launch.Launcher;
import dev.grapevine.chaincode.server.LauncherContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs packages with external builders. A package is built once: a kept build is used even if the builder's programs have changed.
 *
 * <p>After a takeover, the builder of a {@code ccaas} package may no longer exist. If {@code
 * CHAINCODE_AS_A_SERVICE_BUILDER_CONFIG} is set, the peer then ignores the stored build, and fills in the address
 * template itself.
 *
 * <p>If a builder's {@code release} program is not executable, the peer warns and skips that program.
 */
public final class BuilderLauncher implements Launcher {
    private static final Logger log = LoggerFactory.getLogger(BuilderLauncher.class);

    private static final String SOURCE = "src";
    private static final String METADATA = "metadata";

    /** A file name has at most 255 bytes, of which the prefix and the random digits of a build directory take 27. */
    private static final int LONGEST_BUILD_NAME = 228;

    private final List<ExternalBuilder> builders;
    private final Path builds;
    private final ChaincodeDialer dialer;
    private final LauncherContext context;

    /**
     * @param builders in the order in which they are asked
     * @param builds the directory of the kept builds
     */
    public BuilderLauncher(
            List<ExternalBuilder> builders, Path builds, ChaincodeDialer dialer, LauncherContext context) {
        this.builders = builders;
        this.builds = builds;
        this.dialer = dialer;
        this.context = context;
    }

    @Override
    public CompletableFuture<Optional<Build>> build(ChaincodePackage source) {
        if (builders.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return context.builds().submit(() -> {
            KeptBuild kept = KeptBuild.of(builds, source.id());
            try {
                boolean accepted = kept.isFinished() ? !isSuperseded(source, kept) : buildAnew(source, kept);
                return accepted ? Optional.of(restore(source.id(), kept)) : Optional.empty();
            } catch (IOException e) {
                throw new IOException("external builder failed: " + Printable.reason(e), e);
            }
        });
    }

    /** The files for the state database that a builder has released for a package; empty if no builder has built it. This builds nothing. */
    public Optional<SortedMap<String, ByteString>> released(PackageId id) throws IOException {
        KeptBuild kept = KeptBuild.of(builds, id);
        return kept.isFinished() ? Optional.of(kept.databaseFiles()) : Optional.empty();
    }

    /**
     * Stops all processes of builders, and waits for that: the chaincodes that a killed peer has left, or the daemons of finished builds, which other
     * builds may use until then. Call it before the scratch directory is removed.
     */
    public void stopDaemons() {
        try {
            if (Files.exists(context.scratch()) && !BuilderProcess.all(context).terminate(context.grace())) {
                log.warn("A process that an external builder has started survived SIGKILL");
            }
        } catch (IOException e) {
            log.warn("Cannot look for the processes of external builders: reason={}", Printable.reason(e));
        }
    }

    /**
     * Whether the built-in launcher replaces the builder of a service. The kept address has the values that the templates had on the Go peer, and
     * the operator may have changed them since.
     */
    private boolean isSuperseded(ChaincodePackage source, KeptBuild kept) throws IOException {
        return source.type().equals(ChaincodePackage.SERVICE)
                && TemplateValues.areIn(context.environment())
                && kept.isService()
                && named(kept.builderName())
                        .filter(builder -> builder.has("detect"))
                        .isEmpty();
    }

    private Optional<ExternalBuilder> named(String name) {
        return builders.stream().filter(builder -> builder.name().equals(name)).findFirst();
    }

    /** False if no builder accepts the package. */
    private boolean buildAnew(ChaincodePackage source, KeptBuild kept) throws IOException, InterruptedException {
        boolean isService = source.type().equals(ChaincodePackage.SERVICE);
        List<ExternalBuilder> present = builders.stream()
                // On a Go peer, the builders after Fabric's own never see a service.
                .takeWhile(builder -> !(isService && builder.isBuiltIn()))
                .filter(builder -> !builder.isBuiltIn() && canRun(builder, "detect"))
                .toList();
        if (present.isEmpty()) {
            return false;
        }
        Path work = context.newScratchDirectory(scratchName(kept));
        try {
            for (String part : List.of(SOURCE, METADATA, KeptBuild.OUTPUT, KeptBuild.RELEASE)) {
                PrivateFiles.createFolder(work.resolve(part));
            }
            unpack(source, work);
            for (ExternalBuilder builder : present) {
                if (detects(builder, work)) {
                    log.info("Building chaincode: package={} builder={}", source.id(), builder.name());
                    return context.builds().compile(() -> {
                        compile(builder, work);
                        kept.keep(work, builder.name());
                        return true;
                    });
                }
            }
            return false;
        } finally {
            Directories.discard(work);
        }
    }

    /** Builders are not told the package ID, so some read its hash from the name that a Go peer gives this directory. */
    private static String scratchName(KeptBuild kept) {
        String name = String.valueOf(kept.directory().getFileName());
        return "fabric-" + name.substring(Math.max(0, name.length() - LONGEST_BUILD_NAME));
    }

    private static boolean canRun(ExternalBuilder builder, String program) {
        if (builder.has(program)) {
            return true;
        }
        Path file = builder.program(program);
        log.warn(
                "Skipping a program of an external builder: builder={} reason={} {}",
                builder.name(),
                file,
                Files.exists(file) ? "is not executable" : "does not exist");
        return false;
    }

    private static void unpack(ChaincodePackage source, Path work) throws IOException {
        try {
            Archive.unpack(source.sources(), work.resolve(SOURCE));
        } catch (IOException e) {
            throw new IOException(
                    "could not create build context: could not untar source package: " + Printable.reason(e), e);
        }
        Files.write(
                work.resolve(METADATA).resolve(ChaincodePackage.METADATA),
                source.metadata().toByteArray());
    }

    private boolean detects(ExternalBuilder builder, Path work) throws InterruptedException {
        try {
            return start(builder, "detect", work, SOURCE, METADATA).await() == 0;
        } catch (IOException e) {
            log.warn("Skipping an external builder: builder={} reason={}", builder.name(), Printable.reason(e));
            return false;
        }
    }

    private void compile(ExternalBuilder builder, Path work) throws IOException, InterruptedException {
        String name = "builder '" + builder.name() + "'";
        succeed(
                "external builder failed to build: external " + name + " failed",
                builder,
                "build",
                work,
                SOURCE,
                METADATA,
                KeptBuild.OUTPUT);
        if (Files.exists(builder.program("release")) && canRun(builder, "release")) {
            succeed(
                    "external builder failed to release: " + name + " release failed",
                    builder,
                    "release",
                    work,
                    KeptBuild.OUTPUT,
                    KeptBuild.RELEASE);
        }
    }

    /** @param failure Fabric's words for a failure of this program */
    private void succeed(String failure, ExternalBuilder builder, String program, Path work, String... arguments)
            throws IOException, InterruptedException {
        try {
            BuilderProcess process = start(builder, program, work, arguments);
            int status = process.await();
            if (status != 0) {
                throw new IOException("exit status " + status + process.output().forError());
            }
        } catch (IOException e) {
            throw new IOException(failure + ": " + Printable.reason(e), e);
        }
    }

    private BuilderProcess start(ExternalBuilder builder, String program, Path work, String... arguments)
            throws IOException {
        return BuilderProcess.start(
                builder, program, Stream.of(arguments).map(work::resolve).toList(), context);
    }

    private Build restore(PackageId id, KeptBuild kept) throws IOException {
        if (kept.isService()) {
            return new ReleasedService(id, kept, dialer);
        }
        String name = kept.builderName();
        ExternalBuilder builder = named(name)
                .orElseThrow(() -> new IOException("existing build could not be restored: chaincode '" + id
                        + "' was already built with builder '" + name + "', but that builder is no longer available;"
                        + " configure it again, or remove the build from externalbuilder/builds"));
        return new RunnableBuild(id, kept, builder, context);
    }

    /** A build that has released a {@code connection.json}, which is read at every launch. */
    private record ReleasedService(PackageId id, KeptBuild kept, ChaincodeDialer dialer) implements Build {
        @Override
        public Instance start() throws IOException {
            try {
                return dialer.dial(id, ServiceAddress.ofReleased(kept.connection()));
            } catch (JsonException e) {
                throw LaunchException.of("error building chaincode: could not get chaincode server info", e);
            }
        }

        @Override
        public SortedMap<String, ByteString> databaseFiles(ChaincodePackage source) throws IOException {
            return kept.databaseFiles();
        }

        @Override
        public Duration longestBackoff() {
            return ServiceLauncher.LONGEST_BACKOFF;
        }

        @Override
        public int unaskedStarts() {
            return Integer.MAX_VALUE;
        }
    }
}
