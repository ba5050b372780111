package dev.grapevine.ledger.privatedata;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.state.KeyOrder;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The hashes that a set must match.
 *
 * @param hash of the whole set; empty where the whole set is not to be had, after a purge or behind a snapshot
 * @param writes value hash by key hash; empty for a deletion
 * @param metadata hashes of the keys whose metadata was written
 */
public record ExpectedSet(ByteString hash, Map<ByteString, ByteString> writes, Set<ByteString> metadata) {
    /** Of a set without keys. */
    public static final ExpectedSet NOTHING = new ExpectedSet(ByteString.EMPTY, Map.of(), Set.of());

    /** The expectation that follows from a transaction. */
    public static ExpectedSet of(KeyAccess hashes) {
        // The client of an invalid transaction chooses these hashes, and could make their hash codes equal.
        Map<ByteString, ByteString> writes = new TreeMap<>(KeyOrder.BYTES);
        hashes.writes()
                .forEach(write -> writes.put(write.key(), write.isDeletion() ? ByteString.EMPTY : write.value()));
        return new ExpectedSet(
                hashes.privateHash(),
                writes,
                hashes.metadataWrites().stream()
                        .map(KeyAccess.MetadataWrite::key)
                        .collect(Collectors.toCollection(ExpectedSet::noKeys)));
    }

    private static Set<ByteString> noKeys() {
        return new TreeSet<>(KeyOrder.BYTES);
    }

    /** The hashes of all keys. */
    public Set<ByteString> keys() {
        Set<ByteString> all = noKeys();
        all.addAll(metadata);
        all.addAll(writes.keySet());
        return all;
    }

    /** The expectation once some keys, given by their hashes, are purged. */
    public ExpectedSet without(Predicate<ByteString> purged) {
        Set<ByteString> gone = keys().stream().filter(purged).collect(Collectors.toCollection(ExpectedSet::noKeys));
        if (gone.isEmpty()) {
            return this;
        }
        ExpectedSet rest = new ExpectedSet(ByteString.EMPTY, new TreeMap<>(KeyOrder.BYTES), noKeys());
        rest.writes.putAll(writes);
        rest.writes.keySet().removeAll(gone);
        rest.metadata.addAll(metadata);
        rest.metadata.removeAll(gone);
        return rest;
    }

    /** The expectation with more writes, which a snapshot shows. */
    public ExpectedSet with(Map<ByteString, ByteString> more) {
        Map<ByteString, ByteString> all = new HashMap<>(writes);
        all.putAll(more);
        return new ExpectedSet(hash, all, metadata);
    }

    /**
     * The set to store for these bytes; empty if they do not match. Every write is compared even where the whole hash is right, since
     * endorsers need not be honest. Without a whole hash, keys that are not expected are dropped.
     */
    public Optional<PrivateSet> match(ByteString bytes) {
        if (!hash.isEmpty() && !hash.equals(Sha256.of(bytes))) {
            return Optional.empty();
        }
        return PrivateSet.read(bytes)
                .map(set -> hash.isEmpty() ? set.only(keys()::contains) : set)
                .filter(this::hasTheWrites);
    }

    private boolean hasTheWrites(PrivateSet set) {
        return set.writes().stream()
                        .allMatch(write -> (write.value().isEmpty() ? ByteString.EMPTY : write.valueHash())
                                .equals(writes.get(write.keyHash())))
                && set.writes().stream()
                                .map(PrivateSet.Write::keyHash)
                                .distinct()
                                .count()
                        == writes.size();
    }
}
