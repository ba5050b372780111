package dev.grapevine.services;

import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.proto.Rejection;
import dev.grapevine.services.deliver.DeliverChain;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.hyperledger.fabric.protos.common.Block;

/** A chain in memory, for as long as a test takes. */
public class MemoryChain implements DeliverChain {
    private volatile boolean closed;
    public final AtomicInteger reads = new AtomicInteger();
    public final BlockingQueue<Runnable> ended = new LinkedBlockingQueue<>();
    public volatile long configSequence = 1;
    public volatile long unsettled;
    public volatile Runnable onRead = () -> {};

    /** Those before are not served, as if a snapshot had come in their place. */
    public volatile long first;

    public volatile Optional<Rejection> refusal = Optional.empty();
    public volatile Optional<Instant> expiry = Optional.of(Instant.MAX);

    private final List<Block> blocks = new CopyOnWriteArrayList<>();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    public MemoryChain(Block... blocks) {

        this.blocks.addAll(List.of(blocks));
    }

    public void commit(Block block) {
        blocks.add(block);
        changed();
    }

    public void close() {
        closed = true;
        changed();
    }

    @Override
    public boolean isClosed() {
        return closed;
    }

    public void changed() {
        listeners.forEach(Runnable::run);
    }

    @Override
    public long height() {
        return blocks.size();
    }

    @Override
    public long settledHeight() {
        return height() - unsettled;
    }

    @Override
    public long first() {
        return first;
    }

    @Override
    public Block block(long number) {
        reads.incrementAndGet();
        onRead.run();
        if (number < first) {
            throw new ReadRefusedException("there is no block " + number);
        }
        return blocks.get((int) number);
    }

    @Override
    public Runnable onChange(Runnable listener) {
        listeners.add(listener);
        return () -> {
            listeners.remove(listener);
            ended.add(listener);
        };
    }

    @Override
    public long configSequence() {
        return configSequence;
    }

    @Override
    public Optional<Rejection> authorise(SignedData seek) {
        return refusal;
    }

    @Override
    public Optional<Instant> expiry(SignedData seek) {
        return expiry;
    }
}
