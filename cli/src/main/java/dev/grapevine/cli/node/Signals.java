package dev.grapevine.cli.node;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Comparator;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles signals as a Go peer does. It reaches {@code sun.misc.Signal} by reflection, because javac's warning about that class cannot be suppressed. */
public final class Signals {
    private static final Logger LOG = LoggerFactory.getLogger(Signals.class);

    private Signals() {}

    /** Makes SIGUSR1 log the stacks of all threads. By default it would kill the process. */
    static void dumpThreadsOnUsr1() {
        handle("USR1", Signals::dumpThreads);
    }

    /** Makes SIGTERM and SIGINT end the process with status 0, after the shutdown hooks. The JVM's own status is 128 plus the signal's number. */
    static void exitNormallyOnTermination() {
        onTermination(() -> System.exit(0));
    }

    /** Runs an action on SIGTERM and SIGINT, in place of the end of the process. */
    public static void onTermination(Runnable action) {
        handle("TERM", action);
        handle("INT", action);
    }

    private static void dumpThreads() {
        Map<Thread, StackTraceElement[]> stacks = Thread.getAllStackTraces();
        LOG.info("Thread dump follows, in place of a Go routines report: threads={}", stacks.size());
        stacks.entrySet().stream()
                .sorted(Map.Entry.comparingByKey(Comparator.comparing(Thread::getName)))
                .forEach(entry -> {
                    Throwable stack = new Throwable("stack");
                    stack.setStackTrace(entry.getValue());
                    LOG.info(
                            "Thread: name={} state={}",
                            entry.getKey().getName(),
                            entry.getKey().getState(),
                            stack);
                });
    }

    private static void handle(String name, Runnable action) {
        Runnable logged = () -> {
            LOG.info("Received signal: SIG{}", name);
            action.run();
        };
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            MethodHandle run = MethodHandles.publicLookup()
                    .findVirtual(Runnable.class, "run", MethodType.methodType(void.class))
                    .bindTo(logged);
            signal.getMethod("handle", signal, handler)
                    .invoke(
                            null,
                            signal.getConstructor(String.class).newInstance(name),
                            MethodHandleProxies.asInterfaceInstance(
                                    handler, MethodHandles.dropArguments(run, 0, signal)));
        } catch (ReflectiveOperationException e) {
            LOG.warn("Cannot handle a signal on this platform: signal=SIG{}", name, e);
        }
    }
}
