package dev.grapevine.ledger.reason;

import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import java.util.Comparator;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a transaction is invalid.
 *
 * @param text whole sentences on one line, in which all client text is escaped
 * @param winner the transaction that caused a conflict, if it is known
 * @param contended the key or range of an MVCC conflict or a phantom read
 */
public record Reason(
        TxValidationCode code,
        String text,
        @Nullable Height winner,
        @Nullable Key contended) {
    public Reason(TxValidationCode code, String text) {
        this(code, text, null, null);
    }

    /**
     * A key in the form in which it is shown.
     *
     * @param collection empty for a public key
     */
    public record Key(String chaincode, String collection, String key) implements Comparable<Key> {
        private static final Comparator<Key> ORDER = Comparator.comparing(Key::chaincode)
                .thenComparing(Key::collection)
                .thenComparing(Key::key);

        public static Key of(Space space, String key) {
            return new Key(ClientText.of(space.namespace()), ClientText.of(space.collection()), key);
        }

        @Override
        public int compareTo(Key other) {
            return ORDER.compare(this, other);
        }
    }
}
