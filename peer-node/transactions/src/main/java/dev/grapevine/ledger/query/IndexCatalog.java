package dev.grapevine.ledger.query;

import dev.grapevine.ledger.state.Space;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The indexes that the chaincodes of a channel have declared. A declaration counts for the next query at once; storing it and building the index
 * follow in the background. As in Fabric, an index is replaced by a later one with the same names, and never removed. Safe from any thread.
 */
public final class IndexCatalog {
    /**
     * An index of a chaincode.
     *
     * @param collection empty for the public keys
     */
    public record Index(String collection, IndexDefinition definition) {
        private boolean replaces(Index earlier) {
            return collection.equals(earlier.collection) && definition.names().equals(earlier.definition.names());
        }
    }

    /**
     * The indexes of one chaincode.
     *
     * @param sequence of the last chaincode definition whose package has added its indexes
     * @param packageId of that package
     * @param height of the state in which that package was found to be the approved one
     */
    public record Declaration(long sequence, String packageId, long height, List<Index> indexes) {
        /** Of a chaincode that has not run here yet. */
        public static final Declaration NONE = new Declaration(0, "", 0, List.of());

        /** A simulation on an older state must not bring back the definitions of an older package. */
        private Declaration followedBy(Declaration next) {
            if (next.height < height) {
                return this;
            }
            List<Index> all = new ArrayList<>(indexes);
            for (Index index : next.indexes) {
                all.removeIf(index::replaces);
                all.add(index);
            }
            return new Declaration(next.sequence, next.packageId, next.height, List.copyOf(all));
        }
    }

    private final Map<String, Declaration> chaincodes;
    private final Runnable onChange;

    /** @param stored the declarations so far, by chaincode */
    public IndexCatalog(Map<String, Declaration> stored, Runnable onChange) {
        this.chaincodes = new ConcurrentHashMap<>(stored);
        this.onChange = onChange;
    }

    /** Adds the indexes of a package to those of the chaincode's earlier packages. */
    public void declare(String chaincode, Declaration added) {
        chaincodes.compute(chaincode, (name, before) -> (before == null ? Declaration.NONE : before).followedBy(added));
        onChange.run();
    }

    public Declaration of(String chaincode) {
        return chaincodes.getOrDefault(chaincode, Declaration.NONE);
    }

    /** The declarations of all chaincodes, by name. */
    public Map<String, Declaration> all() {
        return Map.copyOf(chaincodes);
    }

    /** The indexes of a chaincode's public keys or of one of its collections. */
    public List<IndexDefinition> in(Space space) {
        String collection = space.collection().toStringUtf8();
        return of(space.namespace().toStringUtf8()).indexes().stream()
                .filter(index -> index.collection().equals(collection))
                .map(Index::definition)
                .toList();
    }
}
