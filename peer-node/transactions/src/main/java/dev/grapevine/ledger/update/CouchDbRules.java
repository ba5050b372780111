package dev.grapevine.ledger.update;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.document.Document;
import dev.grapevine.ledger.document.JsonLibrary;
import dev.grapevine.ledger.form.JsonObject;
import dev.grapevine.ledger.form.KeyAccess.Write;
import dev.grapevine.ledger.form.ReadWriteSet;
import dev.grapevine.ledger.reason.ClientText;
import dev.grapevine.ledger.reason.Reason;
import dev.grapevine.ledger.reason.Wording;
import java.util.Optional;
import java.util.Set;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.jspecify.annotations.Nullable;

/** The limits of a peer with CouchDB: it reserves some names for itself. Hashed keys are written in another form and always fit. */
public final class CouchDbRules {
    private static final ByteString RESERVED = ByteString.copyFromUtf8("_");
    private static final String VERSION = "~version";

    /** Fabric sets these fields itself in the document of a binary value. */
    private static final Set<String> REPLACED = Set.of("_id", VERSION, "_attachments");

    private CouchDbRules() {}

    /** Explains why such a peer finds a transaction an INVALID_WRITESET. The result is null if it can store all public writes. */
    public static @Nullable Reason refusal(ReadWriteSet transaction, JsonLibrary library) {
        for (ReadWriteSet.Namespace namespace : transaction.namespaces()) {
            for (Write write : namespace.publicKeys().writes()) {
                if (keyRefusal(write.key()).isPresent() || hasReservedField(write.value(), library)) {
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

    /** The second library accepts only objects that the first accepts, so it is asked only about the rare value with a reserved field. */
    private static boolean hasReservedField(ByteString value, JsonLibrary library) {
        return JsonObject.findName(value, CouchDbRules::isReserved).isPresent()
                && (library != JsonLibrary.SECOND || Document.isObject(value, library));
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

    /**
     * Fabric's error for a value that an endorser refuses; empty if the value is allowed. Whatever the library is, it refuses what the first one
     * makes invalid. The second also passes the fields of a malformed object on to CouchDB.
     */
    public static Optional<String> valueRefusal(ByteString value, JsonLibrary library) {
        return JsonObject.findName(
                        value,
                        CouchDbRules::isReserved,
                        name -> library == JsonLibrary.SECOND && isReserved(name) && !REPLACED.contains(name))
                .map(name -> "field [" + name + "] is not valid for the CouchDB state database");
    }

    private static boolean isReserved(String member) {
        return member.equals(VERSION) || member.startsWith("_");
    }
}
