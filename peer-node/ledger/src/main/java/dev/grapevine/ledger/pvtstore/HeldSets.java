package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.ChainKeys;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.definition.Definitions;
import dev.grapevine.ledger.privatedata.HashedSet;
import dev.grapevine.ledger.privatedata.PrivateSet;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.ledger.store.CollectionsKey;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Sha256;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.peer.CollectionConfig;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksIterator;

/** Reads the private write sets of a stopped peer's channel. Expired write sets and purged keys are never among them. */
public final class HeldSets {
    private final BlockStore chain;
    private final RocksStateStore state;
    private final TransientStore pushed;
    private final Map<Space, Optional<StaticCollectionConfig>> definitions = new HashMap<>();

    private long loadedBlock = -1;
    private final Map<SetId, HashedSet> hashesOfLoadedBlock = new HashMap<>();

    /** Takes the write sets of committed transactions. */
    public interface Reader {
        /** The write set is filed under its block. It has the hash that the block states, unless the block is pruned. */
        void complete(PrivateWriteSet set, boolean isPruned);

        /** A purge has removed some or all keys, so the write set no longer has the hash that the block states. */
        void trimmed(SetId set);

        /** The transaction is unknown, because its block lies before a snapshot or was removed by a rollback. */
        void withoutTransaction(SetId set);
    }

    public HeldSets(ChannelId channel, BlockStore chain) {
        this.chain = chain;
        this.state = new RocksStateStore(chain);
        this.pushed = new TransientStore(channel, chain, Meters.NONE);
    }

    /** Reads the stored write sets of the blocks from {@code first} on. */
    public void readCommitted(long first, Reader reader) {
        Set<Height> pruned = new HashSet<>();
        forEachFrom(Table.PRIVATE_SETS, first, (id, row) -> {
            HashedSet hashed = hashes(id);
            ByteString writes = UnsafeByteOperations.unsafeWrap(row);
            if (writes.isEmpty()) {
                reader.trimmed(id);
            } else if (id.block() < chain.base().height()) {
                pruned.add(id.place());
            } else if (hashed == null || isReplaced(id.block())) {
                reader.withoutTransaction(id);
            } else if (Sha256.of(writes).equals(hashed.hashes().privateHash())) {
                reader.complete(filed(hashed.id(), id.collection(), writes, id.block()), false);
            } else {
                reader.trimmed(id);
            }
        });
        if (!pruned.isEmpty()) {
            readPruned(pruned, reader);
        }
    }

    /** The private data of a block that a rollback has removed stays until the state reaches that number again. */
    private boolean isReplaced(long block) {
        return chain.get(Table.NOTES, ChainKeys.removedBlock(block))
                .filter(removed -> !chain.headerHash(block).equals(Optional.of(ByteString.copyFrom(removed))))
                .isPresent();
    }

    /** The index of transaction IDs outlasts a pruning, and is searched once for all positions. */
    private void readPruned(Set<Height> places, Reader reader) {
        chain.run(open -> TableRows.each(open, Table.IDS, new byte[0], (key, position) -> {
            ByteBuffer numbers = ByteBuffer.wrap(position);
            Height place = position.length == 0 ? null : new Height(numbers.getLong(), numbers.getInt());
            if (place != null && places.remove(place)) {
                forEachAt(
                        place,
                        (id, writes) -> reader.complete(
                                filed(Keys.transactionId(key), id.collection(), writes, id.block()), true));
            }
        }));
        places.stream().sorted().forEach(place -> forEachAt(place, (id, writes) -> reader.withoutTransaction(id)));
    }

    private void forEachAt(Height place, BiConsumer<SetId, ByteString> visitor) {
        chain.run(open -> TableRows.each(open, Table.PRIVATE_SETS, PrivateRows.place(place), (key, row) -> {
            if (row.length > 0) {
                visitor.accept(PrivateRows.set(key), UnsafeByteOperations.unsafeWrap(row));
            }
        }));
    }

    private void forEachFrom(Table table, long first, BiConsumer<SetId, byte[]> visitor) {
        chain.run(open -> {
            try (RocksIterator rows = open.db().newIterator(open.of(table))) {
                for (rows.seek(Keys.number(first)); rows.isValid(); rows.next()) {
                    visitor.accept(PrivateRows.set(rows.key()), rows.value());
                }
                rows.status();
            }
        });
    }

    private @Nullable HashedSet hashes(SetId id) {
        if (loadedBlock != id.block()) {
            loadedBlock = id.block();
            hashesOfLoadedBlock.clear();
            if (loadedBlock >= chain.base().height() && loadedBlock < chain.height()) {
                HashedSet.of(chain.load(loadedBlock), index -> true)
                        .forEach(set -> hashesOfLoadedBlock.put(set.in(loadedBlock), set));
            }
        }
        return hashesOfLoadedBlock.get(id);
    }

    /** Reads the write sets in the transient store, except those with a key that was purged after their endorsement, and counts the latter. */
    public long readUncommitted(Consumer<PrivateWriteSet> reader) {
        long withPurgedKeys = 0;
        for (TransientStore.Entry push : pushed.entries()) {
            PrivateSet set = pushed.set(push).flatMap(PrivateSet::read).orElse(PrivateSet.EMPTY);
            Set<ByteString> purged = chain.use(open -> PrivateBatch.purgedSince(
                    open, push.collection(), set.keyHashes(), Height.ofBlock(push.endorsedAt())));
            if (purged.isEmpty()) {
                ByteString transaction =
                        PrivateRows.transactionOfNote(push.row().toByteArray());
                reader.accept(filed(transaction, push.collection(), set.bytes(), push.height()));
            } else {
                withPurgedKeys++;
            }
        }
        return withPurgedKeys;
    }

    /** The number of write sets of the blocks from {@code first} on that this peer lacks itself. */
    public long countMissing(long first) {
        AtomicLong count = new AtomicLong();
        forEachFrom(Table.PRIVATE_MISSING, first, (id, note) -> count.incrementAndGet());
        return count.get();
    }

    /** Whether a write set is stored and has any key left. */
    public boolean has(SetId id) {
        return !stored(id).bytes().isEmpty();
    }

    /** The number of values in a stored write set that no later transaction is known to have overwritten or deleted. */
    public long countCurrentValues(SetId id) {
        boolean isInState = id.block() < state.savepoint().height();
        return stored(id).writes().stream()
                .filter(write -> !write.value().isEmpty() && (!isInState || isCurrent(id, write)))
                .count();
    }

    /** A later transaction that has changed only the key's metadata leaves the value current. */
    private boolean isCurrent(SetId id, PrivateSet.Write write) {
        StateEntry entry = state.get(id.collection(), write.keyHash());
        return entry != null
                && entry.value().equals(write.valueHash())
                && (entry.version().equals(id.place())
                        || stored(new SetId(entry.version(), id.collection())).writes().stream()
                                .noneMatch(later -> later.keyHash().equals(write.keyHash())));
    }

    private PrivateSet stored(SetId id) {
        return chain.get(Table.PRIVATE_SETS, PrivateRows.set(id))
                .map(UnsafeByteOperations::unsafeWrap)
                .flatMap(PrivateSet::read)
                .orElse(PrivateSet.EMPTY);
    }

    /** A write set from beyond our state gets no definition, because a block that we have yet to commit may have removed a member. */
    private PrivateWriteSet filed(ByteString transaction, Space collection, ByteString writes, long height) {
        boolean isAhead = Long.compareUnsigned(height, state.savepoint().height()) > 0;
        return new PrivateWriteSet(
                transaction,
                collection,
                writes,
                height,
                isAhead ? Optional.empty() : definitions.computeIfAbsent(collection, this::definition));
    }

    private Optional<StaticCollectionConfig> definition(Space collection) {
        if (Definitions.isOfOrganisation(collection)) {
            String name = collection.collection().toStringUtf8();
            StaticCollectionConfig.Builder implicit =
                    StaticCollectionConfig.newBuilder().setName(name);
            implicit.getMemberOrgsPolicyBuilder()
                    .setSignaturePolicy(SignaturePolicy.outOf(
                            1,
                            List.of(SignaturePolicy.role(
                                    name.substring(DefinitionKeys.IMPLICIT.length()), MSPRoleType.MEMBER))));
            return Optional.of(implicit.build());
        }
        return newestDefinitions(collection.namespace()).getConfigList().stream()
                .map(CollectionConfig::getStaticCollectionConfig)
                .filter(defined -> defined.getNameBytes().equals(collection.collection()))
                .findFirst();
    }

    private CollectionConfigPackage newestDefinitions(ByteString chaincode) {
        Optional<byte[]> row = Optional.ofNullable(chain.use(open -> CollectionVersions.read(open, chaincode))
                        .byBlock()
                        .lastEntry())
                .flatMap(newest -> chain.get(
                        Table.COLLECTIONS,
                        CollectionsKey.of(chaincode, newest.getKey()).toByteArray()));
        try {
            return CollectionConfigPackage.parseFrom(row.orElse(new byte[0]));
        } catch (InvalidProtocolBufferException e) {
            // A definition that cannot be read has no members.
            return CollectionConfigPackage.getDefaultInstance();
        }
    }
}
