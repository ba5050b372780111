package dev.grapevine.fuzzing;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.MemoryBudget;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.base.time.Workers;
import dev.grapevine.comm.FrameStream;
import dev.grapevine.comm.Transport;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.data.DataStorage;
import dev.grapevine.data.Scope;
import dev.grapevine.discovery.store.IncarnationStore;
import dev.grapevine.discovery.store.MembershipSnapshotStore;
import dev.grapevine.gossipservice.assembly.ReplicationReader;
import dev.grapevine.gossipservice.replication.PeerNode;
import dev.grapevine.gossipservice.replication.PeerPorts;
import dev.grapevine.node.MemberPorts;
import dev.grapevine.proto.InnerMessages;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.extension.DataEntries;
import dev.grapevine.proto.extension.LeaseVotes;
import dev.grapevine.replication.validating.ValidatingChannel;
import dev.grapevine.state.InMemoryLedger;
import dev.grapevine.state.OrdererStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A whole node in virtual time that can reach nobody, and one stream on which it is told things. What fails in it is thrown here. */
final class LoneNode {
    /** On which its program answers. */
    static final String TOPIC = "version";

    private static final Duration A_MOMENT = Duration.ofMillis(10);

    private final VirtualTime world = new VirtualTime(1);
    private final VirtualTime.Node loop = world.newNode();
    private final Stream stream = new Stream();
    private @Nullable Throwable failure;

    LoneNode() {
        this(MembershipSnapshotStore.NONE);
    }

    /** @param snapshots the other peers it remembers */
    LoneNode(MembershipSnapshotStore snapshots) {
        Gullible trust = new Gullible();
        ByteString genesis = GossipSeeds.CHAIN.get(0);
        InMemoryLedger ledger = new InMemoryLedger(loop, Duration.ZERO, genesis);
        SettingValues settings = ReplicationReader.REPLICATING.with(MembershipKeys.ENDPOINT, "node.org1:7051");
        loop.execute(() -> {
            PeerNode node = new PeerNode(ports(trust, snapshots), settings);
            node.shareData(new NoDisk());
            node.messages().listen(TOPIC, heard -> heard.answer().accept(Verdict.accepted(heard.value())), () -> {});
            node.start();
            node.join(trust.open(GossipSeeds.CHANNEL, genesis).value(), ledger, ValidatingChannel::new);
        });
        pass();
    }

    private PeerPorts ports(Gullible trust, MembershipSnapshotStore snapshots) {
        OrdererStream.Source orderers = (endpoint, seek, listener) -> new OrdererStream() {
            @Override
            public void request() {
                // There is no ordering service.
            }

            @Override
            public void cancel() {
                // Nor is there anything to end.
            }
        };
        return new PeerPorts(
                new MemberPorts(
                        loop,
                        new WatchedWorkers(),
                        new Nowhere(),
                        ModelledCrypto.identity(GossipSeeds.ORGANISATION, "node"),
                        trust.crypto(),
                        IncarnationStore.inMemory(),
                        snapshots,
                        new InnerMessages(100),
                        MemoryBudget.AMPLE,
                        Meters.NONE),
                trust,
                orderers,
                roots -> {},
                ByteString.EMPTY);
    }

    /** Gives it one frame and some time. */
    void receive(ByteString frame) {
        loop.execute(() -> stream.deliver(frame));
        pass();
    }

    private void pass() {
        world.runFor(A_MOMENT);
        if (failure != null) {
            throw new AssertionError("a check failed of itself", failure);
        }
    }

    /** It is never started again. */
    private static final class NoDisk implements DataStorage {
        @Override
        public List<DataEntries> load(Scope scope) {
            return List.of();
        }

        @Override
        public void save(Scope scope, List<DataEntries> entries) {
            // Nobody reads it.
        }

        @Override
        public LeaseVotes loadVotes() {
            return LeaseVotes.getDefaultInstance();
        }

        @Override
        public void saveVotes(LeaseVotes votes) {
            // Nor that.
        }
    }

    /** Workers that report what a check throws. A node logs and survives it; here it is a finding. */
    private final class WatchedWorkers implements Workers {
        @Override
        public <T> void submit(boolean first, Callable<T> work, BiConsumer<@Nullable T, @Nullable Throwable> done) {
            loop.submit(first, work, (result, thrown) -> {
                failure = thrown == null ? failure : thrown;
                done.accept(result, thrown);
            });
        }
    }

    private final class Nowhere implements Transport {
        @Override
        public void start(Consumer<FrameStream> acceptor) {
            acceptor.accept(stream);
        }

        @Override
        public void dial(String endpoint, Duration timeout, Duration ping, Consumer<Verdict<FrameStream>> done) {
            loop.execute(() -> done.accept(Verdict.rejected(REFUSED, "there is nobody at " + endpoint)));
        }

        @Override
        public void ping(String endpoint, Duration timeout, Duration ping, Consumer<Verdict<Boolean>> done) {
            loop.execute(() -> done.accept(Verdict.rejected(REFUSED, "there is nobody at " + endpoint)));
        }

        @Override
        public void close() {
            // There is nothing open.
        }

        @Override
        public ByteString tlsCertificateHash() {
            return ByteString.EMPTY;
        }
    }

    /** Brings frames whether they were asked for or not, and forgets what is sent. */
    private static final class Stream implements FrameStream {
        private @Nullable Listener listener;
        private boolean ended;

        void deliver(ByteString frame) {
            if (listener != null && !ended) {
                listener.onFrame(frame);
            }
        }

        @Override
        public void listen(Listener newListener) {
            listener = newListener;
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void send(ByteString frame) {
            if (frame.isEmpty()) {
                throw new AssertionError("an empty frame");
            }
        }

        @Override
        public void request(int frames) {
            // They come when they come.
        }

        @Override
        public void authenticated() {
            // There was no limit.
        }

        @Override
        public void close() {
            ended = true;
        }

        @Override
        public void abort(String reason) {
            ended = true;
        }

        @Override
        public ByteString localTlsHash() {
            return ByteString.EMPTY;
        }

        @Override
        public ByteString remoteTlsHash() {
            return ByteString.EMPTY;
        }

        @Override
        public String remoteAddress() {
            return "192.0.2.1:5000";
        }
    }
}
