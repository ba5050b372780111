package dev.grapevine.ledger.takeover;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.privatedata.Kept;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.privatedata.Receipt;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.ChannelPrivateData;
import dev.grapevine.proto.Printable;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.time.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Offers a ledger the private data that a Go peer has left, once the blocks that were taken over are validated. The ledger checks each set as it
 * checks those of other peers, so overwritten, expired and purged entries of the Go peer's databases do no harm.
 */
public final class PrivateDataTakeover {
    private static final Logger LOG = LoggerFactory.getLogger(PrivateDataTakeover.class);
    private static final Duration LOOK = Duration.ofMillis(200);
    /** Sets from before a snapshot are refused until the ledger has listed them. */
    private static final Duration RETRY = Duration.ofSeconds(10);

    private static final int BATCH_BYTES = 4 << 20;
    private static final int BATCH_SETS = 1000;
    private static final ByteString SENDER = ByteString.copyFromUtf8("the Go peer");

    private final GoPeerFolder goPeer;
    private final RocksLedger ledger;
    private final ChannelPrivateData privateData;
    private final Scheduler loop;
    private final Executor disk;
    private final long takenOver;
    private final Map<SetId, List<ByteString>> batch = new HashMap<>();
    private long batchBytes;
    private boolean tooEarly;

    private PrivateDataTakeover(
            GoPeerFolder goPeer, RocksLedger ledger, ChannelPrivateData privateData, Scheduler loop, Executor disk) {
        this.goPeer = goPeer;
        this.ledger = ledger;
        this.privateData = privateData;
        this.loop = loop;
        this.disk = disk;
        this.takenOver = ledger.chain().height();
    }

    /**
     * Begins in the background, if a Go peer has had the channel in this folder. Ends by itself when the ledger is closed.
     *
     * @param disk may block
     */
    public static void start(Path folder, RocksLedger ledger, Scheduler loop, Executor disk) {
        GoPeerFolder goPeer = new GoPeerFolder(folder);
        if (goPeer.has(ledger.channel())) {
            ledger.privateData()
                    .map(privateData -> new PrivateDataTakeover(goPeer, ledger, privateData, loop, disk))
                    .ifPresent(takeover -> loop.execute(takeover::whenValidated));
        }
    }

    private void whenValidated() {
        if (ledger.isClosed() || ledger.obstacle().isPresent()) {
            return;
        }
        if (ledger.validatedHeight() < takenOver) {
            loop.schedule(LOOK, this::whenValidated);
        } else {
            disk.execute(this::offerAll);
        }
    }

    private void offerAll() {
        tooEarly = false;
        try {
            takeUncommittedOnce();
            if (ledger.chain().first() > 0 || !privateData.missingCounts().isEmpty()) {
                goPeer.readCommittedSets(ledger.channel(), this::add);
                offerBatch();
            }
        } catch (IOException | RuntimeException e) {
            if (!ledger.isClosed()) {
                LOG.warn(
                        "no more of the Go peer's private data of channel {} is taken over: {}. The rest is asked of other peers",
                        ledger.channel(),
                        Printable.reason(e));
            }
            return;
        }
        if (tooEarly) {
            loop.execute(() -> loop.schedule(RETRY, this::whenValidated));
        }
    }

    /** Pushed again at each start, a set that no transaction claims would never expire, and would outlive the purge of its key. */
    private void takeUncommittedOnce() throws IOException {
        Path mark = goPeer.root()
                .resolve("ledgers")
                .resolve(ledger.channel().name())
                .resolve("transient-store-taken");
        if (Files.notExists(mark)) {
            goPeer.readUncommittedSets(ledger.channel(), this::push);
            Files.createFile(mark);
        }
    }

    private void push(PrivateWriteSet set) {
        PrivateDataTakeover.<Verdict<Kept>>await(done -> privateData.keep(set, SENDER, done));
    }

    private void add(SetId id, ByteString set) {
        batch.computeIfAbsent(id, first -> new ArrayList<>()).add(set);
        batchBytes += set.size();
        if (batchBytes >= BATCH_BYTES || batch.size() >= BATCH_SETS) {
            offerBatch();
        }
    }

    private void offerBatch() {
        Map<SetId, Receipt> receipts = await(done -> privateData.offer(Map.copyOf(batch), SENDER, done));
        tooEarly |= receipts.containsValue(Receipt.TOO_EARLY);
        batch.clear();
        batchBytes = 0;
    }

    private static <T> T await(Consumer<BiConsumer<@Nullable T, @Nullable Throwable>> call) {
        CompletableFuture<T> result = new CompletableFuture<>();
        call.accept((value, failure) -> {
            if (failure == null) {
                result.complete(value);
            } else {
                result.completeExceptionally(failure);
            }
        });
        return result.join();
    }
}
