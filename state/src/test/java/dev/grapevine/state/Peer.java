package dev.grapevine.state;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.MemoryBudget;
import dev.grapevine.base.memory.SharedBytes;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.crypto.BlockVerification;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.RecordingMeters;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.metrics.RejectionLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** A peer of the test network: the production state over a ledger in memory, honest unless told otherwise. */
final class Peer implements ChannelPeers, ConfigurationGate, BlockAttachments {
    static final PkiId SENDER = ModelledCrypto.identity(Chain.ORG, "sender").pkiId();

    final VirtualTime.Node node;
    final PkiId id;
    final ModelledCrypto trust = Chain.trust();
    final InMemoryLedger ledger;
    final StateContext context;
    final BlockPipeline pipeline;
    final StateTransfer state;
    final List<Long> committed = new ArrayList<>();
    int lost;
    final RecordingMeters numbers = new RecordingMeters();
    long largestBlock = Long.MAX_VALUE;
    long memory = MemoryBudget.AMPLE.ofEachKind();
    final SharedBytes waiting = new SharedBytes(new MemoryBudget() {
        @Override
        public long ofEachKind() {
            return memory;
        }

        @Override
        public long largestBlock() {
            return largestBlock;
        }
    });
    Duration slowness = Duration.ZERO;
    boolean honest = true;
    boolean sending;
    boolean sentLately;

    /** Number of the first block that it says it has. */
    long first;

    /** Of Grapevine's extensions; 0 for a Go peer. */
    int revision;

    @Nullable
    Long claimedHeight;

    @Nullable
    Rejection refusedConfiguration;

    UnaryOperator<SignedGossipMessage> answers = answer -> answer;

    /** The private data of blocks, by their numbers. */
    final Map<Long, List<ByteString>> privateData = new HashMap<>();

    private final Network network;

    Peer(Network network, String name, int height, SettingValues config) {
        this(network, name, height, config, null);
    }

    Peer(Network network, String name, int height, SettingValues config, BlockVerification.@Nullable Check check) {
        this.network = network;
        this.node = network.time.newNode();
        this.id = ModelledCrypto.identity(Chain.ORG, name).pkiId();
        this.ledger = new InMemoryLedger(
                node, Duration.ofMillis(1), network.chain.block(0).bytes());
        for (int number = 1; number < height; number++) {
            VerifiedBlock block = network.chain.block(number, number);
            ledger.append(block, failure -> {});
            if (block.isConfig()) {
                trust.configure(Chain.CHANNEL, number);
            }
        }
        network.time.runFor(Duration.ofMillis(2));
        this.context = new StateContext(
                Chain.CHANNEL,
                node,
                new BlockVerification(node, node, check == null ? trust::verifyBlock : check),
                waiting,
                numbers,
                new RejectionLog(node, numbers));
        this.pipeline = new BlockPipeline(context, config, ledger, this);
        this.state = new StateTransfer(pipeline, this, this, true);
        pipeline.onCommit(block -> {
            committed.add(block.number());
            announce();
        });
        pipeline.onLost(() -> lost++);
    }

    /** Tells everybody our height, as state info does. */
    void announce() {
        long height = height();
        for (Peer other : network.peers.values()) {
            if (other != this) {
                other.node.schedule(network.delay, () -> other.state.heightAnnounced(height));
            }
        }
    }

    long height() {
        return claimedHeight == null ? ledger.height() : claimedHeight;
    }

    void receive(Peer from, SignedGossipMessage message) {
        state.handle(from.id, message, answer -> network.carry(this, from, answers.apply(answer)));
    }

    void gossip(long number) {
        node.execute(() -> pipeline.addGossiped(network.chain.block(number, trust.inForce(Chain.CHANNEL)), SENDER));
    }

    @Override
    public List<Candidate> peers() {
        return network.peers.values().stream()
                .filter(peer -> peer != this)
                .map(peer -> new Candidate(peer.id, peer.height(), peer.first, true, peer.revision))
                .toList();
    }

    @Override
    public void send(SignedGossipMessage message, PkiId peer) {
        Peer to = network.peers.get(peer);
        if (to != null) {
            network.carry(this, to, message);
        }
    }

    @Override
    public boolean hasSentLately(PkiId peer) {
        Peer other = network.peers.get(peer);
        return other != null && other.sentLately;
    }

    @Override
    public boolean isSending(PkiId peer) {
        Peer other = network.peers.get(peer);
        return other != null && other.sending;
    }

    @Override
    public long inForce() {
        return trust.inForce(Chain.CHANNEL);
    }

    @Override
    public void apply(VerifiedBlock config, Consumer<Optional<Rejection>> done) {
        node.schedule(Duration.ofMillis(5), () -> {
            if (refusedConfiguration == null) {
                trust.configure(Chain.CHANNEL, config.number());
            }
            pipeline.configurationApplied();
            done.accept(Optional.ofNullable(refusedConfiguration));
        });
    }

    @Override
    public void read(PkiId peer, long from, int count, long maxBytes, Consumer<List<List<ByteString>>> done) {
        done.accept(LongStream.range(from, from + count)
                .mapToObj(number -> privateData.getOrDefault(number, List.of()))
                .toList());
    }

    @Override
    public void received(PkiId peer, VerifiedBlock block, List<ByteString> attached) {
        privateData.put(block.number(), attached);
    }

    List<ByteString> blocks() {
        return ledger.blocks();
    }
}
