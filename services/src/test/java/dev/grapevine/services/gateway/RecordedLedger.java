package dev.grapevine.services.gateway;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.RecordedChain;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.chain.LedgerDirectory;
import dev.grapevine.ledger.chain.RocksLedger;
import dev.grapevine.ledger.chain.TestChain;
import dev.grapevine.ledger.chain.ValidationSettings;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.time.EventLoop;
import dev.grapevine.services.deliver.DeliverChain;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.common.Block;

/** The ledger of a real channel, to which a test commits block by block. Everybody but "stranger" may read it. */
final class RecordedLedger implements AutoCloseable, GatewayChannel.Source {
    static final List<Block> BLOCKS = RecordedChain.blocks();

    private static final ChannelConfig CONFIG =
            ChannelConfig.ofBlock(BLOCKS.get(0), SignatureProvider.fastest()).value();

    volatile long configSequence = 1;
    volatile String stranger = "stranger";

    private final TestChain chain = new TestChain(RecordedChain.CHANNEL);
    private final EventLoop loop = new EventLoop("loop", Runnable::run, Throwable::printStackTrace);
    private final ExecutorService executor = Executors.newFixedThreadPool(2);
    private final LedgerDirectory directory;
    private final RocksLedger stored;
    private final ChannelLedger ledger;

    RecordedLedger(Path folder) throws IOException {
        directory = LedgerDirectory.open(folder, Meters.NONE);
        directory.create(RecordedChain.CHANNEL, BLOCKS.get(0).toByteString());
        stored = directory.open(
                RecordedChain.CHANNEL,
                loop,
                new ValidationSettings(StateDatabase.LEVELDB, SignatureProvider.fastest(), ForkJoinPool.commonPool()));
        ledger = new ChannelLedger(stored, executor);
    }

    /** Commits blocks up to this height and waits for their verdicts. */
    void commit(int height) {
        CompletableFuture<Boolean> settled = new CompletableFuture<>();
        Runnable check = () -> {
            if (stored.settledHeight() == height) {
                settled.complete(true);
            }
        };
        Runnable unsubscribe = stored.onChange(check);
        for (Block block : BLOCKS.subList((int) ledger.height(), height)) {
            stored.append(chain.signed(block), failure -> {
                if (failure != null) {
                    settled.completeExceptionally(failure);
                }
            });
        }
        check.run();
        settled.orTimeout(60, TimeUnit.SECONDS).join();
        unsubscribe.run();
    }

    /** The id of a transaction that is in the channel, sooner or later. */
    static String id(int block, int index) {
        return TransactionParser.id(BLOCKS.get(block).getData().getData(index)).toStringUtf8();
    }

    @Override
    public Optional<GatewayChannel> find(String channel, String resource) {
        return channel.equals(RecordedChain.CHANNEL.name())
                ? Optional.of(new GatewayChannel(new Readers(), ledger, CONFIG, stored::currentState))
                : Optional.empty();
    }

    private final class Readers implements DeliverChain {
        @Override
        public long height() {
            return ledger.height();
        }

        @Override
        public Block block(long number) {
            return BLOCKS.get((int) number);
        }

        @Override
        public Runnable onChange(Runnable listener) {
            return stored.onChange(listener);
        }

        @Override
        public long configSequence() {
            return configSequence;
        }

        @Override
        public Optional<Rejection> authorise(SignedData request) {
            return request.identity().equals(ByteString.copyFromUtf8(stranger))
                    ? Optional.of(new Rejection("not-a-reader", stranger + " is no reader"))
                    : Optional.empty();
        }

        @Override
        public Optional<Instant> expiry(SignedData request) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        stored.close();
        directory.close();
        loop.close();
        executor.shutdownNow();
    }
}
