package dev.grapevine.ledger.archive;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.blockstore.BlockMemory;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.blockstore.ChainInfo;
import dev.grapevine.ledger.form.TransactionParser;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.hyperledger.fabric.protos.common.Block;

/**
 * Tells whether an archive holds a ledger's chain. A ledger lacks the hashes of the blocks before its snapshot, but it has their transaction IDs.
 *
 * <p>An archive's identity is the object {@code CHANNEL/identity/ID-BLOCK-HASH-TRANSACTION}. A peer recognises the
 * chain by the block's hash, or by the transaction ID if it joined from a snapshot. If it can compare neither yet, it
 * adds an identity of its own.
 */
public final class ChainEvidence {
    private static final SecureRandom RANDOM = new SecureRandom();

    private final BlockStore store;
    private final Chain chain;

    private enum Origin {
        OWN,
        FOREIGN,
        UNKNOWN
    }

    public ChainEvidence(BlockStore store, Chain chain) {
        this.store = store;
        this.chain = chain;
    }

    /** Names the oldest block at hand, which no rollback can remove. */
    ArchiveIdentity newIdentity() {
        String id = HexFormat.of().toHexDigits(RANDOM.nextLong());
        long first = chain.first();
        if (first == chain.height()) {
            return new ArchiveIdentity(id, first - 1, store.base().currentHash(), Optional.empty());
        }
        Block block = store.load(first);
        return new ArchiveIdentity(
                id,
                first,
                BlockHash.ofHeader(block.getHeader()),
                transactionsOf(block).stream().findFirst());
    }

    private static List<String> transactionsOf(Block block) {
        return block.getData().getDataList().stream()
                .map(transaction -> TransactionParser.id(transaction).toStringUtf8())
                .filter(id -> id.matches(ArchiveIdentity.TRANSACTION))
                .toList();
    }

    private Origin originOf(long number, ByteString hash, List<String> transactions) {
        // The height is read first, since a block may be committed between the two reads.
        long height = chain.height();
        ChainInfo base = store.base();
        if (number == base.height() - 1) {
            return hash.equals(base.currentHash()) ? Origin.OWN : Origin.FOREIGN;
        }
        if (store.numberOf(hash).equals(Optional.of(number))) {
            return Origin.OWN;
        }
        if (number >= store.historyStart()) {
            return number < height ? Origin.FOREIGN : Origin.UNKNOWN;
        }
        if (transactions.isEmpty()) {
            return Origin.UNKNOWN;
        }
        return transactions.stream().anyMatch(chain::isBeforeFirst) ? Origin.OWN : Origin.FOREIGN;
    }

    /**
     * Returns the name of an identity that is known to be of this chain.
     *
     * @throws ArchiveMismatchException if there is none, and one is of another chain
     */
    Optional<String> ownIdentity(BlockArchive archive, List<ArchiveIdentity> identities) throws IOException {
        OptionalLong foreign = OptionalLong.empty();
        for (ArchiveIdentity identity : identities) {
            Origin origin = originOf(
                    identity.block(),
                    identity.hash(),
                    identity.transaction().stream().toList());
            if (origin == Origin.OWN) {
                return Optional.of(identity.name());
            }
            foreign = origin == Origin.FOREIGN ? OptionalLong.of(identity.block()) : foreign;
        }
        if (foreign.isPresent()) {
            throw foreign(archive, foreign.getAsLong());
        }
        return Optional.empty();
    }

    /**
     * Compares one of the archive's blocks with the ledger.
     *
     * @param isKnown whether something else speaks for the archive, so that damage to this block must not disqualify it
     */
    void compareBlock(BlockArchive archive, long number, boolean isKnown) throws IOException {
        try {
            archive.read(number, number, 0, BlockMemory.LEDGER, (same, block) -> {
                if (originOf(number, BlockHash.ofHeader(block.getHeader()), transactionsOf(block)) == Origin.FOREIGN) {
                    throw new ForeignBlockException("block " + number + " is not a block of this chain");
                }
            });
        } catch (ForeignBlockException e) {
            throw foreign(archive, number);
        } catch (IOException e) {
            if (!isKnown) {
                throw e;
            }
        }
    }

    /** Compares the last pruned block, or else the newest one that the ledger can judge. */
    void compareNewest(BlockArchive archive, boolean isKnown) throws IOException {
        OptionalLong newest =
                hasLastPruned(archive) ? OptionalLong.of(chain.first() - 1) : archive.newestBelow(chain.height());
        if (newest.isPresent()) {
            compareBlock(archive, newest.getAsLong(), isKnown);
        }
    }

    private boolean hasLastPruned(BlockArchive archive) throws IOException {
        long first = chain.first();
        return first > 0 && archive.startOfRun(first - 1, first) < first;
    }

    /** Fails if the archive has older blocks, and the ledger cannot continue them. */
    void requireNoGap(BlockArchive archive) throws IOException {
        long first = chain.first();
        if (first > 0
                && !hasLastPruned(archive)
                && (archive.newestBelow(first).isPresent() || archive.startOfRun(0, 1) == 0)) {
            throw new ArchiveMismatchException("the archive " + archive.location() + " lacks block " + (first - 1)
                    + ", which is no longer here; use another archive");
        }
    }

    /** Fails unless an archive that the ledger is not bound to can take its next blocks. */
    public void requireContinuable(BlockArchive archive) throws IOException {
        try {
            compareNewest(archive, ownIdentity(archive, archive.identities()).isPresent() || !hasLastPruned(archive));
            requireNoGap(archive);
        } catch (ArchiveMismatchException e) {
            throw e;
        } catch (IOException e) {
            throw new IOException(ArchiveSurvey.unreachable(archive, e), e);
        }
    }

    private static ArchiveMismatchException foreign(BlockArchive archive, long number) {
        return new ArchiveMismatchException("the archive " + archive.location() + " holds another chain: its block "
                + number + " is not a block of this chain; use another archive");
    }
}
