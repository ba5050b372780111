package dev.grapevine.bank.network;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.bank.checks.Chain;
import dev.grapevine.bank.checks.EventsArriveOnce;
import dev.grapevine.bank.contract.BankContract;
import dev.grapevine.node.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import org.hyperledger.fabric.client.ChaincodeEvent;
import org.hyperledger.fabric.client.CloseableIterator;
import org.hyperledger.fabric.client.InMemoryCheckpointer;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockMetadataIndex;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Metadata;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/** A block listener and a chaincode event listener that follow one peer for its whole life, and resume from their checkpoints after failures. */
public final class Listeners implements AutoCloseable {
    private static final Duration RECONNECT = Duration.ofMillis(200);

    private final Peer peer;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final InMemoryCheckpointer checkpoint = new InMemoryCheckpointer();
    private volatile long height;
    private volatile long lastEventBlock = -1;
    private volatile String lastFailure = "none";

    Listeners(Peer peer) {
        this.peer = peer;
    }

    void start() {
        height = peer.id().firstBlock();
        threads.execute(() -> keepListening(this::listenForBlocks));
        threads.execute(() -> keepListening(this::listenForEvents));
    }

    /** A height that the peer has reached. */
    long height() {
        return height;
    }

    /** The lowest block from which a listener may resume; negative before the first event. */
    public long checkpoint() {
        return Math.min(height, lastEventBlock);
    }

    /** Waits until both listeners have reached a block with an event of the bank, and throws if they do not. */
    public void awaitEventsOf(long block) {
        if (!Await.within(Client.TIMEOUT, () -> height > block && lastEventBlock >= block)) {
            throw new IllegalStateException(
                    "the listeners have not reached block " + block + "; their last failure: " + lastFailure);
        }
    }

    private void keepListening(Runnable listener) {
        while (!threads.isShutdown()) {
            try {
                listener.run();
            } catch (RuntimeException e) {
                lastFailure = e.toString();
            }
            LockSupport.parkNanos(RECONNECT.toNanos());
        }
    }

    private void listenForBlocks() {
        try (CloseableIterator<Block> blocks = blocksFrom(height)) {
            blocks.forEachRemaining(block -> {
                long number = block.getHeader().getNumber();
                peer.journal().add(describe(block), new EventsArriveOnce.BlockEvent(peer.id(), number));
                height = number + 1;
            });
        }
    }

    private void listenForEvents() {
        try (CloseableIterator<ChaincodeEvent> events = peer.client()
                .channel()
                .newChaincodeEventsRequest(BankContract.BANK)
                .startBlock(peer.id().firstBlock())
                .checkpoint(checkpoint)
                .build()
                .getEvents()) {
            events.forEachRemaining(event -> {
                peer.journal()
                        .add(new EventsArriveOnce.ChaincodeEvent(
                                peer.id(), event.getBlockNumber(), event.getTransactionId()));
                checkpoint.checkpointChaincodeEvent(event);
                lastEventBlock = event.getBlockNumber();
            });
        }
    }

    /** Records the peer's stored blocks once more, so that the checks see what has survived the faults. */
    void readAgain(long untilHeight) {
        long[] next = {0};
        Await.success("reading the chain of " + peer, () -> {
            next[0] = Math.max(next[0], peer.firstServedBlock());
            try (CloseableIterator<Block> blocks = peer.client()
                    .channel()
                    .newBlockEventsRequest()
                    .startBlock(next[0])
                    .build()
                    .getEvents(Client::withDeadline)) {
                for (; next[0] < untilHeight; next[0]++) {
                    peer.journal().add(describe(blocks.next()));
                }
            }
        });
    }

    private CloseableIterator<Block> blocksFrom(long number) {
        return peer.client()
                .channel()
                .newBlockEventsRequest()
                .startBlock(number)
                .build()
                .getEvents();
    }

    private Chain.Block describe(Block block) {
        try {
            ByteString codes = metadata(block, BlockMetadataIndex.TRANSACTIONS_FILTER);
            List<Chain.Entry> entries = new ArrayList<>();
            for (ByteString envelope : block.getData().getDataList()) {
                Payload payload = Payload.parseFrom(Envelope.parseFrom(envelope).getPayload());
                entries.add(new Chain.Entry(
                        ChannelHeader.parseFrom(payload.getHeader().getChannelHeader())
                                .getTxId(),
                        TxValidationCode.forNumber(Byte.toUnsignedInt(codes.byteAt(entries.size())))));
            }
            ByteString commitHash = Metadata.parseFrom(metadata(block, BlockMetadataIndex.COMMIT_HASH))
                    .getValue();
            return new Chain.Block(
                    peer.id(),
                    block.getHeader().getNumber(),
                    HexFormat.of().formatHex(commitHash.toByteArray()),
                    entries);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a delivered block does not parse", e);
        }
    }

    private static ByteString metadata(Block block, BlockMetadataIndex index) {
        List<ByteString> all = block.getMetadata().getMetadataList();
        return index.getNumber() < all.size() ? all.get(index.getNumber()) : ByteString.EMPTY;
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
