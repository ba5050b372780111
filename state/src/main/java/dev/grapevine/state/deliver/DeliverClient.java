package dev.grapevine.state.deliver;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.GoDuration;
import dev.grapevine.proto.time.Alarm;
import dev.grapevine.proto.time.PeriodicTasks;
import dev.grapevine.proto.time.Scheduler;
import dev.grapevine.state.OrdererEndpoint;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pulls one channel's blocks from the ordering service while it is running (Fabric's blocks provider). On the loop only.
 *
 * <p>One stream of blocks at a time, from a random ordering node; after a failure another one, after a wait that grows. A node that withholds
 * blocks counts as failed ({@link CensorshipMonitor}); under BFT the headers of other nodes prove the withholding ({@link HeaderStreams}). The client
 * never gives up by itself: where Fabric's elected leader ends its client after an hour without success, this one says so and goes on
 * until whoever listens stops it, so that a peer nobody relieves still gets its blocks. A refusal, for a revoked certificate for example, is
 * reported within seconds: other peers may be served, and waiting will not help. In maintenance mode nobody is.
 */
public final class DeliverClient {
    /**
     * How long every answer has to be a refusal; a channel's newest member may be refused for a moment. Each time it takes twice as long until it
     * is said
     * again, since others may be refused as well: peers do not learn by themselves that maintenance has begun.
     */
    private static final Duration REFUSED = Duration.ofSeconds(10);

    private static final int MOST_DOUBLINGS = 8;

    /** How often the client checks that it still has a stream. */
    private static final Duration WATCH = Duration.ofSeconds(10);

    private final Logger log = LoggerFactory.getLogger(DeliverClient.class);
    private final ChannelId channel;
    private final DeliverConfig config;
    private final DeliverContext context;
    private final Supplier<OrderingNodes> configured;
    private final BlockSink sink;
    private final Runnable onUnreachable;
    private final DeliverMetrics metrics;
    private final FailureStreak backoff;
    private final OrdererChoice choice = new OrdererChoice();
    private final HeaderStreams witnesses;
    private final CensorshipMonitor censorship;
    private final OrdererReach reach;

    private boolean running;
    private String kind = "";
    private OrderingNodes nodes = new OrderingNodes(List.of(), 0);
    private @Nullable BlockStream session;
    private final Alarm next;
    private final PeriodicTasks watch;
    /** Monotonic time of the first refusal since the last block; null if there was none. */
    private @Nullable Long refusedSince;

    /** How often it was said that we are refused since the last block. */
    private int refusals;

    /** Number after the block handed over last, and that block's hash; empty before the first. */
    private long follows;

    private ByteString lastHash = ByteString.EMPTY;

    /**
     * @param configured the ordering nodes that the channel configuration in force names
     * @param sink where the blocks go
     * @param onUnreachable told when the ordering service was out of reach for the total threshold or has refused us for
     *     ten seconds, and again each time that passes; the place to yield leadership
     */
    public DeliverClient(
            ChannelId channel,
            DeliverConfig config,
            DeliverContext context,
            Supplier<OrderingNodes> configured,
            BlockSink sink,
            Runnable onUnreachable) {
        this.channel = channel;
        this.config = config;
        this.context = context;
        this.configured = configured;
        this.sink = sink;
        this.onUnreachable = onUnreachable;
        this.metrics = new DeliverMetrics(channel, context.meters());
        this.backoff = new FailureStreak(config);
        this.censorship = new CensorshipMonitor(context.scheduler(), config, metrics, this::onLate);
        this.witnesses = new HeaderStreams(context, choice, this::readHeaders);
        this.reach = new OrdererReach(context.scheduler(), config.connTimeout());
        this.next = new Alarm(context.scheduler());
        this.watch = new PeriodicTasks(context.scheduler());
    }

    /**
     * Begins to pull blocks.
     *
     * @throws IllegalStateException if it is running already
     */
    public void start() {
        if (running) {
            throw new IllegalStateException("blocks of " + channel + " are being pulled already");
        }
        running = true;
        kind = "";
        refusedSince = null;
        backoff.reset();
        watch.every(WATCH, this::look);
        connectNow();
    }

    private void connectNow() {
        next.set(Duration.ZERO, this::connect);
    }

    /** Makes sure that a stream or the next attempt exists, whatever went wrong with the last stream. */
    private void look() {
        if ((session == null || session.isClosed()) && !next.isSet()) {
            connectNow();
        } else {
            witnesses.fill();
        }
    }

    /** Stops pulling; it may be started again. Calling it again does nothing. */
    public void stop() {
        running = false;
        watch.stop();
        reach.stopped();
        next.cancel();
        disconnect();
        witnesses.stop();
    }

    public OrdererReach reach() {
        return reach;
    }

    public boolean isRunning() {
        return running;
    }

    /** The ordering node whose stream is open or being opened; empty between attempts. */
    public Optional<OrdererEndpoint> source() {
        return Optional.ofNullable(session).map(BlockStream::endpoint);
    }

    /**
     * To be called when a configuration block was applied. If it changed the
     * ordering nodes or their trust, the stream is dropped and one of the new ones asked, at once.
     */
    public void configurationApplied() {
        if (!running) {
            return;
        }
        if (!currentNodes().equals(nodes)) {
            log.info("Orderer endpoints changed: channel={}", channel);
            backoff.reset();
            connectNow();
        }
    }

    private OrderingNodes currentNodes() {
        OrderingNodes named = configured.get();
        return new OrderingNodes(
                AddressOverride.apply(config.addressOverrides(), named.endpoints()),
                named.liars(),
                named.maintenance());
    }

    private void connect() {
        disconnect();
        nodes = currentNodes();
        logKind();
        Scheduler scheduler = context.scheduler();
        Optional<OrdererEndpoint> endpoint = choice.next(nodes.endpoints(), scheduler.nanoTime(), scheduler.random());
        if (endpoint.isPresent()) {
            open(endpoint.get());
        } else {
            retryAfter(Failure.trouble("no-orderers", "the channel configuration names no orderers"));
        }
    }

    /** Logs in Fabric's words whether other orderers are compared with the one in use. A migration to BFT changes that. */
    private void logKind() {
        String now = witnessCount() > 0 ? "BFT (byzantine fault tolerant)" : "CFT (crash fault tolerant)";
        if (!now.equals(kind)) {
            kind = now;
            log.info("Creating a {} BlockDeliverer for channel `{}`", kind, channel);
        }
    }

    private int witnessCount() {
        return config.comparing() ? nodes.liars() : 0;
    }

    private void open(OrdererEndpoint endpoint) {
        long next = sink.next();
        ByteString previousHash = follows == next ? lastHash : ByteString.EMPTY;
        log.debug("Requesting blocks: orderer={} channel={} from={}", endpoint, channel, next);
        metrics.streaming(true);
        reach.opened();
        session = new BlockStream(
                channel,
                context,
                endpoint,
                sink,
                next,
                previousHash,
                this::onPassed,
                failure -> onFailure(endpoint, failure),
                this::connectNow);
        context.scheduler().attempt(() -> compareWithOthers(endpoint));
    }

    private void compareWithOthers(OrdererEndpoint endpoint) {
        if (session != null) {
            censorship.begin(session);
        }
        witnesses.choose(nodes.without(endpoint), witnessCount());
    }

    private HeaderStream readHeaders(OrdererEndpoint endpoint, Consumer<Failure> onHeadersEnd) {
        return new HeaderStream(channel, context, endpoint, sink, this::hasCome, censorship::exists, onHeadersEnd);
    }

    private boolean hasCome(long number) {
        return session != null && Long.compareUnsigned(number, session.next()) < 0;
    }

    /** Notes the proof that a block exists. */
    public void exists(long number) {
        censorship.exists(number);
    }

    /** One past the last block whose header another ordering node has shown. */
    public long knownEnd() {
        return censorship.knownEnd();
    }

    private void onLate() {
        if (session != null) {
            log.warn(
                    "Block censorship detected: channel={} orderer={} block={}",
                    channel,
                    session.endpoint(),
                    Long.toUnsignedString(session.next()));
            onFailure(session.endpoint(), Failure.withholding(session.next()));
        }
    }

    private void onPassed(VerifiedBlock block) {
        if (backoff.failures() > 0 || lastHash.isEmpty()) {
            log.info(
                    "Receiving blocks from the ordering service: channel={} orderer={} block={}",
                    channel,
                    source().orElseThrow(),
                    block.number());
        }
        follows = block.number() + 1;
        lastHash = block.headerHash();
        backoff.reset();
        refusedSince = null;
        refusals = 0;
        choice.hasServed();
        reach.served();
        metrics.passed();
    }

    private void onFailure(OrdererEndpoint endpoint, Failure failure) {
        disconnect();
        if (failure.kind() == Failure.Kind.BAD_BLOCK) {
            context.rejections().report(endpoint, failure.why());
        }
        choice.hasFailed(endpoint);
        if (failure.isBlamed()) {
            choice.distrust(endpoint, context.scheduler().nanoTime());
        }
        retryAfter(failure);
    }

    private void retryAfter(Failure failure) {
        reach.failed();
        metrics.failed(failure.why().reason());
        Duration wait = backoff.afterFailure(context.scheduler().random());
        boolean isRefusal = failure.kind() == Failure.Kind.REFUSAL;
        if (backoff.failures() == 1) {
            log.warn(
                    "Cannot pull blocks from the ordering service: channel={} reason={}",
                    channel,
                    isRefusal && nodes.maintenance()
                            ? "the ordering service is in maintenance mode; delivery resumes automatically afterwards"
                            : failure.why());
        } else {
            // Perhaps no ordering node can be reached: the others are dialled no more often than the one for blocks.
            witnesses.stop();
            log.debug(
                    "Deliver stream failed again: failures={} reason={} retryIn={}",
                    backoff.failures(),
                    failure.why(),
                    GoDuration.text(wait));
        }
        next.set(wait, this::connect);
        if (isRefusal && nodes.maintenance()) {
            return;
        }
        boolean refused = isRefusal && isRefusedForLong();
        if (backoff.isExhausted() || refused) {
            log.warn(
                    "Still cannot pull blocks from the ordering service: channel={} reason={}", channel, failure.why());
            onUnreachable.run();
        }
    }

    private boolean isRefusedForLong() {
        long now = context.scheduler().nanoTime();
        if (refusedSince == null) {
            refusedSince = now;
        }
        boolean isLong = now - refusedSince >= REFUSED.toNanos() << Math.min(refusals, MOST_DOUBLINGS);
        if (isLong) {
            refusedSince = now;
            refusals++;
        }
        return isLong;
    }

    private void disconnect() {
        censorship.stop();
        BlockStream last = session;
        session = null;
        if (last != null) {
            last.close();
            sink.ended();
        }
        metrics.streaming(false);
    }
}
