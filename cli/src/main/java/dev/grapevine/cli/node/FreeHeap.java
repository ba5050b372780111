package dev.grapevine.cli.node;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import java.lang.management.ManagementFactory;
import java.util.stream.Stream;

/** Requests full collections, and decides how much of the old generation they leave free. No other class changes the JVM's options for that. */
public final class FreeHeap {
    private static final String MAX_FREE = "MaxHeapFreeRatio";
    private static final String MIN_FREE = "MinHeapFreeRatio";

    /** With Java's 70 %, the serial collector would not give back what the heap has grown by since the last collection. */
    private static final int MOST_FREE = 50;

    /** The free part of a quiet peer's heap in percent. A busy peer would collect too often with so little. */
    private static final int LEAN_FREE = 15;

    /** Only HotSpot has these options. They are read at their first use, so that another virtual machine merely goes untrimmed. */
    private static final class Vm {
        static final HotSpotDiagnosticMXBean OPTIONS = withLimit();
        static final String USUAL_MIN_FREE = OPTIONS.getVMOption(MIN_FREE).getValue();

        private Vm() {}

        static void initialise() {
            // The first call runs the initialisers above.
        }

        /** A limit on the command line would also reach the other collectors, and could contradict the operator's options. */
        private static HotSpotDiagnosticMXBean withLimit() {
            HotSpotDiagnosticMXBean options = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            if (isSerial()
                    && Stream.of(MIN_FREE, MAX_FREE)
                            .allMatch(name -> options.getVMOption(name).getOrigin() == VMOption.Origin.DEFAULT)) {
                options.setVMOption(MAX_FREE, String.valueOf(MOST_FREE));
            }
            return options;
        }
    }

    private FreeHeap() {}

    /** Collects, unless the collector is one that sizes the heap without full collections. */
    public static synchronized void collectIfSerial() {
        if (isSerial()) {
            Vm.initialise();
            System.gc();
        }
    }

    /** Collects, and leaves only the minimum of free space until {@link #allowGrowth} is called. */
    public static synchronized void shrink() {
        String usual = Vm.OPTIONS.getVMOption(MAX_FREE).getValue();
        String lean = String.valueOf(Math.min(LEAN_FREE, Integer.parseInt(Vm.USUAL_MIN_FREE)));
        Vm.OPTIONS.setVMOption(MIN_FREE, lean);
        Vm.OPTIONS.setVMOption(MAX_FREE, lean);
        System.gc();
        Vm.OPTIONS.setVMOption(MAX_FREE, usual);
    }

    /** Lets the next full collection leave the usual free space. */
    static synchronized void allowGrowth() {
        Vm.OPTIONS.setVMOption(MIN_FREE, Vm.USUAL_MIN_FREE);
    }

    private static boolean isSerial() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .anyMatch(collector -> collector.getName().equals("MarkSweepCompact"));
    }
}
