package dev.grapevine.ledger.update;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.form.JsonObject;
import dev.grapevine.ledger.form.KeyAccess.Write;
import dev.grapevine.ledger.form.ReadWriteSet;
import dev.grapevine.ledger.reason.ClientText;
import dev.grapevine.ledger.reason.Reason;
import dev.grapevine.ledger.reason.Wording;
import java.util.Optional;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.jspecify.annotations.Nullable;

/** The limits of a peer with CouchDB: it reserves some names for itself. Hashed keys are written in another form and always fit. */
public final class CouchDbRules {
    private static final ByteString RESERVED = ByteString.copyFromUtf8("_");
    private static final String VERSION = "~version";

    private CouchDbRules() {}

    /** Explains why such a peer finds a transaction an INVALID_WRITESET. The result is null if it can store all public writes. */
    public static @Nullable Reason refusal(ReadWriteSet transaction) {
        for (ReadWriteSet.Namespace namespace : transaction.namespaces()) {
            for (Write write : namespace.publicKeys().writes()) {
                if (keyRefusal(write.key()).isPresent()
                        || valueRefusal(write.value()).isPresent()) {
                    return Wording.guarded(
                            TxValidationCode.INVALID_WRITESET,
                            () -> "The transaction writes "
                                    + ClientText.keyIn(namespace.publicKeys().space(), write.key())
                                    + ", but CouchDB cannot store " + refusedPart(write) + ".");
                }
            }
        }
        return null;
    }

    private static String refusedPart(Write write) {
        if (keyRefusal(write.key()).isPresent()) {
            return write.key().isEmpty() ? "an empty key" : "a key that begins with an underscore";
        }
        String field =
                JsonObject.findName(write.value(), CouchDbRules::isReserved).orElseThrow();
        return "a value with the reserved field " + ClientText.quoted(ByteString.copyFromUtf8(field));
    }

    /** Fabric's error for a key that CouchDB cannot store; empty if the key is allowed. */
    public static Optional<String> keyRefusal(ByteString key) {
        if (key.isEmpty()) {
            return Optional.of("invalid key. Empty string is not supported as a key by couchdb");
        }
        return key.startsWith(RESERVED)
                ? Optional.of("invalid key [" + key.toStringUtf8() + "], cannot begin with \"_\"")
                : Optional.empty();
    }

    /** Fabric's error for a value that CouchDB cannot store; empty if the value is allowed. */
    public static Optional<String> valueRefusal(ByteString value) {
        return JsonObject.findName(value, CouchDbRules::isReserved)
                .map(name -> "field [" + name + "] is not valid for the CouchDB state database");
    }

    private static boolean isReserved(String member) {
        return member.equals(VERSION) || member.startsWith("_");
    }
}
