package dev.grapevine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.HotSpotDiagnosticMXBean;
import dev.grapevine.base.ChildJvm;
import dev.grapevine.cli.node.FreeHeap;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapGrowthTest {
    private long heap = 24;

    @Test
    void growthByHalfOrBy16MibSinceTheSmallestSizeCausesAFullCollection() {
        List<Long> collectedAt = new ArrayList<>();
        HeapGrowth growth = new HeapGrowth(() -> heap << 20, () -> {
            collectedAt.add(heap);
            heap = 100;
        });

        for (long size : new long[] {24, 35, 36, 100, 110, 115, 116, 40, 55, 56}) {
            heap = size;
            growth.check();
        }

        assertThat(collectedAt).containsExactly(36L, 116L, 56L);
    }

    @ParameterizedTest
    @CsvSource({
        "-XX:+UseSerialGC, 50",
        "-XX:+UseSerialGC -XX:MaxHeapFreeRatio=80, 80",
        "-XX:+UseSerialGC -XX:MinHeapFreeRatio=60, 70",
        "-XX:+UseG1GC, 70"
    })
    void onlyTheSerialCollectorKeepsHalfOfTheOldGenerationFreeUnlessTheOperatorHasChosen(String options, String percent)
            throws IOException, InterruptedException {
        ChildJvm jvm = ChildJvm.of(Collecting.class).options(("-XX:-UseSerialGC " + options).split(" "));

        assertThat(jvm.run().output().lines()).last().isEqualTo(percent);
    }

    /** The end of a warm-up trims the heap, which need not have grown before if it began large. */
    @Test
    void theLimitAlsoHoldsIfTheHeapIsTrimmedFirst() throws IOException, InterruptedException {
        assertThat(ChildJvm.of(Collecting.class).run("trimmed").output().lines())
                .last()
                .isEqualTo("50");
    }

    static final class Collecting {
        private Collecting() {}

        public static void main(String[] arguments) {
            if (arguments.length > 0) {
                FreeHeap.shrink();
            }
            FreeHeap.collectIfSerial();
            System.out.println(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                    .getVMOption("MaxHeapFreeRatio")
                    .getValue());
        }
    }
}
