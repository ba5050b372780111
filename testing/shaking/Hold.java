import com.sun.jdi.Bootstrap;
import com.sun.jdi.ObjectCollectedException;
import com.sun.jdi.ThreadGroupReference;
import com.sun.jdi.ThreadReference;
import com.sun.jdi.VMDisconnectedException;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import com.sun.jdi.connect.ListeningConnector;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Holds the threads of another JVM at random moments, as its debugger. It prints the address to which that JVM must connect. The arguments are the
 * seed and the longest hold in milliseconds.
 */
class Hold {
    private final SplittableRandom random;
    private final int mostMillis;
    private final Map<ThreadReference, Long> heldUntil = new HashMap<>();

    private Hold(long seed, int mostMillis) {
        this.random = new SplittableRandom(seed);
        this.mostMillis = mostMillis;
    }

    public static void main(String[] args) throws Exception {
        VirtualMachine tested = accept();
        ThreadGroupReference group = tested.topLevelThreadGroups().getFirst().threadGroups().stream()
                .filter(candidate -> candidate.name().equals("main"))
                .findFirst()
                .orElseThrow();
        Hold hold = new Hold(Long.parseLong(args[0]), Integer.parseInt(args[1]));
        try {
            while (true) {
                // Nobody else empties the debugger's queue of events.
                while (tested.eventQueue().remove(2) != null) {}
                hold.step(group.threads());
            }
        } catch (VMDisconnectedException _) {
            // The tests have ended.
        }
    }

    private static VirtualMachine accept() throws IOException, IllegalConnectorArgumentsException {
        ListeningConnector socket = Bootstrap.virtualMachineManager().listeningConnectors().stream()
                .filter(connector -> connector.name().equals("com.sun.jdi.SocketListen"))
                .findFirst()
                .orElseThrow();
        var arguments = socket.defaultArguments();
        arguments.get("localAddress").setValue("127.0.0.1");
        System.out.println(socket.startListening(arguments));
        return socket.accept(arguments);
    }

    /** A running thread is held twice as often as a waiting one. */
    private void step(List<ThreadReference> threads) {
        for (ThreadReference thread : List.copyOf(heldUntil.keySet())) {
            if (System.nanoTime() - heldUntil.get(thread) > 0) {
                heldUntil.remove(thread);
                unlessEnded(thread::resume);
            }
        }
        for (ThreadReference thread : threads) {
            if (random.nextInt(100) == 0 && !heldUntil.containsKey(thread)) {
                unlessEnded(() -> {
                    if (random.nextBoolean() || thread.status() == ThreadReference.THREAD_STATUS_RUNNING) {
                        thread.suspend();
                        heldUntil.put(
                                thread, System.nanoTime() + (long) (1e6 * Math.pow(mostMillis, random.nextDouble())));
                    }
                });
            }
        }
    }

    private static void unlessEnded(Runnable action) {
        try {
            action.run();
        } catch (ObjectCollectedException | IllegalThreadStateException _) {
            // The thread has ended since it was listed.
        }
    }
}
