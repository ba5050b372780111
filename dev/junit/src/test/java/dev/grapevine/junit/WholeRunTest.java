package dev.grapevine.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.grapevine.devnet.DevNetwork;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs two test classes in a JUnit run of their own. */
@Tag("system")
class WholeRunTest {
    private static final String INNER_RUN = "grapevine.innerRun";
    private static final List<Path> DIRECTORIES = new CopyOnWriteArrayList<>();

    abstract static class Shared {
        @RegisterExtension
        static final FabricNetwork FABRIC =
                FabricNetwork.of(DevNetwork.builder().organisations("Org1")).forWholeRun();

        static boolean isInnerRun(ExtensionContext context) {
            return context.getConfigurationParameter(INNER_RUN).isPresent();
        }

        @Test
        void recordsItsNetwork() {
            assertThat(FABRIC.network().ledger("mychannel", "Org1").height()).isEqualTo(1);
            DIRECTORIES.add(FABRIC.network().directory());
        }
    }

    @EnabledIf("isInnerRun")
    static class First extends Shared {}

    @EnabledIf("isInnerRun")
    static class Second extends Shared {}

    @Test
    void twoClassesShareANetworkThatStopsWithTheRun() {
        LauncherFactory.create()
                .execute(LauncherDiscoveryRequestBuilder.request()
                        .selectors(selectClass(First.class), selectClass(Second.class))
                        .configurationParameter(INNER_RUN, "true")
                        .build());

        assertThat(DIRECTORIES).hasSize(2).containsOnly(DIRECTORIES.get(0));
        assertThat(DIRECTORIES.get(0)).doesNotExist();
    }
}
