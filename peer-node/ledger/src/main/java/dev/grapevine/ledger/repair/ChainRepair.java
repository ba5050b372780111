package dev.grapevine.ledger.repair;

import com.google.common.primitives.Bytes;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.TransactionHeader;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.release.AnyRelease;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.blockstore.ChainKeys;
import dev.grapevine.ledger.blockstore.ValidationResult;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Progress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.common.Config;

/** Appends the blocks of a damaged ledger to a new one, and fetches those that are damaged. Each must continue the hash chain. */
final class ChainRepair {
    private static final long BYTES_BETWEEN_SYNCS = 16L << 20;

    private final ChannelId channel;
    private final Salvage salvage;
    private final BlockStore store;
    private final SignatureProvider provider;
    private final BlockSupply supply;
    private final Optional<ArchivedChain> archive;
    private ByteString lastHash;
    private Optional<ChannelConfig> inForce = Optional.empty();
    private Optional<ChannelConfig> newest = Optional.empty();
    private long fetched;

    /** {@link #leadsToNewBlock} has this answer for the blocks below {@link #searchEnd}. */
    private boolean hasFoundNewBlock;

    private long searchEnd;

    /** Continues a store that is empty, or has the content of a snapshot, a backup or {@link ArchivedChain#index}. */
    ChainRepair(
            ChannelId channel,
            Salvage salvage,
            BlockStore store,
            SignatureProvider provider,
            BlockSupply supply,
            Optional<ArchivedChain> archive)
            throws IOException {
        this.channel = channel;
        this.salvage = salvage;
        this.store = store;
        this.provider = provider;
        this.supply = supply;
        this.archive = archive;
        Chain beginning = new Chain(store);
        this.lastHash = beginning.info().currentHash();
        if (beginning.height() > 0) {
            List<ByteString> own = salvage.hashes(beginning.height() - 1);
            if (!own.isEmpty() && !own.contains(lastHash)) {
                throw new IOException("the snapshot or backup belongs to another chain: its block "
                        + (beginning.height() - 1) + " differs from this ledger's");
            }
            Optional<ByteString> block = beginning.configBlock();
            enforce(
                    block.isPresent()
                            ? ofBlock(Block.parseFrom(block.get()))
                            : ofState(beginning.firstConfiguration()));
        }
        for (byte[] row : salvage.rows().of(Table.STATE, Salvage.CONFIGURATION)) {
            consider(ofState(StateKeys.entry(row).value()));
        }
        for (byte[] number : salvage.rows().of(Table.NOTES, ChainKeys.LAST_CONFIG)) {
            consider(salvage.copies(Keys.number(number), TransactionHeader::isConfiguration)
                    .fitting()
                    .flatMap(this::ofBlock));
        }
    }

    /** Fetched blocks are verified under these rules, which accept a block that only an older release would commit. */
    private Optional<ChannelConfig> ofBlock(Block block) {
        return AnyRelease.read(FabricRules.ORIGINAL, rules -> ChannelConfig.ofBlock(block, provider, rules))
                .accepted();
    }

    private Optional<ChannelConfig> ofState(ByteString envelope) throws InvalidProtocolBufferException {
        Config config = ChannelConfig.parseEnvelope(envelope).getConfig();
        return AnyRelease.read(FabricRules.ORIGINAL, rules -> ChannelConfig.of(channel, config, provider, rules))
                .accepted();
    }

    private void enforce(Optional<ChannelConfig> config) {
        inForce = config.or(() -> inForce);
        consider(config);
    }

    private void consider(Optional<ChannelConfig> config) {
        newest = Stream.concat(newest.stream(), config.stream()).max(Comparator.comparingLong(ChannelConfig::sequence));
    }

    /** The newest configuration that is known. */
    Optional<ChannelConfig> configuration() {
        return newest;
    }

    /** The number of blocks that came from other nodes. */
    long fetched() {
        return fetched;
    }

    /**
     * Appends blocks up to a height. The newest blocks may be unobtainable, since they come back like any new block.
     *
     * @param needed the height below which a block must not be left out
     * @throws IOException if such a block is neither intact nor to be had
     */
    void extend(long height, long needed, Progress progress) throws IOException {
        long unsynced = 0;
        for (long number = store.height(); number < height; number++) {
            progress.report("copied " + number + " of " + height + " blocks, " + fetched + " of them from other nodes");
            Block block;
            try {
                block = next(number);
            } catch (UnobtainableException e) {
                if (number < needed) {
                    throw e;
                }
                progress.announce(String.valueOf(e.getMessage()));
                break;
            }
            append(block);
            unsynced += block.getSerializedSize();
            if (unsynced >= BYTES_BETWEEN_SYNCS) {
                store.sync();
                unsynced = 0;
            }
        }
        store.sync();
    }

    private Block next(long number) throws IOException {
        Predicate<Block> follows = block -> block.getHeader().getPreviousHash().equals(lastHash);
        Salvage.Copies copies = salvage.copies(number, follows);
        Block intact = copies.fitting().orElse(null);
        if (intact != null && (isCurrent(intact, copies) || leadsToNewBlock(intact))) {
            return intact;
        }
        List<ByteString> known = new ArrayList<>(salvage.hashes(number));
        salvage.copies(number + 1, any -> true)
                .fitting()
                .ifPresent(after -> known.add(after.getHeader().getPreviousHash()));
        List<ByteString> removed = salvage.removed(number);
        boolean isUnknown = known.stream()
                .allMatch(hash -> removed.contains(hash) || copies.unfit().contains(hash));
        // Nobody signs a genesis block, so only its hash can vouch for it.
        Predicate<Block> fits = follows.and(block -> block.getHeader().getNumber() == number
                && block.getHeader().getDataHash().equals(BlockHash.ofData(block))
                && (isUnknown ? number > 0 : known.contains(BlockHash.ofHeader(block.getHeader()))));
        // The archive's signatures are not verified, so only a known hash can vouch for its copy.
        Optional<Block> archived = archive.filter(any -> !isUnknown).flatMap(chain -> chain.find(number, fits));
        if (archived.isPresent()) {
            return archived.get();
        }
        try {
            ChannelConfig naming =
                    newest.orElseThrow(() -> new IOException("no configuration is left that names other nodes"));
            Block block = supply.fetch(new BlockSupply.Wanted(number, naming, inForce.orElse(naming), fits));
            fetched++;
            return block;
        } catch (IOException e) {
            throw new UnobtainableException(
                    "block " + number + " is damaged or lost, and cannot be fetched: " + e.getMessage(), e);
        }
    }

    /**
     * A block that a rollback has removed continues the chain too. So a copy does not count if it was removed and not stored again, or if the
     * index names another block of its number that is lost.
     */
    private boolean isCurrent(Block block, Salvage.Copies copies) {
        long number = block.getHeader().getNumber();
        ByteString hash = BlockHash.ofHeader(block.getHeader());
        List<ByteString> removed = salvage.removed(number);
        return (!removed.contains(hash) || Collections.frequency(copies.hashes(), hash) > 1)
                && salvage.hashes(number).stream()
                        .allMatch(indexed -> copies.hashes().contains(indexed) || removed.contains(indexed));
    }

    /**
     * Whether the chain leads from a block to one that no rollback has removed. That shows that it was stored again, even if a compaction has
     * deleted its first copy. One search serves all blocks that it passes.
     */
    private boolean leadsToNewBlock(Block block) throws IOException {
        BlockHeader header = block.getHeader();
        if (header.getNumber() >= searchEnd) {
            hasFoundNewBlock = false;
            while (!hasFoundNewBlock) {
                ByteString parent = BlockHash.ofHeader(header);
                searchEnd = header.getNumber() + 1;
                Salvage.Copies copies = salvage.copies(
                        searchEnd, child -> child.getHeader().getPreviousHash().equals(parent));
                Block child = copies.fitting().orElse(null);
                if (child == null) {
                    break;
                }
                header = child.getHeader();
                hasFoundNewBlock =
                        isCurrent(child, copies) && !salvage.removed(searchEnd).contains(BlockHash.ofHeader(header));
            }
        }
        return hasFoundNewBlock;
    }

    private void append(Block block) {
        store.write(block);
        lastHash = BlockHash.ofHeader(block.getHeader());
        if (TransactionHeader.isConfiguration(block)) {
            enforce(ofBlock(block));
        }
        keepGoResult(salvage, store, block.getHeader());
    }

    /** A replaced Go peer's result does not follow from the block. If it was taken on trust, the block's own result is a second copy. */
    static void keepGoResult(Salvage salvage, BlockStore store, BlockHeader header) {
        long number = header.getNumber();
        byte[] key =
                Bytes.concat(Keys.number(number), BlockHash.ofHeader(header).toByteArray());
        Stream.concat(
                        salvage.rows().of(Table.GO_RESULTS, key).stream().map(ValidationResult::parse),
                        salvage.rows().of(Table.VERDICTS, Keys.number(number)).stream()
                                .map(ValidationResult::parse)
                                .filter(ValidationResult::trusted))
                .findFirst()
                .map(result -> new ValidationResult(result.codes(), result.commitHash()).toBytes())
                .ifPresent(row -> store.write((open, batch) -> batch.put(open.of(Table.GO_RESULTS), key, row)));
    }

    private static final class UnobtainableException extends IOException {
        private static final long serialVersionUID = 1L;

        UnobtainableException(String message, Throwable cause) {
            super(message, cause);
        }
    }
}
