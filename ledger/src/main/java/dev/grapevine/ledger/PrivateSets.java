package dev.grapevine.ledger;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.definition.Definition;
import dev.grapevine.ledger.definition.Definitions;
import dev.grapevine.ledger.form.Invocation;
import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.ledger.privatedata.HashedSet;
import dev.grapevine.ledger.state.Space;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.jspecify.annotations.Nullable;

/**
 * The private data that the transactions of a block have written, as far as the block tells. Sets of invalid transactions count too; a repeated
 * transaction has no sets of its own.
 */
final class PrivateSets {
    private final List<HashedSet> found = new ArrayList<>();

    void add(int transaction, ByteString id, TxValidationCode code, Invocation invocation) {
        if (code != TxValidationCode.DUPLICATE_TXID) {
            found.addAll(HashedSet.of(transaction, id, code == TxValidationCode.VALID, invocation));
        }
    }

    /** @param definitions of the state before the block */
    List<HashedSet> list(Definitions definitions) {
        return found.stream()
                .map(set -> set.definedBy(definition(definitions, set.hashes().space())))
                .toList();
    }

    /** A definition that cannot be read ends a channel where a transaction is judged by it, and not because an invalid one names it. */
    private static Definition.@Nullable Collection definition(Definitions definitions, Space collection) {
        try {
            return definitions.collection(collection).orElse(null);
        } catch (UndecidableException e) {
            return null;
        }
    }
}
