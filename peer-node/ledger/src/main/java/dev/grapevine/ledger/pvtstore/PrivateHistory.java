package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.ValidationResult;
import dev.grapevine.ledger.definition.Definition;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.definition.Definitions;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.privatedata.ExpectedSet;
import dev.grapevine.ledger.privatedata.HashedSet;
import dev.grapevine.ledger.privatedata.PrivateSet;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.rows.CollectionVersions;
import dev.grapevine.ledger.pvtstore.rows.MissingNote;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.proto.MspId;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/** Reads which private keys the valid transactions of a stopped peer's channel have changed, in the collections of its organisation. */
public final class PrivateHistory {
    private final BlockStore chain;
    private final HeldSets held;
    private final RocksStateStore state;
    private final MspId organisation;
    private final long height;
    private final Map<ByteString, CollectionVersions> definitions = new HashMap<>();
    private final Map<Space, Long> lastPurges = new HashMap<>();

    /** This peer holds a write set in one of these ways. */
    public enum Holding {
        COMPLETE,
        /** A purge has removed some or all keys. */
        TRIMMED,
        /** The block is pruned and a key of the collection was purged later, so the write set may be trimmed. */
        PERHAPS_TRIMMED,
        /** The write set is stored, but its block lies before a snapshot or was removed by a rollback. */
        WITHOUT_BLOCK,
        EXPIRED,
        MISSING
    }

    /**
     * The changes that a transaction has made to a collection.
     *
     * @param transaction the transaction's ID; empty if the changes were not read from the block
     * @param keys the hashes of the write set and of its keys
     * @param purges the hashes of the keys that the transaction purges
     */
    public record Change(SetId id, ByteString transaction, ExpectedSet keys, Set<ByteString> purges) {}

    public PrivateHistory(BlockStore chain, HeldSets held, MspId organisation) {
        this.chain = chain;
        this.held = held;
        this.state = new RocksStateStore(chain);
        this.organisation = organisation;
        this.height = state.savepoint().height();
    }

    /** The height of the state. */
    public long height() {
        return height;
    }

    /** Whether the state was dropped, and has yet to reach the blocks that were validated before. */
    public boolean isBeingRebuilt() {
        return codes(height).isPresent();
    }

    /** Reads the changes from block {@code first} on. They come from the blocks if possible, because expired write sets leave no other trace. */
    public void read(long first, Consumer<Change> reader) {
        for (long block = Math.max(first, chain.base().height()); block < height; block++) {
            held.hashedSets(block).keySet().stream().sorted().forEach(id -> of(id).ifPresent(reader));
        }
        for (Table table : new Table[] {Table.PRIVATE_SETS, Table.PRIVATE_MISSING}) {
            held.forEachFrom(table, first, id -> {
                if (!hasBlock(id)) {
                    of(id).ifPresent(reader);
                }
            });
        }
    }

    private boolean hasBlock(SetId id) {
        return id.block() >= chain.base().height() && id.block() < height;
    }

    /** Returns nothing if the transaction is invalid or unknown, or if the organisation has never been entitled to the write set. */
    public Optional<Change> of(SetId id) {
        if (!isValid(id.place()).orElse(true)
                || !(isEntitled(id) || held.stored(id).isPresent() || note(id).isPresent())) {
            return Optional.empty();
        }
        HashedSet hashed = hasBlock(id) ? held.hashedSets(id.block()).get(id) : null;
        if (hashed == null) {
            return held.stored(id)
                    .flatMap(PrivateSet::read)
                    .map(PrivateHistory::keys)
                    .or(() -> note(id).map(MissingNote::expected))
                    .map(keys -> new Change(id, ByteString.EMPTY, keys, Set.of()));
        }
        Set<ByteString> purges = hashed.hashes().writes().stream()
                .filter(KeyAccess.Write::isPurge)
                .map(KeyAccess.Write::key)
                .collect(Collectors.toSet());
        return Optional.of(new Change(id, hashed.id(), ExpectedSet.of(hashed.hashes()), purges));
    }

    private Optional<MissingNote> note(SetId id) {
        return chain.get(Table.PRIVATE_MISSING, PrivateRows.set(id)).map(MissingNote::parse);
    }

    private static ExpectedSet keys(PrivateSet set) {
        Map<ByteString, ByteString> writes = new HashMap<>();
        set.writes()
                .forEach(write ->
                        writes.put(write.keyHash(), write.value().isEmpty() ? ByteString.EMPTY : write.valueHash()));
        Set<ByteString> metadata = set.keyHashes();
        metadata.removeAll(writes.keySet());
        return new ExpectedSet(Sha256.of(set.bytes()), writes, metadata);
    }

    /** Reads and hashes the write set. */
    public Holding holding(SetId id) {
        ByteString writes = held.stored(id).orElse(null);
        if (writes == null) {
            return isExpired(id.collection(), id.block(), height) ? Holding.EXPIRED : Holding.MISSING;
        }
        if (id.block() >= chain.base().height()) {
            return held.transaction(id)
                    .map(hashed -> HeldSets.isComplete(writes, hashed) ? Holding.COMPLETE : Holding.TRIMMED)
                    .orElse(Holding.WITHOUT_BLOCK);
        }
        if (isValid(id.place()).isEmpty()) {
            return Holding.WITHOUT_BLOCK;
        }
        return lastPurges.computeIfAbsent(id.collection(), this::lastPurge) >= id.block()
                ? Holding.PERHAPS_TRIMMED
                : Holding.COMPLETE;
    }

    private long lastPurge(Space collection) {
        AtomicLong last = new AtomicLong(-1);
        byte[] start = StateKeys.entry(collection, ByteString.EMPTY);
        chain.run(open -> TableRows.each(open, Table.PRIVATE_KEYS, start, (key, value) -> {
            if (Arrays.equals(value, PrivateRows.purged())) {
                last.accumulateAndGet(PrivateRows.placeOfMention(key).block(), Math::max);
            }
        }));
        return last.get();
    }

    /** Whether a transaction is valid; empty if its block has no validation codes here. A pruning keeps the codes. */
    public Optional<Boolean> isValid(Height place) {
        return codes(place.block())
                .filter(codes -> place.transaction() < codes.size())
                .map(codes -> codes.byteAt((int) place.transaction()) == TxValidationCode.VALID_VALUE);
    }

    /** Whether this peer has joined from a snapshot that was taken after a block, and so does not know what the block has deleted. */
    public boolean isBeforeSnapshot(long block) {
        return block < chain.base().height() && codes(block).isEmpty();
    }

    private Optional<ByteString> codes(long block) {
        return chain.get(Table.VERDICTS, Keys.number(block))
                .map(row -> ValidationResult.parse(row).codes());
    }

    /** Whether the organisation was a member of the collection when the block was committed. */
    public boolean wasMember(SetId id) {
        return Definitions.isOfOrganisation(id.collection())
                ? isOwnImplicit(id.collection())
                : versions(id.collection())
                        .at(id.collection().collection(), id.block())
                        .filter(collection -> collection.names(organisation))
                        .isPresent();
    }

    /** An organisation that joins a collection is entitled to its earlier write sets too. */
    private boolean isEntitled(SetId id) {
        return isOwnImplicit(id.collection())
                || versions(id.collection())
                        .since(id.collection().collection(), id.block())
                        .anyMatch(collection -> collection.names(organisation));
    }

    private boolean isOwnImplicit(Space collection) {
        return collection.collection().toStringUtf8().equals(DefinitionKeys.IMPLICIT + organisation.name());
    }

    /** Whether a value or a write set of block {@code written} is removed by one of the blocks below {@code end}. */
    public boolean isExpired(Space collection, long written, long end) {
        Definition.Collection definition = versions(collection).newest().get(collection.collection());
        long expiry = definition == null ? 0 : definition.expiry(written);
        return expiry != 0 && Long.compareUnsigned(expiry, end) < 0;
    }

    /** The {@code blockToLive} of every collection that the channel has ever had. */
    public Set<Long> lifetimes() {
        Set<Long> lifetimes = new HashSet<>();
        chain.run(open -> TableRows.each(
                open,
                Table.COLLECTIONS,
                new byte[0],
                (key, definition) -> CollectionVersions.parse(
                                UnsafeByteOperations.unsafeWrap(definition), ByteString.EMPTY)
                        .values()
                        .forEach(collection -> lifetimes.add(collection.blocksToLive()))));
        lifetimes.remove(0L);
        return lifetimes;
    }

    private CollectionVersions versions(Space collection) {
        return definitions.computeIfAbsent(
                collection.namespace(), chaincode -> chain.use(open -> CollectionVersions.read(open, chaincode)));
    }

    /** The version of a key in the state; empty if the key does not exist. */
    public Optional<Height> version(Space collection, ByteString keyHash) {
        return Optional.ofNullable(state.version(collection, keyHash));
    }

    /** The plain key that has a hash; empty unless this peer has its current value. */
    public Optional<ByteString> readableKey(Space collection, ByteString keyHash) {
        StateEntry entry = state.get(collection, keyHash);
        return chain.get(Table.PRIVATE_KEYS, StateKeys.entry(collection, keyHash))
                .filter(row -> entry != null && entry.value().equals(Sha256.of(PrivateRows.valueOf(row))))
                .map(PrivateRows::keyOf);
    }
}
