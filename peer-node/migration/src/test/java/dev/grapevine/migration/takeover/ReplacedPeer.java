package dev.grapevine.migration.takeover;

import dev.grapevine.base.time.EventLoop;
import dev.grapevine.crypto.release.FabricReleases;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.chain.TestChain;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.index.QuerySettings;
import dev.grapevine.ledger.privatedata.PrivateDataSettings;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.statedb.HistoryMode;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.common.Block;
import org.jspecify.annotations.Nullable;

/** The ledger of a peer of Org1MSP that starts in a Go peer's directory. */
final class ReplacedPeer implements AutoCloseable {
    static final ValidationSettings VALIDATING = settings(StateDatabase.LEVELDB, false);
    static final ValidationSettings TRUSTING = settings(StateDatabase.LEVELDB, true);

    final EventLoop loop = new EventLoop("loop", Runnable::run, Throwable::printStackTrace);
    final LedgerDirectory ledgers;
    private final Path directory;
    private final ChannelId channel;
    private @Nullable RocksLedger ledger;

    ReplacedPeer(Path directory, ChannelId channel) throws IOException {
        this.directory = directory;
        this.channel = channel;
        this.ledgers = LedgerDirectory.open(directory.resolve("ledgers"), Meters.NONE);
    }

    static ValidationSettings settings(StateDatabase database, boolean trusting) {
        return new ValidationSettings(
                database,
                SignatureProvider.fastest(),
                ForkJoinPool.commonPool(),
                new PrivateDataSettings(new MspId("Org1MSP"), 1000),
                QuerySettings.defaults(),
                trusting,
                HistoryMode.ENABLED,
                FabricReleases.NONE);
    }

    /** Starts or restarts the peer, and waits until it has validated all that it can. */
    RocksLedger start(ValidationSettings settings) throws IOException {
        stop();
        new Takeover(directory, directory.resolve("snapshots"), ledgers, settings).copyChains();
        ledger = ledgers.open(channel, loop, settings);
        awaitValidated();
        return ledger;
    }

    private RocksLedger ledger() {
        return Objects.requireNonNull(ledger);
    }

    /** Commits blocks as if they came from the ordering service. */
    void receive(List<Block> blocks) {
        TestChain orderer = new TestChain(channel);
        for (Block block : blocks) {
            CompletableFuture<@Nullable Throwable> written = new CompletableFuture<>();
            ledger().append(orderer.signed(block), written::complete);
            Throwable failure = written.join();
            if (failure != null) {
                throw new AssertionError(failure);
            }
        }
        awaitValidated();
    }

    /** Rebuilds the state, which must succeed. */
    void rebuild(long from) {
        ledger().rebuild(from);
        await(false);
    }

    private void awaitValidated() {
        await(true);
    }

    private void await(boolean orStopped) {
        RocksLedger open = ledger();
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        Runnable check = () -> {
            if (open.validatedHeight() == open.chain().height()
                    || (orStopped && open.obstacle().isPresent())) {
                done.complete(true);
            }
        };
        Runnable unsubscribe = open.onChange(check);
        check.run();
        done.orTimeout(1, TimeUnit.MINUTES).join();
        unsubscribe.run();
    }

    /** The codes and the commit hash that the peer serves with a block. */
    ClaimedVerdict result(long number) throws IOException {
        return ClaimedVerdict.of(Block.parseFrom(ledger().chain().block(number).orElseThrow()));
    }

    void stop() {
        if (ledger != null) {
            ledger.close();
        }
    }

    @Override
    public void close() {
        stop();
        ledgers.close();
        loop.close();
    }
}
