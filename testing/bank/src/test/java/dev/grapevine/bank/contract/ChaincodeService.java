package dev.grapevine.bank.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.grapevine.node.Await;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.hyperledger.fabric.metrics.Metrics;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.shim.ChaincodeBase;
import org.hyperledger.fabric.shim.ChaincodeServerProperties;
import org.hyperledger.fabric.shim.ChaincodeStub;
import org.hyperledger.fabric.shim.GrpcServer;
import org.hyperledger.fabric.shim.NettyGrpcServer;
import org.hyperledger.fabric.shim.ResponseUtils;
import org.hyperledger.fabric.traces.Traces;
import org.jspecify.annotations.Nullable;

/**
 * One chaincode for one peer, served by Fabric's Java shim with a pool of threads. It runs in the test's JVM, so that faults can
 * hold a transaction at an exact point and the test can watch the messages on the stream.
 */
public final class ChaincodeService {
    private final String packageId;
    private final int port;
    private final boolean launched;
    private final int threads;
    private @Nullable GrpcServer server;
    private @Nullable LaunchedShims launches;
    private volatile OpenRequests requests = new OpenRequests();
    private volatile Duration delay = Duration.ZERO;
    private volatile Duration interval = Duration.ZERO;
    private final AtomicLong nextTurn = new AtomicLong(System.nanoTime());

    /** A chaincode that is {@code launched} dials the peer, and the port is that of {@link LaunchedShims}. */
    public ChaincodeService(String packageId, int port, boolean launched, int threads) {
        this.threads = threads;
        this.launched = launched;
        this.packageId = packageId;
        this.port = port;
    }

    /** Limits the rate of transactions to one in each interval; zero lifts the limit. */
    public void pace(Duration newInterval) {
        interval = newInterval;
    }

    private void awaitTurn() {
        long now = System.nanoTime();
        long turn = nextTurn.getAndUpdate(next -> Math.max(next, now) + interval.toNanos());
        Await.pause(Duration.ofNanos(Math.max(0, turn - now)));
    }

    public synchronized void start() throws IOException {
        if (launched) {
            launches = new LaunchedShims(port, new Shim()::connectToPeer);
            return;
        }
        ChaincodeServerProperties properties = new ChaincodeServerProperties();
        properties.setServerAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        GrpcServer started = new NettyGrpcServer(new Shim(), properties);
        started.start();
        server = started;
    }

    /** Closes the port and the peer's connection without finishing any transaction. */
    public synchronized void kill() {
        if (server != null) {
            server.stop();
            server = null;
        }
        if (launches != null) {
            launches.close();
            launches = null;
        }
    }

    /** Kills the process that the peer has launched, and lets the next launch succeed. */
    public synchronized void killProcess() {
        if (launches == null || !launches.killProcess()) {
            throw new IllegalStateException("no process of " + packageId + " is running");
        }
    }

    /** Makes every transaction from now on take this much longer. */
    public void delay(Duration delay) {
        this.delay = delay;
    }

    /** Waits until the peer has answered the requests that are open now, and throws if it does not. */
    public void awaitAnswers(Duration timeout) throws ExecutionException, InterruptedException {
        OpenRequests current = requests;
        try {
            current.answered().get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new IllegalStateException("the peer has not answered requests of " + packageId + ": " + current, e);
        }
    }

    private final class Shim extends ChaincodeBase {
        Shim() {
            processCommandLineOptions(new String[] {"--id", packageId});
            getChaincodeConfig().setProperty("TP_CORE_POOL_SIZE", Integer.toString(threads));
            getChaincodeConfig().setProperty("TP_MAX_POOL_SIZE", Integer.toString(threads));
            Metrics.initialize(getChaincodeConfig());
            Traces.initialize(getChaincodeConfig());
        }

        @Override
        public Response init(ChaincodeStub stub) {
            return ResponseUtils.newSuccessResponse();
        }

        @Override
        public Response invoke(ChaincodeStub stub) {
            awaitTurn();
            LockSupport.parkNanos(delay.toNanos());
            return ResponseUtils.newSuccessResponse(
                    new BankContract(stub).invoke().getBytes(UTF_8));
        }

        @Override
        protected StreamObserver<ChaincodeMessage> connectToPeer(StreamObserver<ChaincodeMessage> peer)
                throws IOException {
            OpenRequests open = new OpenRequests();
            requests = open;
            return new Tap(super.connectToPeer(new Tap(peer, open::sent, open)), open::received, open);
        }
    }

    /** Shows each message of one direction to {@link OpenRequests} before passing it on. */
    private record Tap(StreamObserver<ChaincodeMessage> next, Consumer<ChaincodeMessage> watcher, OpenRequests open)
            implements StreamObserver<ChaincodeMessage> {
        @Override
        public void onNext(ChaincodeMessage message) {
            watcher.accept(message);
            next.onNext(message);
        }

        @Override
        public void onError(Throwable failure) {
            open.end();
            next.onError(failure);
        }

        @Override
        public void onCompleted() {
            open.end();
            next.onCompleted();
        }
    }
}
