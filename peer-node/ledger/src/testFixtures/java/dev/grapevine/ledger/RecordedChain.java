package dev.grapevine.ledger;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.release.FabricReleases;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.ledger.store.StateStore;
import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.proto.ChannelId;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.hyperledger.fabric.protos.common.Block;

/** A real channel, and what a Go peer made of it. */
public final class RecordedChain {
    public static final ChannelId CHANNEL = new ChannelId("ledgerlab");

    /** The release of the Go peer. Later ones refuse block 372, whose configuration is not alone. */
    public static final FabricReleases RELEASE = ReleaseChains.named("3.1.5");

    private RecordedChain() {}

    private static InputStream open(String name) {
        return Objects.requireNonNull(RecordedChain.class.getResourceAsStream("/recorded/" + name), name);
    }

    /** All blocks, with the codes and commit hashes of the peer. */
    public static List<Block> blocks() {
        try (InputStream blocks = new BufferedInputStream(new GZIPInputStream(open("blocks.gz")))) {
            List<Block> all = new ArrayList<>();
            for (Block next = Block.parseDelimitedFrom(blocks); next != null; next = Block.parseDelimitedFrom(blocks)) {
                all.add(next);
            }
            return all;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The files of the snapshot after the last block, by name. */
    public static Map<String, ByteString> snapshot() {
        try (ZipInputStream zip = new ZipInputStream(open("snapshot.zip"))) {
            Map<String, ByteString> files = new TreeMap<>();
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName(), ByteString.readFrom(zip));
            }
            return files;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The last block that is in {@link Outcome#middle}. */
    public static final int MIDDLE = 300;

    /**
     * The ledger after all blocks.
     *
     * @param differences in what it differed from the Go peer's on the way
     * @param middle a folder with our snapshot after block {@link #MIDDLE}
     */
    public record Outcome(Replay replay, StateStore store, List<String> differences, Path middle) {}

    private static final class Holder {
        private static final Outcome OUTCOME = replay();
    }

    /** Validates the whole chain; once for all tests. */
    public static Outcome replayed() {
        return Holder.OUTCOME;
    }

    private static StateStore openStore() {
        try {
            return RocksStateStore.temporary(CHANNEL);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Outcome replay() {
        StateStore store = openStore();
        Replay replay = new Replay(
                store, StateDatabase.LEVELDB, RELEASE, SignatureProvider.fastest(), ForkJoinPool.commonPool());
        List<String> differences = new ArrayList<>();
        ReasonCheck reasons = new ReasonCheck();
        Consumer<ValidatedBlock> compare = block -> Stream.concat(
                        ClaimedVerdict.of(block.block()).differences(block).stream(), reasons.faults(block).stream())
                .forEach(difference -> differences.add("block " + block.number() + ": " + difference));
        List<Block> blocks = blocks();
        try {
            Path middle = Files.createTempDirectory("middle");
            replay.run(blocks.subList(0, MIDDLE + 1).iterator(), compare);
            replay.snapshot(middle);
            replay.run(blocks.subList(MIDDLE + 1, blocks.size()).iterator(), compare);
            return new Outcome(replay, store, differences, middle);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
