package dev.grapevine.ledger.definition;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.state.WorldState;
import dev.grapevine.ledger.update.Updates;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The collections of a chaincode as they are from a block on: snapshots hold them for every block that defined any. */
public final class CollectionHistory {
    private CollectionHistory() {}

    /**
     * The collections of a chaincode that has just been defined anew.
     *
     * @param definition a serialised protos.CollectionConfigPackage
     */
    public record Change(ByteString chaincode, ByteString definition) {}

    /** The changes of a block: one entry for each chaincode with collections that the block defines, instantiates or upgrades. */
    public static List<Change> changes(WorldState before, Updates updates) {
        Set<ByteString> defined = new LinkedHashSet<>();
        for (ByteString key : updates.of(DefinitionKeys.SPACE).keySet()) {
            DefinitionKeys.nameInSequence(key)
                    .filter(chaincode -> !chaincode.toStringUtf8().contains("/"))
                    .ifPresent(defined::add);
        }
        updates.of(DefinitionKeys.LEGACY_SPACE).forEach((key, entry) -> {
            if (!entry.isDeletion()) {
                defined.add(DefinitionKeys.nameInLegacyKey(key));
            }
        });
        StoredDefinitions after = StoredDefinitions.after(before, updates);
        List<Change> changes = new ArrayList<>();
        for (ByteString chaincode : defined) {
            after.serialisedCollections(chaincode)
                    .ifPresent(collections -> changes.add(new Change(chaincode, collections)));
        }
        return changes;
    }

    /** All collections in an entry of the history, by name. */
    public static Map<ByteString, Definition.Collection> all(ByteString definition, ByteString chaincode) {
        return StoredDefinitions.collections(definition, ByteString.EMPTY, chaincode);
    }
}
