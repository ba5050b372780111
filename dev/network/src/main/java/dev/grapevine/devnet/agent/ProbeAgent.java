package dev.grapevine.devnet.agent;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Makes a contract's JVM read its clock and set its events through {@link Hooks}. */
public final class ProbeAgent implements ClassFileTransformer {
    private static final String HOOKS = Hooks.class.getName().replace('.', '/');
    private static final String STUB = "org/hyperledger/fabric/shim/impl/InvocationStubImpl";

    /** The JDK's other core classes, such as its timers, keep the real clock. */
    private static final Set<String> DATE_CLASSES = Set.of(
            "java/time/Clock",
            "java/time/Clock$SystemClock",
            "java/time/Clock$SystemInstantSource",
            "java/util/Date",
            "java/util/GregorianCalendar",
            "sun/util/locale/provider/CalendarProviderImpl");

    private ProbeAgent() {}

    /** Installs the agent, whose option is the clock's lag in milliseconds. */
    public static void premain(String option, Instrumentation instrumentation) throws UnmodifiableClassException {
        Hooks.setClockBack(Long.parseLong(option));
        instrumentation.addTransformer(new ProbeAgent(), true);
        for (Class<?> loaded : instrumentation.getAllLoadedClasses()) {
            if (DATE_CLASSES.contains(loaded.getName().replace('.', '/'))) {
                instrumentation.retransformClasses(loaded);
            }
        }
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            @Nullable String name,
            @Nullable Class<?> redefined,
            @Nullable ProtectionDomain domain,
            byte[] bytes) {
        if (name == null || (loader == null && !DATE_CLASSES.contains(name))) {
            return null;
        }
        ClassFile file = new ClassFile(bytes);
        file.redirectCalls("java/lang/System", "currentTimeMillis", HOOKS);
        file.redirectCalls("jdk/internal/misc/VM", "getNanoTimeAdjustment", HOOKS);
        if (name.equals(STUB)) {
            file.redirectAssignments(STUB, Hooks.EVENT_FIELD, HOOKS, "setEvent");
        }
        return file.changed();
    }
}
