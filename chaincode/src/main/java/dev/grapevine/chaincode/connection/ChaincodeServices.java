package dev.grapevine.chaincode.connection;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.conversation.StreamSettings;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.chaincode.install.InstalledPackages;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.proto.Meters;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The streams to the chaincodes of this peer. One stream carries all transactions of a package. It is opened when a channel begins to use the
 * package or a transaction needs it, and opened anew after it has ended. Safe from any thread.
 */
public final class ChaincodeServices implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ChaincodeServices.class);

    private static final String UNUSED = "no channel uses the package";

    /** Connects to a service. */
    @FunctionalInterface
    public interface Dialer {
        /**
         * Begins a connection.
         *
         * @throws IllegalArgumentException if address, certificates or keys are of no use
         */
        ManagedChannel dial(ServiceAddress address);
    }

    /**
     * How things stand with a chaincode.
     *
     * @param connected whether its stream is open
     * @param fault what is wrong and what to do about it; empty if nothing is known to be wrong
     */
    public record Status(boolean connected, String fault) {}

    /**
     * One attempt to reach a chaincode.
     *
     * @param stream null if the package has no usable address
     * @param ready fails with the message for clients
     */
    private record Link(@Nullable ChaincodeStream stream, CompletableFuture<ChaincodeStream> ready) {
        boolean isAlive() {
            return stream != null && !stream.ended().isDone();
        }
    }

    private final InstalledPackages packages;
    private final TemplateValues values;
    private final Dialer dialer;
    private final Duration startTimeout;
    private final StreamSettings settings;
    private final Map<PackageId, Link> links = new ConcurrentHashMap<>();
    private final Map<PackageId, String> faults = new ConcurrentHashMap<>();

    /** The packages that were in use at the last {@link #keep}. */
    private Set<PackageId> kept = Set.of();

    private volatile boolean closed;

    /**
     * Connects to nobody yet.
     *
     * @param values for the templates in packages
     * @param startTimeout how long a chaincode may take to register
     */
    public ChaincodeServices(
            InstalledPackages packages,
            TemplateValues values,
            Dialer dialer,
            Duration startTimeout,
            StreamSettings settings) {
        this.packages = packages;
        this.values = values;
        this.dialer = dialer;
        this.startTimeout = startTimeout;
        this.settings = settings;
    }

    /** The stream to a chaincode; fails with an {@link EndorsementException} that says what to do. */
    public CompletableFuture<ChaincodeStream> open(PackageId id) {
        Link known = links.get(id);
        return (known != null && known.isAlive() ? known : reconnect(id)).ready();
    }

    private synchronized Link reconnect(PackageId id) {
        return links.compute(id, (same, known) -> known != null && known.isAlive() ? known : connect(id));
    }

    private Link connect(PackageId id) {
        long begun = System.nanoTime();
        Context client = Context.ROOT.attach();
        try {
            ChaincodeStream stream = dial(id);
            CompletableFuture<ChaincodeStream> unused = stream.ready()
                    .copy()
                    .orTimeout(startTimeout.toMillis(), TimeUnit.MILLISECONDS)
                    .whenComplete((ready, failure) -> {
                        if (failure instanceof TimeoutException) {
                            settings.meters()
                                    .counter("chaincode_launch_timeouts", "chaincode", id.text())
                                    .increment();
                            stream.end(
                                    "the service has not registered within chaincode.startuptimeout; check that the address is that of a chaincode");
                        }
                    });
            return new Link(stream, stream.ready().handle((ready, failure) -> launched(id, ready, failure, begun)));
        } catch (IOException | UncheckedIOException | IllegalArgumentException | EndorsementException e) {
            return new Link(
                    null,
                    CompletableFuture.completedFuture(e).thenApply(failure -> launched(id, null, failure, begun)));
        } finally {
            Context.ROOT.detach(client);
        }
    }

    private ChaincodeStream dial(PackageId id) throws IOException {
        if (closed) {
            throw new EndorsementException("this peer stops");
        }
        ByteString file = packages.file(id)
                .orElseThrow(() -> new EndorsementException("the package " + id + " is not installed"));
        ServiceAddress address = ServiceAddress.of(ChaincodePackage.read(file), values);
        return new ServiceCall(dialer.dial(address), address, id, settings).begin();
    }

    private ChaincodeStream launched(
            PackageId id, @Nullable ChaincodeStream stream, @Nullable Throwable failure, long begun) {
        Meters meters = settings.meters();
        meters.histogram(
                        "chaincode_launch_duration",
                        "chaincode",
                        id.text(),
                        "success",
                        Boolean.toString(stream != null))
                .observe((System.nanoTime() - begun) / 1e9);
        if (stream == null) {
            meters.counter("chaincode_launch_failures", "chaincode", id.text()).increment();
            note(id, EndorsementException.text(failure));
            throw new EndorsementException("could not launch chaincode " + id + ": connection to " + id + " failed: "
                    + EndorsementException.text(failure));
        }
        log.info("chaincode {} is connected", id);
        faults.remove(id);
        meters.gauge("chaincode_connected", "chaincode", id.text()).set(1);
        CompletableFuture<Void> unused = stream.ended().thenAccept(why -> note(id, why));
        return stream;
    }

    /** The log names a fault once, however often the connection is tried. */
    private void note(PackageId id, String fault) {
        settings.meters().gauge("chaincode_connected", "chaincode", id.text()).set(0);
        if (!fault.equals(faults.put(id, fault)) && !closed) {
            log.warn("chaincode {} cannot be used: {}", id, fault);
        }
    }

    /**
     * Connects to the packages that are in use, so that a fault shows before the first transaction and ends without one. Hangs up on the
     * other packages, once they were out of use at the previous call as well and their transactions have ended.
     */
    public synchronized void keep(Set<PackageId> used) {
        used.forEach(this::reconnect);
        links.forEach((id, link) -> {
            ChaincodeStream stream = link.stream();
            if (!used.contains(id) && !kept.contains(id) && stream != null && stream.isIdle()) {
                links.remove(id);
                faults.put(id, UNUSED);
                stream.end(UNUSED);
            }
        });
        kept = Set.copyOf(used);
    }

    /** How things stand with an installed package. */
    public Status status(PackageId id) {
        Link link = links.get(id);
        ChaincodeStream stream = link == null ? null : link.stream();
        if (stream != null && stream.isOpen()) {
            return new Status(
                    true,
                    stream.isStalled()
                            ? "the chaincode has not answered its last transaction within chaincode.executetimeout; see its log, and restart it if it hangs"
                            : "");
        }
        return new Status(
                false,
                faults.getOrDefault(
                        id,
                        "the service has not registered yet; if that lasts, check that the address is that of a chaincode"));
    }

    @Override
    public synchronized void close() {
        closed = true;
        links.values().stream()
                .map(Link::stream)
                .filter(Objects::nonNull)
                .forEach(stream -> stream.end("this peer stops"));
    }
}
