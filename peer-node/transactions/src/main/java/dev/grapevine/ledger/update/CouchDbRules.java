package dev.grapevine.ledger.update;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.form.JsonObject;
import dev.grapevine.ledger.form.KeyAccess.Write;
import dev.grapevine.ledger.form.ReadWriteSet;
import java.util.Optional;

/** The limits of a peer with CouchDB: it reserves some names for itself. Hashed keys are written in another form and always fit. */
public final class CouchDbRules {
    private static final ByteString RESERVED = ByteString.copyFromUtf8("_");
    private static final String VERSION = "~version";

    private CouchDbRules() {}

    /** Whether all public writes of a transaction can be stored. If not, it is an INVALID_WRITESET to such a peer. */
    public static boolean allow(ReadWriteSet transaction) {
        return transaction.namespaces().stream()
                .flatMap(namespace -> namespace.publicKeys().writes().stream())
                .allMatch(CouchDbRules::allows);
    }

    private static boolean allows(Write write) {
        return keyRefusal(write.key()).isEmpty() && valueRefusal(write.value()).isEmpty();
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
