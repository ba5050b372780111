package dev.grapevine.ledger.audit;

import dev.grapevine.base.files.FileLookup;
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
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hyperledger.fabric.protos.common.Block;
import org.rocksdb.RocksDB;

/** Checks a whole ledger while it commits and serves. Damage that it finds is recorded, and a run that finds none removes the record. */
public record LedgerAudit(ChannelId channel, Chain chain, RocksStateStore state) {
    /** A flush needs about the size of the WAL, which is at most 128 MiB, and must not fill the disk. */
    private static final long ROOM_TO_FLUSH = 256L << 20;

    private static final Pattern NUMBERED = Pattern.compile("/(\\d{1,18})\\.(sst|blob)");

    /** Returns a line for each damaged file or, if all files are intact, for the first damaged block. It blocks, and may take hours. */
    public List<String> run(Pace pace) throws IOException {
        return run(pace, AuditPosition.START, position -> {});
    }

    /**
     * Resumes an earlier run. A ledger that is marked as damaged is checked from the start, because only a whole run may remove the mark.
     *
     * @param reached receives each position from which a later run may resume
     */
    public List<String> run(Pace pace, AuditPosition earlier, Consumer<AuditPosition> reached) throws IOException {
        BlockStore store = state.chain();
        long findings = store.damage().count();
        AuditPosition from = store.conditions().has(Condition.DAMAGED) ? AuditPosition.START : earlier;
        List<String> damage = new ArrayList<>();
        try {
            boolean flushed = flush(store);
            checkFiles(store, pace, damage, from.file(), file -> reached.accept(new AuditPosition(file, from.block())));
            if (damage.isEmpty()) {
                checkBlocks(store, pace, from.block(), block -> reached.accept(new AuditPosition(0, block)));
            }
            if (damage.isEmpty() && flushed && from.equals(AuditPosition.START)) {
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

    private void checkFiles(BlockStore store, Pace pace, List<String> damage, long below, LongConsumer reached)
            throws IOException {
        List<String> names = liveFiles(store).files.stream()
                .filter(name -> number(name) < below || number(name) == Long.MAX_VALUE)
                .sorted(Comparator.comparingLong(LedgerAudit::number).reversed())
                .toList();
        for (int index = 0; index < names.size(); index++) {
            String name = names.get(index);
            Path file = Path.of(store.directory() + name);
            long size = file.toFile().length();
            // A compaction may have replaced the file meanwhile.
            if (check(store, file).isPresent() && liveFiles(store).files.contains(name)) {
                check(store, file).ifPresent(damage::add);
            }
            if (damage.isEmpty() && number(name) < below) {
                reached.accept(number(name));
            }
            pace.read(size, channel + ": checked " + (index + 1) + " of " + names.size() + " files");
        }
    }

    /** Returns the number of a table or blob file. The few other files count as the newest, and every run checks them. */
    private static long number(String name) {
        Matcher numbered = NUMBERED.matcher(name);
        return numbered.matches() ? Long.parseLong(numbered.group(1)) : Long.MAX_VALUE;
    }

    private static RocksDB.LiveFiles liveFiles(BlockStore store) {
        return store.use(open -> open.db().getLiveFiles(false));
    }

    private static Optional<String> check(BlockStore store, Path file) throws IOException {
        String name = String.valueOf(file.getFileName());
        if (name.equals(DatabaseFiles.CURRENT)) {
            return DatabaseFiles.manifest(store.directory())
                            .filter(FileLookup::existsUnchecked)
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

    private void checkBlocks(BlockStore store, Pace pace, long from, LongConsumer reached) {
        ChainAudit links = new ChainAudit(store);
        PrivateAudit privateData = new PrivateAudit(state);
        long height = chain.height();
        for (long number = Math.max(from, chain.first());
                number < height;
                number = Math.max(number + 1, chain.first())) {
            long before = store.use(RocksTables::tableBytesRead);
            Optional<Block> block = links.check(number);
            // The lookup of a transaction ID may read more than the transaction's size.
            long lookups = store.use(RocksTables::tableBytesRead) - before;
            long bytes = lookups
                    + block.map(whole -> whole.getSerializedSize() + privateData.check(whole))
                            .orElse(0L);
            reached.accept(number + 1);
            pace.read(bytes, channel + ": checked " + (number + 1) + " of " + height + " blocks");
        }
    }
}
