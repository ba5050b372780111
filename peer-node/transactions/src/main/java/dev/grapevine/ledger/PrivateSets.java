package dev.grapevine.ledger;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.definition.Definitions;
import dev.grapevine.ledger.form.Invocation;
import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.ledger.privatedata.HashedSet;
import dev.grapevine.ledger.state.Space;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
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

    /**
     * Returns the sets with their definitions. Of an invalid transaction's sets for an undefined chaincode, only the first is listed. None of
     * them can be stored, and the work for each would grow with the length of a name that the client has made up.
     *
     * @param definitions of the state before the block
     */
    List<HashedSet> list(Definitions definitions) {
        List<HashedSet> sets = new ArrayList<>(found.size());
        HashedSet undefined = null;
        for (HashedSet set : found) {
            Space space = set.hashes().space();
            if (undefined == null || !isOfSameChaincode(set, undefined)) {
                sets.add(set.definedBy(lookUp(() -> definitions.collection(space))));
                undefined = set.valid() || lookUp(() -> definitions.find(space.namespace())) != null ? null : set;
            }
        }
        return sets;
    }

    /** The sets of one namespace share the object of its name, so the comparison does not go through the name. */
    private static boolean isOfSameChaincode(HashedSet one, HashedSet other) {
        return one.transaction() == other.transaction()
                && one.hashes()
                        .space()
                        .namespace()
                        .equals(other.hashes().space().namespace());
    }

    /** A definition that cannot be read ends a channel where a transaction is judged by it, and not because an invalid one names it. */
    private static <T> @Nullable T lookUp(Supplier<Optional<T>> definition) {
        try {
            return definition.get().orElse(null);
        } catch (UndecidableException e) {
            return null;
        }
    }
}
