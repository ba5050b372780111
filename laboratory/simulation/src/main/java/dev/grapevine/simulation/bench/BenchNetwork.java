package dev.grapevine.simulation.bench;

import static dev.grapevine.proto.metrics.BlockMetrics.GOSSIP_BLOCKS_RECEIVED;
import static dev.grapevine.proto.metrics.GossipMetrics.GOSSIP_COMM_MESSAGES_SENT;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.server.Ports;
import dev.grapevine.peer.PeerOptions;
import dev.grapevine.proto.Meters;
import dev.grapevine.state.Ledger;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.hyperledger.fabric.protos.common.Block;

/**
 * Peers of one organisation in one channel; the first is everybody's bootstrap peer and the only source of blocks. They share the threads
 * of network and workers.
 */
final class BenchNetwork implements AutoCloseable {
    private static final int STARTED_TOGETHER = 16;
    private static final Duration PATIENCE = Duration.ofSeconds(100);
    private static final ByteString ENTRY = ByteString.copyFrom(new byte[300]);
    private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();

    private final BenchSettings settings;
    private final boolean mortal;
    private final boolean electing;
    private final Material material;
    private final ByteString genesis;
    private final BlockMaker blocks;
    private final SharedChain chain;
    private final String bootstrap = "localhost:" + Ports.free();
    private final List<BenchPeer> peers = new ArrayList<>();
    private final BenchMeters meters = new BenchMeters();
    private final WireBytes bytes = new WireBytes();
    private final List<NodeResources> resources = new ArrayList<>();
    private long height = 1;
    private int written;

    /**
     * Makes keys, certificates and a channel; nothing runs yet.
     *
     * @param capacity how many peers there may ever be
     * @param mortal whether each peer has threads of its own, so that it can be ended alone
     */
    private BenchNetwork(BenchSettings settings, int capacity, boolean mortal, boolean electing) throws IOException {
        this.settings = settings;
        this.mortal = mortal;
        this.electing = electing;
        this.material = Material.generate(settings.folder(), capacity);
        this.blocks = material.blocks();
        this.genesis = material.genesis().toByteString();
        this.chain =
                new SharedChain(genesis, BlockHash.ofHeader(material.genesis().getHeader()));
        if (!mortal) {
            resources.add(NodeResources.using(CountedLoops.create(PROCESSORS, bytes), PROCESSORS));
        }
    }

    /** A network in which nobody elects a leader. */
    static BenchNetwork of(BenchSettings settings, int capacity) throws IOException {
        return new BenchNetwork(settings, capacity, false, false);
    }

    /** A network whose peers can be ended one by one. */
    static BenchNetwork ofMortals(BenchSettings settings, boolean electing) throws IOException {
        return new BenchNetwork(settings, settings.peers(), true, electing);
    }

    /** Makes so many more peers listen; {@link BenchPeer#begin} sets each going. */
    void add(int count) throws IOException {
        for (int added = 0; added < count; added++) {
            add();
        }
    }

    /** Makes one more peer listen. */
    BenchPeer add() throws IOException {
        if (mortal) {
            resources.add(NodeResources.using(CountedLoops.create(1, bytes), 1));
        }
        int number = peers.size();
        Path storage = Files.createDirectory(settings.folder().resolve("storage" + number));
        String endpoint = number == 0 ? bootstrap : "localhost:" + Ports.free();
        PeerOptions options = PeerOptions.embedded(
                        material.peer(number).msp(), material.peer(number).mspId(), endpoint, storage)
                .withTls(material.peer(number).tls())
                .with(ExtensionKeys.EXTENSIONS.name(), settings.extensions())
                .with(MembershipKeys.BOOTSTRAP.name(), bootstrap)
                .with(ElectionKeys.USE_LEADER_ELECTION.name(), electing);
        NodeResources threads = resources.get(resources.size() - 1);
        BenchPeer peer =
                new BenchPeer(options, threads, meters, genesis, loop -> ledger(number, loop, threads.workers()));
        peers.add(peer);
        return peer;
    }

    private Ledger ledger(int peer, Scheduler loop, Executor workers) throws IOException {
        if (!settings.durable()) {
            return chain.newLedger(loop);
        }
        LedgerDirectory folder = LedgerDirectory.open(settings.folder().resolve("ledger" + peer), Meters.NONE);
        folder.create(Material.CHANNEL, genesis);
        return folder.open(
                Material.CHANNEL, loop, new ValidationSettings(StateDatabase.LEVELDB, Material.PROVIDER, workers));
    }

    /**
     * Makes and starts so many peers, {@value #STARTED_TOGETHER} at a time: those of large networks in one process keep each other
     * from shaking hands, which is what {@link Joining} measures and no other. Waits until every peer sees all others.
     */
    void start(int count) throws IOException {
        while (peers.size() < count) {
            int before = peers.size();
            add(Math.min(count - before, STARTED_TOGETHER));
            peers.subList(before, peers.size()).forEach(BenchPeer::begin);
            Waiting.until(PATIENCE, "full membership", this::isComplete);
            Waiting.until(PATIENCE, "full view of the channel", this::isChannelComplete);
        }
    }

    boolean isComplete() {
        return peers.stream().allMatch(peer -> peer.members() == peers.size() - 1);
    }

    boolean isChannelComplete() {
        return peers.stream().allMatch(peer -> peer.channelMembers() == peers.size() - 1);
    }

    List<BenchPeer> peers() {
        return List.copyOf(peers);
    }

    /** The next blocks of the chain, with so many bytes of transactions each. */
    List<Block> make(int count, int size) {
        return blocks.next(count, size);
    }

    /** Gives the source a block; returns when it has verified it and begun to spread it. */
    void feed(Block block) {
        ByteString serialised = block.toByteString();
        if (!settings.durable()) {
            chain.add(serialised);
        }
        height = block.getHeader().getNumber() + 1;
        peers.get(0).feed(block.getHeader().getNumber(), serialised);
    }

    /** The height that everybody has once all blocks have come. */
    long height() {
        return height;
    }

    boolean allHave(long wanted) {
        return peers.stream().allMatch(peer -> peer.height() >= wanted);
    }

    /**
     * Feeds blocks at a steady rate; one that is late does not delay the next.
     *
     * @return when each was given, before its verification
     */
    long[] feedSteadily(List<Block> given, double perSecond) {
        long start = System.nanoTime();
        long[] times = new long[given.size()];
        for (int index = 0; index < times.length; index++) {
            Waiting.untilTime(start + (long) (index * 1e9 / perSecond));
            times[index] = System.nanoTime();
            feed(given.get(index));
        }
        return times;
    }

    /** Feeds the next block when the slowest peer lacks fewer than {@code window}; returns when all have all. */
    void feedClosed(List<Block> given, int window) {
        for (Block block : given) {
            awaitHeight(block.getHeader().getNumber() - window + 1);
            feed(block);
        }
        awaitHeight(height);
    }

    /** Has peers write so many shared entries a second, in turn, until that is closed. */
    Closeable write(double perSecond) {
        ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
        if (perSecond > 0) {
            long pause = (long) (1e9 / perSecond);
            ScheduledFuture<?> unused =
                    writer.scheduleAtFixedRate(() -> write(written++, ENTRY), 0, pause, TimeUnit.NANOSECONDS);
        }
        return writer::shutdownNow;
    }

    /** Has the next peer write a shared entry. */
    void write(int number, ByteString value) {
        peers.get(number % peers.size()).write(Integer.toString(number), value);
    }

    /** Waits until everybody has so many blocks. */
    void awaitHeight(long wanted) {
        if (!allHave(wanted)) {
            Waiting.until(PATIENCE, "height " + wanted + " of all peers", () -> allHave(wanted));
        }
    }

    long messagesSent() {
        return meters.messagesSent();
    }

    /** Blocks that came to a peer by pull before they came otherwise. */
    long blocksPulled() {
        return meters.blocksPulled();
    }

    /** Bytes that all peers have written to TCP. */
    long bytesWritten() {
        return bytes.written();
    }

    @Override
    public void close() {
        peers.forEach(BenchPeer::end);
        resources.forEach(NodeResources::close);
    }

    /** Of all peers' meters, those that scenarios look at. */
    private static final class BenchMeters implements Meters {
        private final LongAdder sent = new LongAdder();
        private final LongAdder pulled = new LongAdder();

        /** Gossip envelopes sent on streams. */
        long messagesSent() {
            return sent.sum();
        }

        /** Blocks that were new and came by pull. */
        long blocksPulled() {
            return pulled.sum();
        }

        @Override
        public Counter counter(String name, String... labels) {
            if (name.equals(GOSSIP_COMM_MESSAGES_SENT.name())) {
                return sent::add;
            }
            return name.equals(GOSSIP_BLOCKS_RECEIVED.name())
                            && Arrays.asList(labels).contains("pull")
                    ? pulled::add
                    : NONE.counter(name, labels);
        }

        @Override
        public Gauge gauge(String name, String... labels) {
            return NONE.gauge(name, labels);
        }

        @Override
        public Histogram histogram(String name, String... labels) {
            return NONE.histogram(name, labels);
        }
    }
}
