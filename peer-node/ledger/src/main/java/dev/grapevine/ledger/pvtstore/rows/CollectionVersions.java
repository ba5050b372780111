package dev.grapevine.ledger.pvtstore.rows;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.definition.CollectionHistory;
import dev.grapevine.ledger.definition.Definition;
import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.store.CollectionsKey;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.rocksdb.RocksDBException;

/**
 * Every definition that the collections of one chaincode have had.
 *
 * @param byBlock collections by name, by the block that defined them
 */
public record CollectionVersions(NavigableMap<Long, Map<ByteString, Definition.Collection>> byBlock) {

    public static CollectionVersions read(RocksTables open, ByteString chaincode) throws RocksDBException {
        NavigableMap<Long, Map<ByteString, Definition.Collection>> versions = new TreeMap<>();
        byte[] any = CollectionsKey.of(chaincode, 0).toByteArray();
        TableRows.each(open, Table.COLLECTIONS, Arrays.copyOf(any, any.length - Long.BYTES), (key, definition) -> {
            if (CollectionsKey.areOfOneChaincode(key, any)) {
                versions.put(CollectionsKey.block(key), parse(ByteString.copyFrom(definition), chaincode));
            }
        });
        return new CollectionVersions(versions);
    }

    /** A definition that cannot be read has no members; private data never stops a commit. */
    public static Map<ByteString, Definition.Collection> parse(ByteString definition, ByteString chaincode) {
        try {
            return CollectionHistory.all(definition, chaincode);
        } catch (UndecidableException e) {
            return Map.of();
        }
    }

    public Map<ByteString, Definition.Collection> newest() {
        return byBlock.isEmpty() ? Map.of() : byBlock.lastEntry().getValue();
    }

    /** The definition in force for the transactions of a block. */
    public Optional<Definition.Collection> at(ByteString name, long block) {
        return Optional.ofNullable(byBlock.lowerEntry(block))
                .map(version -> version.getValue().get(name));
    }

    /** The definition in force for a block, and all later ones. */
    public Stream<Definition.Collection> since(ByteString name, long block) {
        return Stream.concat(
                at(name, block).stream(),
                byBlock.tailMap(block).values().stream().flatMap(version -> Stream.ofNullable(version.get(name))));
    }
}
