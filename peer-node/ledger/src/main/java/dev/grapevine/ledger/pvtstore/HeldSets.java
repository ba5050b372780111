package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.ChainKeys;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.definition.Definitions;
import dev.grapevine.ledger.privatedata.HashedSet;
import dev.grapevine.ledger.privatedata.PrivateSet;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.rows.CollectionVersions;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.ledger.store.CollectionsKey;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.peer.CollectionConfig;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;
import org.rocksdb.RocksIterator;

/** Reads the private write sets of a stopped peer's channel. Expired write sets and purged keys are never among them. */
public final class HeldSets {
    private final BlockStore chain;
    private final RocksStateStore state;
    private final TransientStore pushed;
    private final Map<Space, Optional<StaticCollectionConfig>> definitions = new HashMap<>();

    private long loadedBlock = -1;
    private Map<SetId, HashedSet> hashesOfLoadedBlock = Map.of();

    public HeldSets(ChannelId channel, BlockStore chain) {
        this.chain = chain;
        this.state = new RocksStateStore(chain);
        this.pushed = new TransientStore(channel, chain, /* maxBytes= */ 0, Meters.NONE);
    }

    /**
     * Reads the stored write sets of the blocks from {@code first} on, each filed under its block. Write sets that a purge has trimmed are left
     * out, and their number is returned. A pruned block no longer has the hash that would show this.
     */
    public long readCommitted(long first, Consumer<PrivateWriteSet> reader) {
        AtomicLong trimmed = new AtomicLong();
        AtomicBoolean isAnyPruned = new AtomicBoolean();
        forEachFrom(Table.PRIVATE_SETS, first, id -> {
            if (id.block() < chain.base().height()) {
                isAnyPruned.set(true);
                return;
            }
            ByteString writes = stored(id).orElseThrow();
            transaction(id).ifPresent(hashed -> {
                if (isComplete(writes, hashed)) {
                    reader.accept(filed(hashed.id(), id.collection(), writes, id.block()));
                } else {
                    trimmed.incrementAndGet();
                }
            });
        });
        if (isAnyPruned.get()) {
            readPruned(first, reader);
        }
        return trimmed.get();
    }

    static boolean isComplete(ByteString writes, HashedSet hashed) {
        return Sha256.of(writes).equals(hashed.hashes().privateHash());
    }

    /** Returns the hashes that the block has for a stored write set; empty if the block is not here. */
    Optional<HashedSet> transaction(SetId id) {
        return Optional.ofNullable(hashedSets(id.block()).get(id)).filter(hashed -> !isReplaced(id.block()));
    }

    /** The private data of a block that a rollback has removed stays until the state reaches that number again. */
    private boolean isReplaced(long block) {
        return chain.get(Table.NOTES, ChainKeys.removedBlock(block))
                .filter(removed -> !chain.headerHash(block).equals(Optional.of(ByteString.copyFrom(removed))))
                .isPresent();
    }

    /** The index of transaction IDs outlasts a pruning, and is searched once for all positions. */
    private void readPruned(long first, Consumer<PrivateWriteSet> reader) {
        chain.run(open -> TableRows.each(open, Table.IDS, new byte[0], (transaction, position) -> {
            ByteBuffer numbers = ByteBuffer.wrap(position);
            Height place = position.length == 0 ? null : new Height(numbers.getLong(), numbers.getInt());
            if (place != null
                    && place.block() >= first
                    && place.block() < chain.base().height()) {
                TableRows.each(open, Table.PRIVATE_SETS, PrivateRows.place(place), (key, row) -> {
                    if (row.length > 0) {
                        reader.accept(filed(
                                Keys.transactionId(transaction),
                                PrivateRows.set(key).collection(),
                                UnsafeByteOperations.unsafeWrap(row),
                                place.block()));
                    }
                });
            }
        }));
    }

    void forEachFrom(Table table, long first, Consumer<SetId> visitor) {
        chain.run(open -> {
            try (RocksIterator rows = open.db().newIterator(open.of(table))) {
                for (rows.seek(Keys.number(first)); rows.isValid(); rows.next()) {
                    visitor.accept(PrivateRows.set(rows.key()));
                }
                rows.status();
            }
        });
    }

    /** The write sets that a block names; none if the block is not here. */
    Map<SetId, HashedSet> hashedSets(long block) {
        if (loadedBlock != block) {
            loadedBlock = block;
            hashesOfLoadedBlock = new HashMap<>();
            if (block >= chain.base().height() && block < chain.height()) {
                HashedSet.of(chain.load(block), index -> true)
                        .forEach(set -> hashesOfLoadedBlock.put(set.in(block), set));
            }
        }
        return hashesOfLoadedBlock;
    }

    /** Reads the write sets in the transient store, except those with a key that was purged after their endorsement, and counts the latter. */
    public long readUncommitted(Consumer<PrivateWriteSet> reader) {
        long withPurgedKeys = 0;
        for (TransientStore.Entry push : pushed.inPages()) {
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
        forEachFrom(Table.PRIVATE_MISSING, first, id -> count.incrementAndGet());
        return count.get();
    }

    Optional<ByteString> stored(SetId id) {
        return chain.get(Table.PRIVATE_SETS, PrivateRows.set(id)).map(UnsafeByteOperations::unsafeWrap);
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
