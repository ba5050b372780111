package dev.grapevine.ledger.audit;

import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.blockstore.ChainAudit;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.pvtstore.PrivateAudit;
import dev.grapevine.ledger.rocks.DatabaseFiles;
import dev.grapevine.ledger.rocks.Footprint;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.Block;
import org.rocksdb.RocksDB;

/** Checks a whole ledger while it commits and serves. Damage that it finds is recorded, and a run that finds none removes the record. */
public record LedgerAudit(ChannelId channel, Chain chain, RocksStateStore state) {
    /** A flush needs about the size of the WAL, which is at most 128 MiB, and must not fill the disk. */
    private static final long ROOM_TO_FLUSH = 256L << 20;

    /** Returns a line for each damaged file or, if all files are intact, for the first damaged block. It blocks, and may take hours. */
    public List<String> run(Pace pace) throws IOException {
        BlockStore store = state.chain();
        long findings = store.damage().count();
        List<String> damage = new ArrayList<>();
        try {
            boolean flushed = flush(store);
            checkFiles(store, pace, damage);
            if (damage.isEmpty()) {
                checkBlocks(store, pace);
            }
            if (damage.isEmpty() && flushed) {
                store.damage().clear(findings);
            }
        } catch (LedgerException e) {
            damage.add(e.damage().orElseThrow(() -> e));
        }
        if (!damage.isEmpty()) {
            store.markDamaged(damage.get(0));
        }
        return damage.isEmpty()
                ? store.conditions().detail(Condition.DAMAGED).stream().toList()
                : damage;
    }

    /** Memory holds everything that is in the WAL. Writing it into tables makes the WAL needless, which also mends a damaged one. */
    private static boolean flush(BlockStore store) {
        boolean possible = store.writeFailure().isEmpty() && Footprint.freeBytes(store.directory()) >= ROOM_TO_FLUSH;
        if (possible) {
            store.writeFiles(RocksTables::flush);
        }
        return possible;
    }

    private void checkFiles(BlockStore store, Pace pace, List<String> damage) throws IOException {
        List<String> names = liveFiles(store).files;
        for (int index = 0; index < names.size(); index++) {
            String name = names.get(index);
            Path file = Path.of(store.directory() + name);
            // A compaction may have replaced the file meanwhile.
            if (check(store, file).isPresent() && liveFiles(store).files.contains(name)) {
                check(store, file).ifPresent(damage::add);
            }
            pace.read(file.toFile().length(), channel + ": checked " + (index + 1) + " of " + names.size() + " files");
        }
    }

    private static RocksDB.LiveFiles liveFiles(BlockStore store) {
        return store.use(open -> open.db().getLiveFiles(false));
    }

    private static Optional<String> check(BlockStore store, Path file) throws IOException {
        String name = String.valueOf(file.getFileName());
        if (name.equals(DatabaseFiles.CURRENT)) {
            return DatabaseFiles.manifest(store.directory())
                            .filter(Files::exists)
                            .isPresent()
                    ? Optional.empty()
                    : Optional.of("CURRENT does not name a MANIFEST that exists");
        }
        if (name.startsWith(DatabaseFiles.MANIFEST)) {
            long written = liveFiles(store).manifestFileSize;
            return DatabaseFiles.damage(file, written);
        }
        // RocksDB writes its file of options anew at each start, and nobody reads it.
        return name.startsWith("OPTIONS") ? Optional.empty() : DatabaseFiles.damage(file, 0);
    }

    private void checkBlocks(BlockStore store, Pace pace) {
        ChainAudit links = new ChainAudit(store);
        PrivateAudit privateData = new PrivateAudit(state);
        long height = chain.height();
        for (long number = chain.first(); number < height; number = Math.max(number + 1, chain.first())) {
            Optional<Block> block = links.check(number);
            long bytes = block.map(whole -> whole.getSerializedSize() + privateData.check(whole))
                    .orElse(0L);
            pace.read(bytes, channel + ": checked " + (number + 1) + " of " + height + " blocks");
        }
    }
}
