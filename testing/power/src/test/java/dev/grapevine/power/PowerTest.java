package dev.grapevine.power;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.grapevine.base.files.DurableDirectories;
import dev.grapevine.power.Recorder.Kernel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** After a power cut at any moment of a procedure, a peer reaches the same state as one that had no cut. */
@Tag("system")
@Tag("full")
@EnabledIfSystemProperty(named = "power.fileSystem", matches = ".+")
class PowerTest {
    private static final long SEED = Long.getLong("power.seed", 1);
    private static final Form FORM = Boolean.getBoolean("power.long") ? Form.LONG : Form.SHORT;
    private static final String PROCEDURES = System.getProperty("power.procedures", ".*");
    private static final Path TEMPORARY = Path.of(System.getProperty("java.io.tmpdir"));

    /** It stays after the test, because it has the images of the cuts that have failed. */
    private Path directory;

    private Rig rig;
    private Workload chain;

    @BeforeEach
    void buildRig() throws IOException {
        directory = Files.createTempDirectory(TEMPORARY, "power");
        rig = new Rig(FileSystem.valueOf(System.getProperty("power.fileSystem").toUpperCase(Locale.ROOT)), directory);
        chain = new Workload(directory, SEED, 10, 3_000);
    }

    @AfterEach
    void removeRig() throws IOException {
        rig.close();
    }

    @TestFactory
    List<DynamicTest> aCutChangesNothing() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        new ChannelProcedures(chain, new Workload(directory, SEED, 60, 60_000))
                .all()
                .forEach(procedure -> tests.add(test(procedure, chain.setup())));
        MigrationProcedures migration = new MigrationProcedures(directory, rig.mountPoint());
        tests.add(test(migration.takeover(), migration.withoutShadow()));
        tests.add(test(migration.adoption(), migration.withShadow()));
        tests.removeIf(test -> !test.getDisplayName().matches(PROCEDURES));
        assertThat(tests).as("the procedures that match %s", PROCEDURES).isNotEmpty();
        return tests;
    }

    private DynamicTest test(Procedure procedure, Host.Setup setup) {
        return dynamicTest(procedure.name(), () -> {
            long start = System.nanoTime();
            Random random = new Random(SEED);
            Trial trial = new Trial(rig, procedure, setup, FORM);
            trial.run(Kernel.LAZY, random);
            trial.run(Kernel.EAGER, random);
            String figures = trial.figures() + " seconds=" + (System.nanoTime() - start) / 1_000_000_000 + "\n";
            Files.writeString(
                    TEMPORARY.resolve("figures.txt"), figures, StandardOpenOption.CREATE, StandardOpenOption.APPEND);

            assertThat(trial.syncs())
                    .as("the syncs that the preloaded library has reported")
                    .isPositive();
            assertThat(String.join("\n", trial.faults())).isEmpty();
        });
    }

    @Test
    void theRigFindsAMissingSyncAndAWrongOrder() throws Exception {
        assertThat(faultsOfWriting(Kernel.LAZY, (draft, file) -> Files.move(draft, file)))
                .isNotEmpty()
                .allMatch(fault -> fault.contains("result is absent"));

        Publication syncingLate = (draft, file) -> DurableDirectories.syncTree(Files.move(draft, file));
        assertThat(faultsOfWriting(Kernel.EAGER, syncingLate))
                .isNotEmpty()
                .allMatch(fault -> fault.contains("result is 0 bytes"));

        assertThat(faultsOfWriting(Kernel.EAGER, DurableDirectories::move)).isEmpty();
    }

    private interface Publication {
        void move(Path draft, Path file) throws IOException;
    }

    private List<String> faultsOfWriting(Kernel kernel, Publication publication) throws Exception {
        Path completed = rig.mountPoint().resolve("peer/snapshots/completed");
        Procedure procedure = Procedure.of("write", host -> Files.createDirectories(completed))
                .then("write", host -> {
                    if (!Files.exists(completed.resolve("result"))) {
                        publication.move(
                                Files.writeString(host.disk().resolve("draft"), "content"),
                                completed.resolve("result"));
                    }
                })
                .endingWith(host -> {});
        Trial trial = new Trial(rig, procedure, chain.setup(), Form.SHORT);
        trial.run(kernel, new Random(SEED));
        return trial.faults();
    }
}
