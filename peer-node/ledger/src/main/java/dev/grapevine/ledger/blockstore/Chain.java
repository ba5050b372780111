package dev.grapevine.ledger.blockstore;

import com.google.protobuf.ByteString;
import dev.grapevine.base.large.LargeArrays;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.chain.MemoryShortException;
import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.ledger.rocks.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A chain for readers: the durable blocks, in the form in which they are served. Every method reads from disk and blocks
 * its thread; any thread may call, the node's loop should not.
 *
 * <p>All methods throw {@link LedgerException} if the disk fails or what it holds is damaged, and
 * {@link NoStateException} once the ledger is closed. Those that read blocks throw {@link MemoryShortException} while a large block finds no
 * memory.
 */
public final class Chain {
    /** How far back a chain is checked when it is opened: so many blocks, or fewer large ones, so that a start does not read gigabytes. */
    private static final int TAIL = 16;

    private static final int TAIL_BYTES = 1 << 20;

    private final BlockStore store;
    private volatile ChainInfo tip;

    public Chain(BlockStore store) {
        this.store = store;
        this.tip = recover(store);
    }

    private static ChainInfo recover(BlockStore store) {
        Optional<Long> last = store.last();
        if (last.isEmpty()) {
            return store.base();
        }
        long height = last.get() + 1;
        ByteString stored = store.block(last.get()).orElseThrow();
        int tail = Math.min(TAIL, 1 + TAIL_BYTES / Math.max(1, stored.size()));
        new ChainAudit(store).run(Math.max(store.base().height(), height - tail), height);
        return ChainInfo.after(store.parse(last.get(), stored).getHeader());
    }

    /** Reads again how far the chain goes, after its store was opened anew. */
    public void recover() {
        ChainInfo found = recover(store);
        if (found.height() < tip.height()) {
            throw store.damaged("its last " + (tip.height() - found.height()) + " blocks are lost", null);
        }
        tip = found;
    }

    public void advance(ChainInfo durable) {
        tip = durable;
    }

    /** Number of blocks durably stored, those before {@link #first} included. */
    public long height() {
        return tip.height();
    }

    /** Number of the first block that is here: 0, unless the chain was begun with a snapshot or pruned. */
    public long first() {
        return store.base().height();
    }

    /** Height and the last two header hashes. No block is read. */
    public ChainInfo info() {
        return tip;
    }

    private void requirePruned(long missing) {
        if (missing >= first()) {
            throw store.damaged("block " + missing + " is missing", null);
        }
    }

    /** The serialised common.Block of this number (unsigned). */
    public Optional<ByteString> block(long number) {
        return isHere(number) ? store.served(number, store.rows().readInOrder(number, height())) : Optional.empty();
    }

    /** The serialised common.Block with this header hash. */
    public Optional<ByteString> blockByHash(ByteString headerHash) {
        return store.numberOf(headerHash).flatMap(this::block);
    }

    /** The (first) transaction of this id. */
    public Optional<StoredTransaction> transaction(String transactionId) {
        return position(transactionId).flatMap(position -> {
            Optional<ByteString> found = envelope(position);
            if (found.isEmpty()) {
                requirePruned(position.block());
            }
            return found.map(envelope -> new StoredTransaction(
                    envelope.size() < LargeArrays.LARGE
                            ? ByteString.copyFrom(envelope.asReadOnlyByteBuffer())
                            : envelope,
                    position.block(),
                    position.index(),
                    code(position)));
        });
    }

    /** Where the (first) transaction of this id is, or was before its block was pruned. No block is read. */
    public Optional<TransactionPosition> position(String transactionId) {
        return store.positionOf(ByteString.copyFromUtf8(transactionId)).filter(position -> position.block() < height());
    }

    /** A transaction's value of protos.TxValidationCode. No block is read. */
    public int code(TransactionPosition position) {
        return store.code(position);
    }

    /** The number of a block's transactions that have a validation code. No block is read. */
    public int validatedTransactions(long block) {
        return store.validatedTransactions(block);
    }

    /** The ID of the transaction at a position; empty if its block is not here. */
    public Optional<ByteString> transactionId(TransactionPosition position) {
        return envelope(position).map(TransactionParser::id);
    }

    private Optional<ByteString> envelope(TransactionPosition position) {
        long number = position.block();
        return isHere(number)
                ? store.rows()
                        .readForLookup(number)
                        .map(row -> store.transactions(number, row).get(position.index()))
                : Optional.empty();
    }

    public ReasonRows reasons() {
        return new ReasonRows(store);
    }

    /** The blocks in the state whose validation codes were taken from a replaced Go peer; empty if there are none. */
    public Optional<TrustedBlocks> trusted() {
        return store.use(TrustedBlocks::read);
    }

    /** Whether a transaction of this id was in a block before {@link #first}. */
    public boolean isBeforeFirst(String transactionId) {
        return store.isBeforeFirst(ByteString.copyFromUtf8(transactionId));
    }

    /** Whether the chain began with a snapshot. A chain that was only pruned still has the validation codes of its genesis block. */
    public boolean hasBegunWithSnapshot() {
        return store.historyStart() > 0;
    }

    /**
     * Consecutive serialised blocks from {@code first} on, up to and including {@code last}, as far as they are stored and fit
     * {@code maxBytes}; at least one if there is one. A large block is only returned as the first.
     */
    public List<ByteString> blocks(long first, long last, long maxBytes) {
        List<ByteString> found = new ArrayList<>();
        long bytes = 0;
        long number = first;
        while (Long.compareUnsigned(number, last) <= 0 && isHere(number)) {
            if (!found.isEmpty() && store.rows().largeSize(number) > 0) {
                break;
            }
            ByteString block = block(number).orElse(null);
            if (block == null) {
                requirePruned(number);
                break;
            }
            bytes += block.size();
            if (bytes > maxBytes && !found.isEmpty()) {
                break;
            }
            found.add(block);
            number++;
        }
        return found;
    }

    /** The number of the newest configuration block; 0 if that came before the snapshot that the chain was begun with. */
    public long lastConfig() {
        return store.lastConfig();
    }

    /** The newest configuration block; none if that came before the snapshot that the chain was begun with. */
    public Optional<ByteString> configBlock() {
        long number = store.lastConfig();
        Optional<ByteString> block = block(number);
        return block.isPresent() || number >= first()
                ? block
                : store.get(Table.NOTES, ChainKeys.PRUNED_CONFIG)
                        .map(kept -> store.served(store.parse(number, ByteString.copyFrom(kept))));
    }

    /** The configuration that came with the snapshot which the chain was begun with: a serialised common.ConfigEnvelope. */
    public ByteString firstConfiguration() {
        return store.configuration()
                .orElseThrow(() -> store.damaged("there is neither a configuration block nor a configuration", null));
    }

    /**
     * Reads the whole chain and checks every link, every data hash and every index entry.
     *
     * @throws LedgerException at the first thing that is wrong
     */
    public AuditReport verify() {
        return new ChainAudit(store).run(first(), height());
    }

    private boolean isHere(long number) {
        return Long.compareUnsigned(number, tip.height()) < 0 && Long.compareUnsigned(number, first()) >= 0;
    }
}
