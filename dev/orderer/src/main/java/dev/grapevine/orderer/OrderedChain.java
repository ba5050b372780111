package dev.grapevine.orderer;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.LastConfigIndex;
import dev.grapevine.crypto.generate.BlockSigner;
import dev.grapevine.crypto.generate.SignedEnvelope;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import dev.grapevine.services.deliver.DeliverChain;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.common.HeaderType;

/** One channel's blocks on the disk with the rules in force at its end. Appended to on the orderer's thread, read on any. */
final class OrderedChain implements DeliverChain {
    private final BlockFolder blocks;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile BroadcastRules rules;
    private BlockHeader tip;
    private long lastConfig;

    private OrderedChain(BlockFolder blocks, BroadcastRules rules, BlockHeader tip, long lastConfig) {
        this.blocks = blocks;
        this.rules = rules;
        this.tip = tip;
        this.lastConfig = lastConfig;
    }

    /**
     * Begins a chain with its genesis block.
     *
     * @throws IOException if the folder cannot be written, or holds a chain already
     */
    static OrderedChain begin(Path path, Block genesis, BroadcastRules rules) throws IOException {
        BlockFolder blocks = BlockFolder.begin(path);
        blocks.append(genesis);
        return new OrderedChain(blocks, rules, genesis.getHeader(), 0);
    }

    /**
     * Opens a chain that was begun before.
     *
     * @param blocks at least the genesis block
     * @param reader reads the rules out of a configuration block
     * @throws IOException if the blocks cannot be read, or make no sense
     */
    static OrderedChain open(BlockFolder blocks, Function<Block, Verdict<BroadcastRules>> reader) throws IOException {
        Block last = blocks.read(blocks.height() - 1);
        long lastConfig = LastConfigIndex.of(last);
        Verdict<BroadcastRules> rules = reader.apply(blocks.read(lastConfig));
        if (!rules.isAccepted()) {
            throw new IOException(
                    blocks + ": the configuration in block " + lastConfig + " is refused: " + rules.rejection());
        }
        return new OrderedChain(blocks, rules.value(), last.getHeader(), lastConfig);
    }

    /** The rules for whatever comes next. */
    BroadcastRules rules() {
        return rules;
    }

    /** Makes the next block of these transactions, and stores it; it is on the disk when this returns. */
    void append(SigningIdentity self, List<ByteString> entries) throws IOException {
        store(self, entries, lastConfig, rules);
    }

    /** Makes the next block of a configuration, and stores it; the configuration holds from here on. */
    void configure(SigningIdentity self, BroadcastRules.Successor successor) throws IOException {
        ByteString configuration = successor.envelope().toByteString();
        ByteString entry = SignedEnvelope.of(rules.channel(), HeaderType.CONFIG, configuration, self)
                .toByteString();
        store(self, List.of(entry), tip.getNumber() + 1, successor.rules());
    }

    private void store(SigningIdentity self, List<ByteString> entries, long config, BroadcastRules next)
            throws IOException {
        Block block = new BlockSigner(self).make(tip.getNumber() + 1, BlockHash.ofHeader(tip), entries, config);
        blocks.append(block);
        lastConfig = config;
        rules = next;
        tip = block.getHeader();
        listeners.forEach(Runnable::run);
    }

    @Override
    public long height() {
        return blocks.height();
    }

    @Override
    public Block block(long number) {
        try {
            return blocks.read(number);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Runnable onChange(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    @Override
    public long configSequence() {
        return rules.sequence();
    }

    @Override
    public Optional<Rejection> authorise(SignedData seek) {
        return rules.mayRead(seek);
    }

    @Override
    public Optional<Instant> expiry(SignedData seek) {
        return rules.expiry(seek);
    }
}
