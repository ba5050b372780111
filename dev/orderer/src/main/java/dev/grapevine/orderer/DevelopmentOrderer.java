package dev.grapevine.orderer;

import com.google.protobuf.ByteString;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.base.time.EventLoop;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.node.storage.FolderFormat;
import dev.grapevine.node.storage.FolderLock;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import dev.grapevine.services.deliver.DeliverChain;
import dev.grapevine.services.deliver.DeliverService;
import io.grpc.BindableService;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.orderer.AtomicBroadcastGrpc;
import org.hyperledger.fabric.protos.orderer.BroadcastResponse;
import org.hyperledger.fabric.protos.orderer.DeliverResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The development ordering service: orders any number of channels, keeps each in {@code <folder>/<channel>}, and
 * continues them when it is opened again. Its methods may be called from any thread.
 */
public final class DevelopmentOrderer implements AutoCloseable {
    /** How far a client's clock may be from ours; Fabric's {@code General.Authentication.TimeWindow}. */
    public static final Duration TIME_WINDOW = Duration.ofMinutes(15);

    private static final FolderFormat FORMAT = new FolderFormat(2);
    private static final Logger log = LoggerFactory.getLogger(DevelopmentOrderer.class);

    private final Path folder;
    private final FolderLock lock;
    private final SigningIdentity self;
    private final Function<Block, Verdict<BroadcastRules>> reader;
    private final Clock clock;
    private final EventLoop thread;
    private final AtomicBoolean open = new AtomicBoolean(true);
    private final Map<String, OrderingChannel> channels = new ConcurrentSkipListMap<>();

    /** @param reader reads the rules out of a configuration block */
    DevelopmentOrderer(Path folder, SigningIdentity self, Function<Block, Verdict<BroadcastRules>> reader, Clock clock)
            throws IOException {
        PrivateFiles.createFolder(folder);
        this.folder = folder;
        this.lock = FolderLock.take(folder, FORMAT, Duration.ZERO, () -> false);
        this.self = self;
        this.reader = reader;
        this.clock = clock;
        this.thread = new EventLoop(
                "grapevine-orderer",
                Runnable::run,
                failure -> log.error("Ordering failed unexpectedly", failure),
                clock);
    }

    /**
     * Opens the service, and continues the channels in its folder.
     *
     * @param folder where the chains are kept; made if it does not exist
     * @param self whom blocks are signed by, of an organisation that runs orderers in the channels
     * @param provider what signatures of clients are verified with
     * @throws IOException if a chain cannot be read, or another process uses the folder
     */
    public static DevelopmentOrderer open(Path folder, SigningIdentity self, SignatureProvider provider)
            throws IOException {
        DevelopmentOrderer orderer =
                new DevelopmentOrderer(folder, self, block -> ConfiguredRules.read(block, provider), Clock.systemUTC());
        try {
            orderer.openChannels();
            return orderer;
        } catch (IOException | RuntimeException e) {
            orderer.close();
            throw e;
        }
    }

    /**
     * Puts a chain that was made elsewhere into the folder of a service that does not run. The channel is served once the service is opened.
     *
     * @param blocks from the genesis block on, signed by an orderer of the channel
     * @throws IOException if the chain cannot be written, or exists already
     */
    public static void store(Path folder, ChannelId channel, Iterator<Block> blocks) throws IOException {
        BlockFolder stored = BlockFolder.begin(folder.resolve(channel.name()));
        while (blocks.hasNext()) {
            stored.append(blocks.next());
        }
    }

    void openChannels() throws IOException {
        try (Stream<Path> folders = Files.list(folder)) {
            for (Path channel : folders.filter(Files::isDirectory).sorted().toList()) {
                BlockFolder blocks = BlockFolder.open(channel);
                if (blocks.height() > 0) {
                    add(OrderedChain.open(blocks, reader));
                }
            }
        }
    }

    /**
     * Begins a channel. A channel that exists already is left as it is.
     *
     * @param genesis its block 0
     * @throws IOException if it cannot be written
     * @throws IllegalArgumentException if the block is no genesis block this service can order for
     */
    public void join(Block genesis) throws IOException {
        Verdict<BroadcastRules> rules = reader.apply(genesis);
        if (genesis.getHeader().getNumber() != 0 || !rules.isAccepted()) {
            throw new IllegalArgumentException(
                    "not a usable genesis block: " + (rules.isAccepted() ? "its number is not 0" : rules.rejection()));
        }
        String name = rules.value().channel().name();
        if (channels.containsKey(name)) {
            return;
        }
        add(OrderedChain.begin(folder.resolve(name), genesis, rules.value()));
    }

    private void add(OrderedChain chain) {
        ChannelId channel = chain.rules().channel();
        channels.put(channel.name(), new OrderingChannel(chain, self, thread));
        log.info("Ordering channel: channel={} nextBlock={}", channel, chain.height());
    }

    /** Number of blocks of a channel; empty if it is not here. */
    public Optional<Long> height(ChannelId channel) {
        return Optional.ofNullable(channels.get(channel.name()))
                .map(found -> found.chain().height());
    }

    /**
     * {@code orderer.AtomicBroadcast}, to be bound to a gRPC server.
     *
     * @param executor where blocks are read for Deliver streams
     * @param boundToTls whether Deliver requests must carry the hash of the client's TLS certificate
     * @param clientCertificateHash the hash of the TLS certificate of the call at hand
     */
    public BindableService service(Executor executor, boolean boundToTls, Supplier<ByteString> clientCertificateHash) {
        DeliverService.Limits limits = new DeliverService.Limits(clock, TIME_WINDOW, boundToTls);
        return new OrdererService(
                this::order,
                thread::execute,
                new DeliverService<>(this::chain, new OrdererService.Messages(), limits, executor),
                clientCertificateHash);
    }

    /** Orders an envelope as a Broadcast call would. */
    public CompletableFuture<BroadcastResponse> submit(Envelope envelope) {
        CompletableFuture<BroadcastResponse> response = new CompletableFuture<>();
        thread.execute(() -> order(envelope, response::complete));
        return response;
    }

    /**
     * Holds back a channel's next block, so that all transactions until {@link #release} share it. They are acknowledged
     * at once, and are lost if the orderer is closed first.
     */
    public CompletableFuture<Void> hold(ChannelId channel) {
        return CompletableFuture.runAsync(served(channel)::hold, thread::execute);
    }

    /** Cuts the block that is held back. */
    public CompletableFuture<Void> release(ChannelId channel) {
        return CompletableFuture.runAsync(served(channel)::release, thread::execute);
    }

    private OrderingChannel served(ChannelId channel) {
        return Optional.ofNullable(channels.get(channel.name()))
                .orElseThrow(() -> new IllegalArgumentException("this orderer does not serve the channel " + channel));
    }

    DeliverChain chainOf(ChannelId channel) {
        return chain(channel.name()).orElseThrow();
    }

    private Optional<DeliverChain> chain(String channel) {
        return Optional.ofNullable(channels.get(channel)).map(OrderingChannel::chain);
    }

    private void order(Envelope envelope, Consumer<BroadcastResponse> answer) {
        Verdict<Submission> read = Submission.read(envelope);
        if (!read.isAccepted()) {
            answer.accept(Responses.of(Status.BAD_REQUEST, read.rejection()));
            return;
        }
        String name = read.value().channel();
        OrderingChannel channel = channels.get(name);
        if (channel == null) {
            Rejection why = new Rejection("unknown-channel", "channel does not exist at this orderer: '" + name + "'");
            answer.accept(Responses.of(Status.BAD_REQUEST, why));
            return;
        }
        channel.order(read.value(), answer);
    }

    /**
     * Ends ordering; what is not in a block yet is answered with SERVICE_UNAVAILABLE. Waits for the disk. Stop the gRPC server
     * before: calls that arrive later get no answer.
     */
    @Override
    public void close() {
        if (!open.getAndSet(false)) {
            return;
        }
        CompletableFuture<Void> closed = new CompletableFuture<>();
        thread.execute(() -> {
            channels.values().forEach(OrderingChannel::close);
            closed.complete(null);
        });
        closed.join();
        thread.close();
        lock.close();
    }

    /** {@code orderer.AtomicBroadcast}. */
    private static final class OrdererService extends AtomicBroadcastGrpc.AtomicBroadcastImplBase {
        private final BiConsumer<Envelope, Consumer<BroadcastResponse>> orderer;
        private final Executor thread;
        private final DeliverService<DeliverResponse> blocks;
        private final Supplier<ByteString> clientCertificateHash;

        OrdererService(
                BiConsumer<Envelope, Consumer<BroadcastResponse>> orderer,
                Executor thread,
                DeliverService<DeliverResponse> blocks,
                Supplier<ByteString> clientCertificateHash) {
            this.orderer = orderer;
            this.thread = thread;
            this.blocks = blocks;
            this.clientCertificateHash = clientCertificateHash;
        }

        @Override
        public StreamObserver<Envelope> broadcast(StreamObserver<BroadcastResponse> client) {
            BroadcastStream stream =
                    new BroadcastStream((ServerCallStreamObserver<BroadcastResponse>) client, orderer, thread);
            stream.begin();
            return stream;
        }

        @Override
        public StreamObserver<Envelope> deliver(StreamObserver<DeliverResponse> client) {
            return blocks.serve(client, clientCertificateHash);
        }

        /** How blocks and statuses are put for this service. */
        static final class Messages implements DeliverService.Responses<DeliverResponse> {
            @Override
            public DeliverResponse status(Status status) {
                return DeliverResponse.newBuilder().setStatus(status).build();
            }

            @Override
            public DeliverResponse block(Block block) {
                return DeliverResponse.newBuilder().setBlock(block).build();
            }
        }
    }
}
