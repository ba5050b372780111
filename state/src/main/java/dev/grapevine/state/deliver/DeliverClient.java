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
 * <p>One stream of blocks at a time, from a near ordering node ({@link OrdererMove}); after a failure another one, after a wait that grows. A node that withholds
 * blocks counts as failed ({@link CensorshipMonitor}); under BFT the headers of other nodes prove the withholding ({@link HeaderStreams}). The client
 * never gives up by itself: where Fabric's elected leader ends its client after an hour without success, this one says so and goes on
 * until whoever listens stops it, so that a peer nobody relieves still gets its blocks. A refusal, for a revoked certificate for example, is
 * reported within seconds: other peers may be served, and waiting will not help. In maintenance mode nobody is.
 *
 * <p>A working stream resets the backoff. It drops to 1.5 s when an orderer accepts a submission, or when the set of
 * peers that supply blocks changes.
 */
public final class DeliverClient {

    /** How often the client checks that it still has a stream. */
    private static final Duration WATCH = Duration.ofSeconds(10);

    /** While no other peer supplies blocks, every orderer is dialled once in this time. A sign of life shortens a wait to it. */
    private static final Duration ROUND = Duration.ofMillis(1500);

    /** The longest wait otherwise, and while all orderers run but do not serve this peer. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(30);

    private static final String NO_ORDERERS = "the channel configuration names no orderers";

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
    private final LostOrderers lost;
    private final SourceCheck check;
    private final OrdererMove move;

    private boolean running;
    private boolean urgent;
    private boolean hasWarned;
    private long dialledAt;

    /** The time of the last start, sign of life or failed stream. Only a later dial of another channel can replace an attempt. */
    private long informedAt;

    private boolean logsNextBlock = true;
    private String kind = "";
    private OrderingNodes nodes = new OrderingNodes(List.of(), 0);
    private @Nullable BlockStream session;
    private final Alarm next;
    private final PeriodicTasks watch;

    /** The block within which a stream has broken off. A stream that owes it does not count as working. */
    private long owed = -1;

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
        this.lost = new LostOrderers(context, config.connTimeout(), () -> SeekRequest.headers(channel, sink.height()));
        this.check = new SourceCheck(context.scheduler(), witnesses, censorship);
        this.move = new OrdererMove(channel, context, choice, this::moveTo);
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
        backoff.reset();
        reach.started();
        watch.every(WATCH, this::look);
        connectNow();
    }

    /** Opens the stream anew at the sink's next block, if the client is running. */
    public void rewind() {
        if (running) {
            disconnect();
            connectNow();
        }
    }

    /** Says whether the organisation depends on this client. A change ends the present wait, since the ordering service has come or gone. */
    public void setUrgent(boolean now) {
        if (urgent != now) {
            urgent = now;
            signOfLife();
        }
    }

    /** Ends the wait for the next attempt, because an orderer is known to work. */
    public void signOfLife() {
        informedAt = context.scheduler().nanoTime();
        if (running && session == null) {
            long left = dialledAt + ROUND.toNanos() - context.scheduler().nanoTime();
            next.setAtLatest(Duration.ofNanos(Math.max(0, left)), this::connect);
        }
    }

    /** Whether the stream has waited for so long for room in the sink. */
    public boolean isPausedFor(Duration time) {
        return session != null && session.pause().compareTo(time) >= 0;
    }

    /** Whether the stream's next block is arriving, or waits only for this peer. */
    public boolean isArriving() {
        return session != null && session.isArriving();
    }

    private void connectNow() {
        informedAt = context.scheduler().nanoTime();
        next.set(Duration.ZERO, this::connect);
    }

    /** Makes sure that a stream or the next attempt exists, whatever went wrong with the last stream. */
    private void look() {
        if ((session == null || session.isClosed()) && !next.isSet()) {
            connectNow();
        } else {
            chooseWitnesses();
        }
    }

    /** Stops pulling; it may be started again. Calling it again does nothing. */
    public void stop() {
        running = false;
        watch.stop();
        reach.stopped();
        lost.retain(List.of());
        next.cancel();
        disconnect();
        witnesses.stop();
    }

    public SourceCheck check() {
        return check;
    }

    /** Asks all orderers for headers while a block is overdue, and only the usual witnesses otherwise. */
    public void reviewWitnesses() {
        if (reach.isWorking()) {
            chooseWitnesses();
        }
    }

    public OrdererReach reach() {
        return reach;
    }

    /** Whether the client has been without a stream for longer than a change of the orderer takes, which may begin with the dial of a silent one. */
    public boolean isCutOff() {
        return reach.isLostFor(config.connTimeout().plusSeconds(1))
                || (reach.isLostFor(ROUND) && nodes.endpoints().stream().allMatch(reach::hasFailed));
    }

    /** Whether an orderer that has served this client does not respond, although the client is not cut off. */
    public boolean hasLostOrderer() {
        return !isCutOff() && !lost.failures().isEmpty();
    }

    /** Names the last failure of each orderer while the client is cut off, or of those that it {@linkplain #hasLostOrderer has lost}. */
    public String failures() {
        if (hasLostOrderer()) {
            return String.join("; ", lost.failures());
        }
        return nodes.endpoints().stream()
                .map(reach::describe)
                .reduce((one, other) -> one + "; " + other)
                .orElse(NO_ORDERERS);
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
        lost.retain(nodes.endpoints());
        logKind();
        Scheduler scheduler = context.scheduler();
        dialledAt = scheduler.nanoTime();
        Optional<OrdererEndpoint> endpoint = witnesses
                .having(sink.height())
                .filter(nodes.endpoints()::contains)
                .or(() ->
                        choice.next(nodes.endpoints(), context.distances()::withoutFar, dialledAt, scheduler.random()));
        if (endpoint.isPresent()) {
            attempt(endpoint.get());
        } else {
            reach.failed();
            retryAfter(Failure.trouble("no-orderers", NO_ORDERERS), Duration.ZERO);
        }
    }

    private void moveTo(OrdererEndpoint nearer) {
        // The old orderer may just have fallen silent, which its stream has not shown yet.
        source().ifPresent(lost::doubt);
        disconnect();
        dialledAt = context.scheduler().nanoTime();
        open(nearer);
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

    /** Another channel's failed dial counts as this client's own, if the next wait can be shortened by its age. */
    private void attempt(OrdererEndpoint endpoint) {
        Duration slack =
                ROUND.dividedBy(Math.max(3, nodes.endpoints().size())).minus(config.minimalReconnectInterval());
        context.dials()
                .last(endpoint)
                .filter(dial -> dial.at() - informedAt > 0 && dialledAt - dial.at() < slack.toNanos())
                .ifPresentOrElse(
                        dial -> onFailure(
                                endpoint,
                                Failure.trouble("stream-closed", dial.reason()),
                                Duration.ofNanos(dialledAt - dial.at())),
                        () -> open(endpoint));
    }

    private void open(OrdererEndpoint endpoint) {
        long next = sink.next();
        ByteString previousHash = follows == next ? lastHash : ByteString.EMPTY;
        log.debug("Requesting blocks: orderer={} channel={} from={}", endpoint, channel, next);
        metrics.streaming(true);

        session = new BlockStream(channel, context, endpoint, sink, next, previousHash, new StreamEvents(endpoint));
        context.scheduler().attempt(this::compareWithOthers);
    }

    private void compareWithOthers() {
        if (session != null) {
            censorship.begin(session);
        }
        // While no orderer responds, the witnesses wait until one does, or for the next look.
        if (backoff.failures() <= 1 || backoff.responsesInARow() > 0) {
            chooseWitnesses();
        }
    }

    private void chooseWitnesses() {
        // Raft orderers may send whole blocks for headers, which would slow down a large block that is on its way.
        boolean all = check.awaited().isOverdueFor(nodes.liars() > 0 ? Duration.ZERO : config.blockCensorshipTimeout());
        source().ifPresent(endpoint -> witnesses.choose(nodes.without(endpoint), witnessCount(), all));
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
        if (logsNextBlock) {
            logsNextBlock = false;
            log.info(
                    "Receiving blocks from the ordering service: channel={} orderer={} block={}",
                    channel,
                    source().orElseThrow(),
                    block.number());
        }
        follows = block.number() + 1;
        lastHash = block.headerHash();
        onWorking();
        check.delivered();
        metrics.passed();
    }

    private void onWorking() {
        if (backoff.failures() > 1) {
            chooseWitnesses();
        }
        hasWarned = false;
        backoff.succeeded();
        source().ifPresent(choice::hasServed);
        reach.served();
        source().ifPresent(lost::served);
        source().ifPresent(endpoint -> move.watch(endpoint, nodes.endpoints()));
    }

    private void onFailure(OrdererEndpoint endpoint, Failure failure) {
        informedAt = context.scheduler().nanoTime();
        onFailure(endpoint, failure, Duration.ZERO);
    }

    private void onFailure(OrdererEndpoint endpoint, Failure failure, Duration age) {
        if (failure.kind() == Failure.Kind.BROKEN_OFF && session != null) {
            owed = session.next();
        }
        reach.failed();
        disconnect();
        if (failure.kind() == Failure.Kind.BAD_BLOCK) {
            context.rejections().report(endpoint, failure.why());
        }
        choice.hasFailed(endpoint);
        if (failure.mayBeOutage()) {
            context.distances().streamFailed(endpoint);
        }
        lost.failed(endpoint, failure);
        reach.remember(endpoint, failure.why().detail());
        if (failure.isBlamed()) {
            check.blamed();
            choice.distrust(endpoint, context.scheduler().nanoTime());
        }
        retryAfter(failure, age);
    }

    private void retryAfter(Failure failure, Duration age) {
        metrics.failed(failure.why().reason());
        logsNextBlock = true;
        long now = context.scheduler().nanoTime();
        backoff.count(failure, now);
        int orderers = Math.max(1, nodes.endpoints().size());
        Duration ceiling = urgent && backoff.responsesInARow() < orderers ? ROUND.dividedBy(orderers) : LONGEST_WAIT;
        Duration wait = backoff.nextWait(context.scheduler().random(), ceiling.minus(age));
        boolean isRefusal = failure.kind() == Failure.Kind.REFUSAL;
        // A proxy closes idle streams, so a single closed stream is not worth a warning.
        if (!hasWarned && (failure.isResponse() || backoff.failures() > 1)) {
            hasWarned = true;
            log.warn(
                    "Cannot pull blocks from the ordering service: channel={} reason={}",
                    channel,
                    isRefusal && nodes.maintenance()
                            ? "the ordering service is in maintenance mode; delivery resumes automatically afterwards"
                            : failure.why());
        } else if (log.isDebugEnabled()) {
            log.debug(
                    "Deliver stream failed: failures={} reason={} retryIn={}",
                    backoff.failures(),
                    failure.why(),
                    GoDuration.text(wait));
        }
        if (backoff.failures() > 1) {
            witnesses.stop();
        }
        next.set(wait, this::connect);
        if (isRefusal && nodes.maintenance()) {
            return;
        }
        boolean refused = isRefusal && backoff.isRefusedForLong(now);
        if (backoff.isExhausted(now) || refused) {
            log.warn(
                    "Still cannot pull blocks from the ordering service: channel={} reason={}", channel, failure.why());
            onUnreachable.run();
        }
    }

    private void disconnect() {
        censorship.stop();
        move.stop();
        reach.closed();
        BlockStream last = session;
        session = null;
        if (last != null) {
            last.close();
            sink.ended();
        }
        metrics.streaming(false);
    }

    private final class StreamEvents implements BlockStream.Owner {
        private final OrdererEndpoint endpoint;

        StreamEvents(OrdererEndpoint endpoint) {
            this.endpoint = endpoint;
        }

        @Override
        public void reached() {
            if (session != null && session.next() != owed) {
                reach.reached(DeliverClient.this::onWorking);
            }
        }

        @Override
        public void passed(VerifiedBlock block) {
            onPassed(block);
        }

        @Override
        public void failed(Failure failure) {
            onFailure(endpoint, failure);
        }

        @Override
        public void skipped() {
            connectNow();
        }
    }
}
