package dev.grapevine.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HeapTrimmerTest {
    private static final long MIB = 1 << 20;

    private long heap = 24 * MIB;
    private long live = 30 * MIB;
    private long collectorMillis;
    private int collections;
    private boolean isLean;
    private final HeapTrimmer trimmer = new HeapTrimmer(
            () -> heap,
            () -> collectorMillis,
            () -> {
                heap = live;
                collectorMillis += 300;
                collections++;
                isLean = true;
            },
            () -> isLean = false);

    private void pass(int intervals, long heapAtLeast, long millisEach) {
        for (int interval = 0; interval < intervals; interval++) {
            heap = Math.max(heap, heapAtLeast);
            collectorMillis += millisEach;
            trimmer.check();
        }
    }

    @Test
    void theHeapShrinksOnceAfterABurstAndNeverDuringIt() {
        pass(10, 36 * MIB, 0);
        pass(10, 140 * MIB, 1_000);
        assertThat(collections).isZero();

        pass(100, 0, 20);

        assertThat(collections).isOne();
        assertThat(heap).isEqualTo(live);
    }

    @Test
    void theHeapStaysLeanUntilTheCollectorIsBusy() {
        pass(100, 140 * MIB, 20);
        assertThat(isLean).isTrue();

        pass(1, 0, 1_000);

        assertThat(isLean).isFalse();
    }

    @Test
    void theVirtualMachineGetsItsOwnRatiosBack() {
        // The first use sets the limit for the serial collector.
        FreeHeap.allowGrowth();
        List<String> usual = freeRatios();

        HeapTrimmer.shrink();
        List<String> lean = freeRatios();
        FreeHeap.allowGrowth();

        assertThat(Integer.parseInt(lean.get(0))).isLessThanOrEqualTo(15);
        assertThat(lean.get(1)).isEqualTo(usual.get(1));
        assertThat(freeRatios()).isEqualTo(usual);
    }

    /** OpenJ9 has no such options, and a peer must still start on it. */
    @Test
    void theTrimmerLoadsWithoutHotSpotsOptions() throws IOException {
        URL[] classes = {HeapTrimmer.class.getProtectionDomain().getCodeSource().getLocation()};
        try (URLClassLoader otherVm = new URLClassLoader(classes, ClassLoader.getPlatformClassLoader()) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (name.equals(HotSpotDiagnosticMXBean.class.getName())) {
                    throw new ClassNotFoundException(name);
                }
                return super.loadClass(name, resolve);
            }
        }) {
            assertThatNoException().isThrownBy(() -> Class.forName(HeapTrimmer.class.getName(), true, otherVm));
            assertThatNoException().isThrownBy(() -> Class.forName(FreeHeap.class.getName(), true, otherVm));
        }
    }

    private static List<String> freeRatios() {
        HotSpotDiagnosticMXBean options = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        return Stream.of("MinHeapFreeRatio", "MaxHeapFreeRatio")
                .map(name -> options.getVMOption(name).getValue())
                .toList();
    }

    @Test
    void aHeapThatIsInUseIsNotCollectedAgain() {
        live = 500 * MIB;

        pass(100, live, 0);

        assertThat(collections).isOne();
    }

    @Test
    void aLoadThatKeepsNeedingTheMemoryIsInterruptedAboutOnceAnHour() {
        pass(1_000, 140 * MIB, 0);
        collections = 0;

        pass(24 * 180, 140 * MIB, 0);

        assertThat(collections).isBetween(20, 24);
    }
}
