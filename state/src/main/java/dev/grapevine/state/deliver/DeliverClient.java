package dev.grapevine.state.deliver;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.DeliveryKeys;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.PeriodicTasks;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.state.OrdererEndpoint;
import dev.grapevine.state.OrdererStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pulls one channel's blocks from the ordering service while it is running (Fabric's blocks provider). On the loop only.
 *
 * <p>One stream of blocks at a time, from a near ordering node ({@link OrdererMove}); after a failure another one, as the {@link DialSchedule} says.
 * A node that withholds blocks counts as failed ({@link CensorshipMonitor}); under BFT the headers of other nodes prove the withholding ({@link HeaderStreams}).
 * The client never gives up by itself: where Fabric's elected leader ends its client after an hour without success, this one says so and goes on
 * until whoever listens stops it, so that a peer nobody relieves still gets its blocks. A refusal, for a revoked certificate for example, is
 * reported within seconds: other peers may be served, and waiting will not help. In maintenance mode nobody is.
 */
public final class DeliverClient {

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
    private final DeliverLog outages;
    private final DialSchedule schedule;
    private final OrdererChoice choice = new OrdererChoice();
    private final HeaderStreams witnesses;
    private final CensorshipMonitor censorship;
    private final OrdererReach reach;
    private final SourceCheck check;
    private final OrdererMove move;

    private boolean running;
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
        this.outages = new DeliverLog(channel);
        this.schedule = new DialSchedule(config);
        this.censorship = new CensorshipMonitor(context.scheduler(), config, metrics, this::onLate);
        this.witnesses = new HeaderStreams(context, choice, this::readHeaders);
        this.reach = new OrdererReach(
                context, config.get(DeliveryKeys.CONN_TIMEOUT), () -> SeekRequest.headers(channel, sink.height()));
        this.check = new SourceCheck(channel, config, context.scheduler(), witnesses, censorship);
        this.move = new OrdererMove(channel, context, choice, sink::next, this::moveTo);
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
        check.started();
        schedule.reset();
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
        if (schedule.setUrgent(now)) {
            signOfLife();
        }
    }

    /** Ends the wait for the next attempt, because an orderer is known to work. */
    public void signOfLife() {
        schedule.informed(now());
        if (running && session == null) {
            next.setAtLatest(schedule.restOfRound(now()), this::connect);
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
        schedule.informed(now());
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
        if (running && !currentNodes().equals(nodes)) {
            log.info("Orderer endpoints changed: channel={}", channel);
            schedule.reset();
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
        reach.setOrderers(nodes.endpoints());
        check.logKind(nodes);
        long now = now();
        schedule.dialled(now);
        Optional<OrdererEndpoint> endpoint = witnesses
                .having(sink.height())
                .filter(nodes.endpoints()::contains)
                .or(() -> choice.next(
                        nodes.endpoints(),
                        context.distances()::withoutFar,
                        now,
                        context.scheduler().random()));
        if (endpoint.isPresent()) {
            attempt(endpoint.get());
        } else {
            reach.failed();
            retryAfter(Failure.trouble("no-orderers", OrdererReach.NO_ORDERERS), Duration.ZERO);
        }
    }

    private void moveTo(TrialStream nearer) {
        // The old orderer may just have fallen silent, which its stream has not shown yet.
        source().ifPresent(reach::doubt);
        disconnect();
        schedule.dialled(now());
        long first = sink.next();
        if (nearer.brings(first)) {
            begin(nearer.endpoint(), first, listener -> nearer.handOver(listener, first));
        } else {
            nearer.cancel();
            open(nearer.endpoint());
        }
    }

    private void attempt(OrdererEndpoint endpoint) {
        context.dials()
                .last(endpoint)
                .filter(dial -> schedule.isReplacedBy(dial, nodes.endpoints().size()))
                .ifPresentOrElse(
                        dial -> onFailure(
                                endpoint, Failure.trouble("stream-closed", dial.reason()), schedule.ageOf(dial)),
                        () -> open(endpoint));
    }

    private void open(OrdererEndpoint endpoint) {
        long first = sink.next();
        begin(
                endpoint,
                first,
                listener -> new SignedStream(context, endpoint, SeekRequest.blocks(channel, first), listener));
    }

    private void begin(OrdererEndpoint endpoint, long next, Function<OrdererStream.Listener, SignedStream> opening) {
        ByteString previousHash = follows == next ? lastHash : ByteString.EMPTY;
        log.debug("Requesting blocks: orderer={} channel={} from={}", endpoint, channel, next);
        metrics.streaming(true);

        session = new BlockStream(channel, context, opening, sink, next, previousHash, new StreamEvents(endpoint));
        context.scheduler().attempt(this::compareWithOthers);
    }

    private void compareWithOthers() {
        if (session != null) {
            censorship.begin(session);
        }
        // While no orderer responds, the witnesses wait until one does, or for the next look.
        if (!schedule.isUnanswered()) {
            chooseWitnesses();
        }
    }

    private void chooseWitnesses() {
        source().ifPresent(endpoint -> check.chooseWitnesses(nodes, endpoint));
    }

    private HeaderStream readHeaders(OrdererEndpoint endpoint, Consumer<Failure> onHeadersEnd) {
        return new HeaderStream(channel, context, endpoint, sink, this::hasCome, censorship::exists, onHeadersEnd);
    }

    private boolean hasCome(long number) {
        return session != null && Long.compareUnsigned(number, session.next()) < 0;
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

    private void onWorking() {
        if (schedule.failures() > 1) {
            chooseWitnesses();
        }
        outages.working();
        schedule.succeeded();
        source().ifPresent(choice::hasServed);
        reach.served(source());
        source().ifPresent(endpoint -> move.watch(endpoint, nodes.endpoints()));
    }

    private void onFailure(OrdererEndpoint endpoint, Failure failure) {
        schedule.informed(now());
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
        reach.remember(endpoint, failure);
        if (failure.isBlamed()) {
            check.blamed();
            choice.distrust(endpoint, now());
        }
        retryAfter(failure, age);
    }

    private void retryAfter(Failure failure, Duration age) {
        metrics.failed(failure.why().reason());
        long now = now();
        schedule.count(failure, now);
        Duration wait = schedule.nextWait(
                context.scheduler().random(), nodes.endpoints().size(), age);
        boolean isMaintenance = failure.kind() == Failure.Kind.REFUSAL && nodes.maintenance();
        outages.failed(failure, isMaintenance, schedule.failures(), wait);
        if (schedule.failures() > 1) {
            witnesses.stop();
        }
        next.set(wait, this::connect);
        if (!isMaintenance && schedule.isDueForReport(failure, now)) {
            log.warn(
                    "Still cannot pull blocks from the ordering service: channel={} reason={}", channel, failure.why());
            onUnreachable.run();
        }
    }

    private long now() {
        return context.scheduler().nanoTime();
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
            outages.received(endpoint, block.number());
            follows = block.number() + 1;
            lastHash = block.headerHash();
            onWorking();
            check.delivered();
            metrics.passed();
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
