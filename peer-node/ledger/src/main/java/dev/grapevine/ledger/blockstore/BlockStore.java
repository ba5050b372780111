package dev.grapevine.ledger.blockstore;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.base.large.Ropes;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.TransactionHeader;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.lifecycle.Conditions;
import dev.grapevine.ledger.rocks.ChannelDatabase;
import dev.grapevine.ledger.rocks.ChannelFolders;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.LedgerFaults;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.StateNotes;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.snapshot.LastBlock;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.upgrade.LedgerUpgrade;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.compression.CompressedBytes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;

/** One chain's blocks, the indexes over them, and the notes about the chain. */
public final class BlockStore extends ChannelDatabase {
    private final BlockRows rows = new BlockRows(this);
    private volatile ChainInfo base = ChainInfo.NONE;
    private long height;
    private final FormerHeight formerHeight;

    private BlockStore(ChannelId channel, Path folder, Conditions conditions) throws IOException {
        super(channel, folder, conditions);
        this.formerHeight = new FormerHeight(ChannelFolders.preResetHeight(folder), conditions, this::height);
        conditions.derive(Condition.LACKS_FIRST_BLOCKS, () -> missingBeginning(base.height()));
    }

    /** Returns the detail of {@link Condition#LACKS_FIRST_BLOCKS} for a chain whose blocks can be read from this one on. */
    public static Optional<String> missingBeginning(long first) {
        return first == 0
                ? Optional.empty()
                : Optional.of("it was created from a snapshot or pruned, and begins at block " + first);
    }

    /**
     * Opens a chain, or begins one in an empty folder.
     *
     * @throws LedgerException if the database does not open, or has lost blocks
     */
    public static BlockStore open(ChannelId channel, Path folder) {
        return open(channel, folder, new Conditions(channel));
    }

    /** As {@link #open(ChannelId, Path)}, and reports to the conditions of a peer's channel. */
    public static BlockStore open(ChannelId channel, Path folder, Conditions conditions) {
        try {
            BlockStore store = new BlockStore(channel, folder, conditions);
            store.openTables();
            return store;
        } catch (IOException e) {
            throw LedgerFaults.of(channel, folder, e);
        }
    }

    @Override
    protected void opened(long noted) {
        base = get(Table.NOTES, ChainKeys.BASE).map(ChainKeys::base).orElse(ChainInfo.NONE);
        height = last().map(number -> number + 1).orElse(base.height());
        if (noted > height) {
            throw damaged(
                    "the last " + (noted - height) + " of its " + noted
                            + " blocks are lost, although they were synced: the WAL was damaged, truncated or deleted,"
                            + " or the disk lost synced writes",
                    null);
        }
        new ChainTruncation(this).cleanIndexes();
    }

    @Override
    protected void upgrade() {
        new LedgerUpgrade(this, height).run();
    }

    /** Has an empty chain begin behind a snapshot, whose last block is the last that is not here. Not durable before {@link #sync}. */
    public void begin(LastBlock before) {
        base = new ChainInfo(before.number() + 1, before.hash(), before.previousHash());
        write((open, batch) -> batch.put(open.of(Table.NOTES), ChainKeys.BASE, ChainKeys.base(base)));
        height = base.height();
    }

    /**
     * Removes the blocks up to and including one that is not the last. Their hashes, transaction IDs and validation codes stay. Not durable
     * before a sync.
     *
     * @param configuration the newest configuration block among them, if there is one
     * @param alongside goes into the same batch
     */
    public void prune(LastBlock last, Optional<Block> configuration, Change alongside) {
        ChainInfo before = base;
        ChainInfo after = new ChainInfo(last.number() + 1, last.hash(), last.previousHash());
        // A reader that misses a block must find that the chain begins later, or it would report damage.
        base = after;
        try {
            write((open, batch) -> {
                batch.deleteRange(open.of(Table.BLOCKS), Keys.number(before.height()), Keys.number(after.height()));
                ReasonRows.remove(open, batch, before.height(), after.height());
                batch.put(open.of(Table.NOTES), ChainKeys.BASE, ChainKeys.base(after));
                if (configuration.isPresent()) {
                    batch.put(
                            open.of(Table.NOTES),
                            ChainKeys.PRUNED_CONFIG,
                            configuration.get().toByteArray());
                }
                alongside.put(open, batch);
            });
        } catch (RuntimeException e) {
            base = before;
            throw e;
        }
    }

    /** Adds the next block to a store that has none, as if it had been written and pruned. Not durable before a sync. */
    public void writePruned(Block block, Change alongside) {
        long number = block.getHeader().getNumber();
        LastBlock last = LastBlock.of(block.getHeader());
        ChainInfo after = new ChainInfo(number + 1, last.hash(), last.previousHash());
        List<ByteString> ids = block.getData().getDataList().stream()
                .map(TransactionParser::id)
                .toList();
        write((open, batch) -> {
            index(open, batch, block);
            putIds(open, batch, number, ids, index -> false);
            batch.put(open.of(Table.NOTES), ChainKeys.BASE, ChainKeys.base(after));
            if (TransactionHeader.isConfiguration(block)) {
                batch.put(open.of(Table.NOTES), ChainKeys.PRUNED_CONFIG, block.toByteArray());
            }
            alongside.put(open, batch);
        });
        base = after;
        height = after.height();
    }

    /** Keeps a copy of the pruned genesis block, so that the ledger opens without its archive while it has no state. Not durable before a sync. */
    public void keepGenesis(ByteString block) {
        write((open, batch) -> batch.put(open.of(Table.NOTES), ChainKeys.PRUNED_GENESIS, block.toByteArray()));
    }

    /** Returns the genesis block, which must be here or have been {@linkplain #keepGenesis kept}. */
    public Block genesis() {
        return get(Table.NOTES, ChainKeys.PRUNED_GENESIS)
                .map(kept -> parse(0, ByteString.copyFrom(kept)))
                .orElseGet(() -> load(0));
    }

    /** The facts about this block that a snapshot after it has. */
    public LastBlock lastBlock(long number) {
        return number == base.height() - 1
                ? new LastBlock(number, base.currentHash(), base.previousHash())
                : LastBlock.of(load(number).getHeader());
    }

    /** Where the chain stood before the first block that is here. */
    public ChainInfo base() {
        return base;
    }

    /** The first block of the key history. A pruning keeps the history and the validation codes of its blocks, and a snapshot has neither. */
    public long historyStart() {
        Optional<Long> first = use(open -> TableRows.numberAt(open, Table.VERDICTS, RocksIterator::seekToFirst));
        return Math.min(base.height(), first.orElse(Long.MAX_VALUE));
    }

    /** How many blocks there are, those before the first included. For the thread that writes. */
    public long height() {
        return height;
    }

    /** The height that the chain has yet to reach again after a rollback; 0 if there is none. */
    public long preResetHeight() {
        return formerHeight.height();
    }

    public FormerHeight formerHeight() {
        return formerHeight;
    }

    /** Removes the blocks from {@code newHeight} on, durably. The state must not contain them, and nobody else may use the store. */
    public void truncate(long newHeight) {
        ChainTruncation truncation = new ChainTruncation(this);
        forgetHeight();
        truncation.removeBlocks(newHeight);
        rows.forget();
        height = newHeight;
        truncation.cleanIndexes();
        sync();
    }

    /** The highest block number present; empty in a database without blocks. */
    Optional<Long> last() {
        return use(open -> TableRows.numberAt(open, Table.BLOCKS, RocksIterator::seekToLast));
    }

    /** A serialised block as it is served: with our verdict, if there is one yet. This waits for memory, so pools read from {@link Chain}. */
    public Optional<ByteString> block(long number) {
        return served(number, rows.awaitRead(number));
    }

    /** The bytes that a block takes on the disk, where it may be compressed. */
    public int storedSize(long number) {
        return rows.storedSize(number);
    }

    BlockRows rows() {
        return rows;
    }

    Optional<ByteString> served(long number, Optional<byte[]> row) {
        return row.map(block -> served(number, UnsafeByteOperations.unsafeWrap(block)));
    }

    private ByteString served(long number, ByteString stored) {
        return get(Table.VERDICTS, Keys.number(number))
                .map(verdict -> judged(number, stored, verdict))
                .orElse(stored);
    }

    /** Serialises a copy of one of this chain's blocks as the block is served. The validation result of the copy is ignored. */
    public ByteString served(Block copy) {
        return served(copy.getHeader().getNumber(), Ropes.of(StoredBlock.of(copy)));
    }

    /** A block that has to be here, as it is served. */
    public Block load(long number) {
        return parse(number, block(number).orElseThrow(() -> damaged("block " + number + " is missing", null)));
    }

    private ByteString judged(long number, ByteString stored, byte[] verdict) {
        try {
            return ValidationResult.parse(verdict).in(stored);
        } catch (InvalidProtocolBufferException e) {
            throw damaged("block " + number + " has malformed metadata", e);
        }
    }

    /** The number of the block with a header hash, also of a pruned block. */
    public Optional<Long> numberOf(ByteString headerHash) {
        return get(Table.HASHES, headerHash.toByteArray()).map(Keys::number);
    }

    /** The first place where a transaction of this id is stored; ids can repeat. */
    public Optional<TransactionPosition> positionOf(ByteString id) {
        return get(Table.IDS, Keys.transaction(id))
                .filter(place -> place.length > 0)
                .map(ChainKeys::position);
    }

    /** Whether a transaction of this id was in a block before the first that is here. */
    boolean isBeforeFirst(ByteString id) {
        return get(Table.IDS, Keys.transaction(id))
                .filter(place -> ChainKeys.isBefore(place, base.height()))
                .isPresent();
    }

    /** Whether the ids of a block's transactions are in the index: in a chain of an earlier version they get there as it is validated. */
    public boolean isIndexed(long block) {
        return use(open -> {
            byte[] from = open.db().get(open.of(Table.NOTES), ChainKeys.INDEXED_FROM);
            return from == null
                    || block >= Keys.number(from)
                    || block < StateNotes.savepoint(open).height();
        });
    }

    /** How many blocks, from the first on, have a verdict or come from a snapshot. */
    public long judgedHeight() {
        return use(open -> {
            long judged = TableRows.numberAt(open, Table.VERDICTS, RocksIterator::seekToLast)
                            .orElse(-1L)
                    + 1;
            return Math.max(judged, StateNotes.savepoint(open).height());
        });
    }

    /** An earlier verdict about a block that a rebuild is to take over, if there is one. */
    public Optional<ValidationResult> earlierJudgement(long number) {
        return get(Table.NOTES, ChainKeys.JUDGED_ANEW_FROM)
                .filter(anewFrom -> number < Keys.number(anewFrom))
                .flatMap(anewFrom -> get(Table.VERDICTS, Keys.number(number)))
                .map(ValidationResult::parse);
    }

    /** Whether a rebuild or a rollback has asked for a block to be validated regardless of earlier results. */
    public boolean isValidatedAnew(long number) {
        return get(Table.NOTES, ChainKeys.JUDGED_ANEW_FROM)
                .filter(anewFrom -> number >= Keys.number(anewFrom))
                .isPresent();
    }

    /** Number of the newest configuration block that is here or was pruned; 0 until there is one after the first block. */
    long lastConfig() {
        return get(Table.NOTES, ChainKeys.LAST_CONFIG).map(Keys::number).orElse(0L);
    }

    /** The configuration in the world state: a serialised common.ConfigEnvelope. */
    Optional<ByteString> configuration() {
        return get(Table.STATE, StateKeys.entry(Space.CHANNEL, Space.CONFIGURATION_KEY))
                .map(stored -> StateKeys.entry(stored).value());
    }

    /** The hash of a block's header, also of the last one before the first that is here. */
    public Optional<ByteString> headerHash(long number) {
        return number == base.height() - 1
                ? Optional.of(base.currentHash())
                : block(number)
                        .map(stored -> BlockHash.ofHeader(parse(number, stored).getHeader()));
    }

    public Block parse(long number, ByteString stored) {
        try {
            return StoredBlock.parse(stored);
        } catch (InvalidProtocolBufferException e) {
            throw damaged("block " + number + " does not parse", e);
        }
    }

    /** The serialised transactions of a row of {@link Table#BLOCKS}. They share the block's memory, and none of them is parsed. */
    public List<ByteString> transactions(long number, byte[] row) {
        try {
            return StoredBlock.transactions(UnsafeByteOperations.unsafeWrap(CompressedBytes.expand(row)));
        } catch (InvalidProtocolBufferException e) {
            throw damaged("block " + number + " does not parse", e);
        }
    }

    /** The number of a block's transactions that have a validation code. The block is not read. */
    int validatedTransactions(long block) {
        return get(Table.VERDICTS, Keys.number(block))
                .map(result -> ValidationResult.parse(result).codes().size())
                .orElse(0);
    }

    /** A transaction's value of protos.TxValidationCode. The block is not read. */
    int code(TransactionPosition position) {
        return get(Table.VERDICTS, Keys.number(position.block()))
                .map(result -> Byte.toUnsignedInt(
                        ValidationResult.parse(result).codes().byteAt(position.index())))
                .orElse(TxValidationCode.NOT_VALIDATED_VALUE);
    }

    /** Writes the next block and its index entries. Not durable before {@link #sync}. */
    public void write(Block block) {
        List<ByteString> ids = block.getData().getDataList().stream()
                .map(TransactionParser::id)
                .toList();
        write(block, true, ids, index -> false, (open, batch) -> {});
    }

    /**
     * Writes what follows from a block. Not durable before {@link #sync}.
     *
     * @param keep whether the block is to be stored, too, if it is not there yet
     * @param ids those of its transactions, as {@link TransactionParser#id} finds them
     * @param isNew tells by a transaction's position whether validation has found that no earlier block has its id
     */
    public void write(Block block, boolean keep, List<ByteString> ids, IntPredicate isNew, Change consequences) {
        boolean isNext = keep && block.getHeader().getNumber() == height;
        write((open, batch) -> {
            if (isNext) {
                put(open, batch, block);
            }
            putIds(open, batch, block.getHeader().getNumber(), ids, isNext ? isNew : index -> false);
            consequences.put(open, batch);
        });
        height += isNext ? 1 : 0;
    }

    private void put(RocksTables open, WriteBatch batch, Block block) throws RocksDBException {
        rows.put(open, batch, StoredBlock.of(block));
        index(open, batch, block);
    }

    private static void index(RocksTables open, WriteBatch batch, Block block) throws RocksDBException {
        byte[] number = Keys.number(block.getHeader().getNumber());
        batch.put(open.of(Table.HASHES), BlockHash.ofHeader(block.getHeader()).toByteArray(), number);
        if (TransactionHeader.isConfiguration(block)) {
            batch.put(open.of(Table.NOTES), ChainKeys.LAST_CONFIG, number);
        }
    }

    /** Notes where the transactions are. The first place of an id counts, so the last one is put first. */
    private static void putIds(
            RocksTables open, WriteBatch batch, long number, List<ByteString> ids, IntPredicate isNew)
            throws RocksDBException {
        for (int index = ids.size() - 1; index >= 0; index--) {
            ByteString id = ids.get(index);
            if (!id.isEmpty()) {
                byte[] key = Keys.transaction(id);
                byte[] known = isNew.test(index) ? null : open.db().get(open.of(Table.IDS), key);
                TransactionPosition place = new TransactionPosition(number, index);
                if (known == null
                        || (known.length > 0 && ChainKeys.position(known).isAfter(place))) {
                    batch.put(open.of(Table.IDS), key, ChainKeys.position(place));
                }
            }
        }
    }

    /** Makes everything written so far survive a crash of the process and of the machine. */
    @Override
    public void sync() {
        sync(height);
    }
}
