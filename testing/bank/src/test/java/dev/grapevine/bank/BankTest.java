package dev.grapevine.bank;

import dev.grapevine.bank.faults.Fault;
import dev.grapevine.bank.network.Network;
import dev.grapevine.node.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs the bank workload against peer processes while faults are injected. testing/README.md describes the test and its system properties. */
@Tag("system")
@Tag("full")
class BankTest {
    private static final long SEED = Long.getLong("bank.seed", 1);
    private static final Duration TIME = Duration.ofSeconds(Long.getLong("bank.seconds", 0));
    private static final Pattern SKIPPED = Pattern.compile(System.getProperty("bank.skip", ""));

    @Test
    void nothingForksHangsOrIsLost(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        try (Network network = new Network(directory, SEED % 2 != 0)) {
            List<Catalogue.Weighted> operations = Catalogue.operations().stream()
                    .filter(entry ->
                            isWanted(entry.operation().name(), entry.operation().isAvailable(network)))
                    .toList();
            List<Fault> faults = Catalogue.faults().stream()
                    .filter(fault -> isWanted(fault.name(), fault.isAvailable()))
                    .toList();
            try {
                new BankRun(network, operations, faults, SEED).run(TIME);
            } catch (AssertionError violation) {
                network.dumpThreads();
                Await.pause(Duration.ofSeconds(1));
                throw new AssertionError(
                        "%s%nThe seed is %d. The peers' logs, thread dumps and ledgers are in %s"
                                .formatted(violation.getMessage(), SEED, directory),
                        violation);
            }
        }
    }

    private static boolean isWanted(String name, boolean available) {
        boolean wanted = available && !SKIPPED.matcher(name).matches();
        if (!wanted) {
            System.out.println("bank: skipping " + name + (available ? "" : ", which is not available in this run"));
        }
        return wanted;
    }
}
