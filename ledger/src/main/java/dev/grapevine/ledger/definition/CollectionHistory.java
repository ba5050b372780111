package dev.grapevine.ledger.definition;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.state.WorldState;
import dev.grapevine.ledger.update.Updates;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    /** The changes of a block: one entry for each chaincode that it defines and that has collections. */
    public static List<Change> changes(WorldState before, Updates updates) {
        List<Change> changes = new ArrayList<>();
        for (ByteString key : updates.of(DefinitionKeys.SPACE).keySet()) {
            DefinitionKeys.nameInSequence(key).ifPresent(chaincode -> {
                ByteString definition = collections(chaincode, before, updates);
                if (!definition.isEmpty() && !chaincode.toStringUtf8().contains("/")) {
                    changes.add(new Change(chaincode, definition));
                }
            });
        }
        return changes;
    }

    private static ByteString collections(ByteString chaincode, WorldState before, Updates updates) {
        ByteString key = DefinitionKeys.field(chaincode, DefinitionKeys.Field.COLLECTIONS);
        StateEntry changed = updates.get(DefinitionKeys.SPACE, key);
        StateEntry entry = changed == null ? before.get(DefinitionKeys.SPACE, key) : changed;
        if (entry == null) {
            return ByteString.EMPTY;
        }
        try {
            return CollectionConfigPackage.parseFrom(
                            StateData.parseFrom(entry.value()).getBytes())
                    .toByteString();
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
