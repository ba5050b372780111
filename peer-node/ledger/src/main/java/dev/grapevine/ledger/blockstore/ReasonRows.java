package dev.grapevine.ledger.blockstore;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.ledger.reason.Reason;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.proto.storage.StoredReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.WriteBatch;

/** The stored reasons why transactions are invalid. A row is written, pruned and rolled back with its block. */
public record ReasonRows(BlockStore store) {
    public static void add(RocksTables open, WriteBatch batch, ValidatedBlock block) throws RocksDBException {
        for (Map.Entry<Integer, Reason> reason : block.reasons().entrySet()) {
            batch.put(
                    open.of(Table.REASONS),
                    ChainKeys.position(new TransactionPosition(block.number(), reason.getKey())),
                    row(reason.getValue()));
        }
    }

    /** Removes the reasons of the blocks from {@code first} up to and without {@code end}. */
    public static void remove(RocksTables open, WriteBatch batch, long first, long end) throws RocksDBException {
        if (Long.compareUnsigned(first, end) < 0) {
            batch.deleteRange(open.of(Table.REASONS), Keys.number(first), Keys.number(end));
        }
    }

    public Optional<Reason> at(TransactionPosition position) {
        return store.get(Table.REASONS, ChainKeys.position(position)).map(this::parse);
    }

    /** Returns the positions of the newest reasons before a block. */
    public List<TransactionPosition> newest(long end, int limit) {
        return store.use(open -> {
            List<TransactionPosition> positions = new ArrayList<>();
            try (RocksIterator rows = open.db().newIterator(open.of(Table.REASONS))) {
                for (rows.seekForPrev(Keys.number(end)); rows.isValid() && positions.size() < limit; rows.prev()) {
                    positions.add(ChainKeys.position(rows.key()));
                }
                rows.status();
            }
            return positions;
        });
    }

    /**
     * Visits the reasons in a range of blocks, the newest first.
     *
     * @param end the first block that is left out
     * @return the first block that was visited completely; it is later than {@code first} if {@code limit} rows were not enough
     */
    public long visitNewest(long first, long end, int limit, ObjLongConsumer<Reason> visitor) {
        return store.use(open -> {
            try (Slice bound = new Slice(Keys.number(first));
                    ReadOptions options = new ReadOptions().setFillCache(false).setIterateLowerBound(bound);
                    RocksIterator rows = open.db().newIterator(open.of(Table.REASONS), options)) {
                long last = end;
                rows.seekForPrev(Keys.number(end));
                for (int visited = 0; rows.isValid(); rows.prev(), visited++) {
                    long block = Keys.number(rows.key());
                    if (visited >= limit && block < last) {
                        return block + 1;
                    }
                    visitor.accept(parse(rows.value()), block);
                    last = block;
                }
                rows.status();
                return first;
            }
        });
    }

    private static byte[] row(Reason reason) {
        StoredReason.Builder row =
                StoredReason.newBuilder().setCode(reason.code().getNumber()).setText(reason.text());
        Height winner = reason.winner();
        if (winner != null) {
            row.getWinnerBuilder().setBlock(winner.block()).setTransaction(winner.transaction());
        }
        Reason.Key key = reason.contended();
        if (key != null) {
            row.getContendedBuilder()
                    .setChaincode(key.chaincode())
                    .setCollection(key.collection())
                    .setKey(key.key());
        }
        return row.build().toByteArray();
    }

    private Reason parse(byte[] bytes) {
        try {
            StoredReason row = StoredReason.parseFrom(bytes);
            StoredReason.Key key = row.getContended();
            return new Reason(
                    TxValidationCode.forNumber(row.getCode()),
                    row.getText(),
                    row.hasWinner()
                            ? new Height(
                                    row.getWinner().getBlock(), row.getWinner().getTransaction())
                            : null,
                    row.hasContended() ? new Reason.Key(key.getChaincode(), key.getCollection(), key.getKey()) : null);
        } catch (InvalidProtocolBufferException e) {
            throw store.damaged("the reason for an invalid transaction does not parse", e);
        }
    }
}
