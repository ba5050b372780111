import dev.grapevine.cluster.Cluster;
import dev.grapevine.gossipservice.GossipService;
import dev.grapevine.proto.MspId;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;

/** Prints the CPU time of this process in milliseconds when one member runs, and again when a second one has connected to it. */
public final class LibraryStart {
    private static final String FIRST = "127.0.0.1:17946";
    private static final String SECOND = "127.0.0.1:17947";

    private LibraryStart() {}

    /** The arguments are the library, a directory with the identities "first" and "second", and an empty directory. */
    public static void main(String[] arguments) throws InterruptedException {
        Path identities = Path.of(arguments[1]);
        Path storage = Path.of(arguments[2]);
        if (arguments[0].equals("cluster")) {
            cluster(identities, storage);
        } else {
            gossipService(identities, storage);
        }
        System.exit(0);
    }

    private static void cluster(Path identities, Path storage) throws InterruptedException {
        Cluster first = Cluster.of(identities.resolve("first"), FIRST)
                .storage(storage.resolve("first"))
                .start()
                .join();
        long running = cpuMillis();
        int alone = first.members().join().size();
        Cluster.of(identities.resolve("second"), SECOND)
                .storage(storage.resolve("second"))
                .seeds(FIRST)
                .start()
                .join();
        report(running, () -> first.members().join().size() > alone);
    }

    private static void gossipService(Path identities, Path storage) throws InterruptedException {
        MspId msp = new MspId("Org1MSP");
        GossipService first = GossipService.of(identities.resolve("first"), msp, FIRST)
                .storage(storage.resolve("first"))
                .start()
                .join();
        long running = cpuMillis();
        GossipService.of(identities.resolve("second"), msp, SECOND)
                .storage(storage.resolve("second"))
                .bootstrap(FIRST)
                .start()
                .join();
        report(running, () -> !first.peers().join().isEmpty());
    }

    private static void report(long running, BooleanSupplier connected) throws InterruptedException {
        while (!connected.getAsBoolean()) {
            Thread.sleep(20);
        }
        System.out.printf("%d %d%n", running, cpuMillis());
    }

    private static long cpuMillis() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
    }
}
