package dev.grapevine.ledger.definition;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.state.WorldState;
import dev.grapevine.ledger.update.Updates;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.lifecycle.StateData;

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
        List<Change> changes = new ArrayList<>();
        for (ByteString chaincode : defined) {
            CollectionConfigPackage collections = collections(chaincode, before, updates);
            if (collections.getConfigCount() > 0) {
                changes.add(new Change(chaincode, collections.toByteString()));
            }
        }
        return changes;
    }

    /** The collections after the block. A definition of the lifecycle hides one of lscc. */
    private static CollectionConfigPackage collections(ByteString chaincode, WorldState before, Updates updates) {
        BiFunction<Space, ByteString, ByteString> after = (space, key) -> {
            StateEntry changed = updates.get(space, key);
            StateEntry entry = changed == null ? before.get(space, key) : changed;
            return entry == null ? ByteString.EMPTY : entry.value();
        };
        boolean legacy = after.apply(DefinitionKeys.SPACE, DefinitionKeys.metadata(chaincode))
                .isEmpty();
        ByteString field = DefinitionKeys.field(chaincode, DefinitionKeys.Field.COLLECTIONS);
        try {
            return CollectionConfigPackage.parseFrom(
                    legacy
                            ? after.apply(DefinitionKeys.LEGACY_SPACE, DefinitionKeys.legacyCollections(chaincode))
                            : StateData.parseFrom(after.apply(DefinitionKeys.SPACE, field))
                                    .getBytes());
        } catch (InvalidProtocolBufferException e) {
            throw new UndecidableException("the collections of chaincode '" + chaincode.toStringUtf8()
                    + "' cannot be read: " + e.getMessage() + ". Go peers stop here as well");
        }
    }

    /**
     * The definition of a collection in an entry of the history; empty if it has none of that name.
     *
     * @param definition as {@link Change} has it
     */
    public static Optional<Definition.Collection> find(ByteString definition, Space collection) {
        return Optional.ofNullable(all(definition, collection.namespace()).get(collection.collection()));
    }

    /** All collections in an entry of the history, by name. */
    public static Map<ByteString, Definition.Collection> all(ByteString definition, ByteString chaincode) {
        return StoredDefinitions.collections(definition, ByteString.EMPTY, chaincode);
    }
}
