package dev.grapevine.simulation.bench;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.MemoryBudget;
import dev.grapevine.base.time.EventLoop;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.comm.grpc.GrpcTransport;
import dev.grapevine.comm.grpc.admission.Admission;
import dev.grapevine.comm.grpc.admission.AdmissionLimits;
import dev.grapevine.comm.grpc.tls.TlsSettings;
import dev.grapevine.crypto.BlockVerdict;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.data.Entry;
import dev.grapevine.data.EntryStore;
import dev.grapevine.data.Reading;
import dev.grapevine.data.Scope;
import dev.grapevine.data.SharedEntries;
import dev.grapevine.data.Statement;
import dev.grapevine.discovery.store.IncarnationStore;
import dev.grapevine.discovery.store.MembershipSnapshotStore;
import dev.grapevine.gossipservice.replication.JoinedChannel;
import dev.grapevine.gossipservice.replication.PeerNode;
import dev.grapevine.gossipservice.replication.PeerPorts;
import dev.grapevine.gossipservice.trust.ConfiguredTrust;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.node.LoopCalls;
import dev.grapevine.node.MemberPorts;
import dev.grapevine.node.NodeOptions;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.server.GossipServer;
import dev.grapevine.node.storage.FileDataStorage;
import dev.grapevine.peer.PeerOptions;
import dev.grapevine.proto.InnerMessages;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.PkiId;
import dev.grapevine.replication.validating.ValidatingChannel;
import dev.grapevine.state.Ledger;
import dev.grapevine.state.OrdererEndpoint;
import dev.grapevine.state.OrdererStream;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.common.Envelope;

/** A whole peer on a port of its own, without services for clients. Safe from any thread. */
final class BenchPeer {
    private static final String ENTRIES = Reading.MAP.collection("bench");

    private final PkiId pkiId;
    private final NodeResources resources;
    private final EventLoop loop;
    private final LoopCalls calls;
    private final GossipServer server;
    private final ConfiguredTrust trust;
    private final PeerNode node;
    private final JoinedChannel channel;
    private final Ledger ledger;
    private volatile long height = 1;

    /** Makes a peer's ledger, which tells the peer's loop what it has done. */
    interface Storage {
        Ledger open(Scheduler loop) throws IOException;
    }

    /**
     * Starts to listen and joins the channel; talks to nobody before {@link #begin}.
     *
     * @param resources closed by whoever made them, unless {@link #crash} does
     */
    BenchPeer(PeerOptions options, NodeResources resources, Meters meters, ByteString genesis, Storage storage)
            throws IOException {
        this.pkiId = options.nodeOptions().identity().pkiId();
        this.resources = resources;
        this.loop = new EventLoop("bench-loop", resources.workers(), Throwable::printStackTrace);
        this.calls = new LoopCalls(loop);
        this.ledger = storage.open(loop);
        this.trust = new ConfiguredTrust(
                options.nodeOptions().msp(), options.nodeOptions().provider());
        NodeOptions.Tls tls = options.nodeOptions().tls().orElseThrow();
        GrpcTransport transport = GrpcTransport.secured(
                options.settings(),
                new TlsSettings(tls.server(), tls.client(), true, tls.trust(List.of())),
                resources.netty(),
                loop);
        this.node = calls.await(() -> new PeerNode(ports(options, transport, meters), options.settings()));
        calls.await(
                () -> node.shareData(new FileDataStorage(options.nodeOptions().storage())));
        Admission admission =
                new Admission(AdmissionLimits.ofProcess(), (from, why) -> loop.execute(() -> node.refused(from, why)));
        this.server = GossipServer.start(
                options.nodeOptions().listenAddress(),
                "the address of a benchmark peer",
                resources.netty().group(),
                resources.services(),
                transport,
                admission,
                List.of(),
                Meters.NONE);
        this.channel = calls.await(
                () -> node.join(trust.open(Material.CHANNEL, genesis).value(), ledger, ValidatingChannel::new));
        onCommit(block -> height = block.number() + 1);
    }

    private PeerPorts ports(PeerOptions options, GrpcTransport transport, Meters meters) {
        return new PeerPorts(
                new MemberPorts(
                        loop,
                        loop,
                        transport,
                        options.nodeOptions().identity(),
                        trust.crypto(),
                        IncarnationStore.inMemory(),
                        MembershipSnapshotStore.NONE,
                        new InnerMessages(1_000),
                        MemoryBudget.AMPLE,
                        meters),
                trust,
                new SilentOrderer(loop),
                roots -> {},
                ByteString.EMPTY);
    }

    /** Looks for the others. */
    void begin() {
        loop.execute(node::start);
    }

    PkiId pkiId() {
        return pkiId;
    }

    /** How many others it believes to be alive. */
    int members() {
        return calls.await(() -> node.membership().alive().size());
    }

    boolean believesAlive(PkiId other) {
        return calls.await(() -> node.membership().isAlive(other));
    }

    /** How many others it sees in the channel. */
    int channelMembers() {
        return calls.await(() -> channel.peers().size());
    }

    boolean isLeader() {
        return calls.await(channel::isLeader);
    }

    long height() {
        return height;
    }

    /** Takes a block as from an ordering service: verifies it, then stores and spreads it. Returns when that has begun. */
    void feed(long number, ByteString block) {
        if (!(trust.crypto().verifyBlock(Material.CHANNEL, number, block) instanceof BlockVerdict.Verified verified)) {
            throw new IllegalStateException("a block of the scenario is not valid: " + number);
        }
        calls.await(() -> channel.blocks().addFromProgram(verified.block()));
    }

    /** Writes an entry that all peers share. */
    void write(String key, ByteString value) {
        calls.await(() -> node.data().entries().write(Scope.EVERYBODY, held -> Statement.of(ENTRIES, key, value)))
                .join()
                .value();
    }

    /** Writes an entry, and completes with the number of peers that have confirmed it from their disks. */
    CompletableFuture<Integer> writeDurably(String key, ByteString value, int peers) {
        SharedEntries entries = node.data().entries();
        Entry entry = calls.await(
                        () -> entries.write(Scope.EVERYBODY, held -> Statement.of(ENTRIES + "-durable", key, value)))
                .join()
                .value();
        return calls.begin(done -> entries.confirm(Scope.EVERYBODY, entry, peers, done::complete));
    }

    private EntryStore shared() {
        return node.data().entries().store(Scope.EVERYBODY).orElseThrow();
    }

    /** How many shared entries it has. */
    int entries() {
        return shared().all(ENTRIES).size();
    }

    /** Tells of the keys that shared entries come with. Called on the loop. */
    void onEntry(Consumer<String> listener) {
        calls.await(() -> shared().addListener((collection, key, before, after) -> {
            if (collection.equals(ENTRIES)) {
                listener.accept(key);
            }
        }));
    }

    /** Adds a listener for every block that gossip has brought and verified. Called on the loop. */
    void onArrival(Consumer<VerifiedBlock> listener) {
        calls.await(() -> channel.arrivals().add(listener));
    }

    /** Adds a listener for every committed block. Called on the loop. */
    void onCommit(Consumer<VerifiedBlock> listener) {
        calls.await(() -> channel.commits().add(listener));
    }

    /** Says farewell and ends in good order. */
    void leave() {
        calls.await(node::stop);
        end();
    }

    /** Dies without a word, if it has resources of its own: its port is closed, and all its connections. */
    void crash() {
        end();
        resources.close();
    }

    /** Does nothing more; its connections end with the network threads. */
    void end() {
        loop.close();
        server.stopNow();
        if (ledger instanceof RocksLedger durable) {
            durable.close();
        }
    }

    /** Hangs: its connections and its port stay, nobody answers there any more. Ends with {@link #end}. */
    void hang(CompletableFuture<Void> until) {
        loop.close();
        resources.netty().group().forEach(thread -> thread.execute(until::join));
    }

    /** An ordering service that has no blocks, for leaders to wait at. */
    private record SilentOrderer(Scheduler loop) implements OrdererStream.Source {
        @Override
        public OrdererStream open(OrdererEndpoint endpoint, Envelope seek, OrdererStream.Listener listener) {
            loop.execute(listener::onReached);
            return new OrdererStream() {
                @Override
                public void request() {
                    // There is nothing to come.
                }

                @Override
                public void cancel() {
                    // Nothing was begun.
                }
            };
        }
    }
}
