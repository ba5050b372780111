package dev.grapevine.ledger.document;

import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.release.FabricRules.Change;

/** The JSON library with which a Go peer converts the values and queries that it sends to CouchDB. */
public enum JsonLibrary {
    /** Of equal names the last one counts, and a lone surrogate or a byte that is not UTF-8 becomes U+FFFD. */
    FIRST,
    /** The same in Go 1.27, where a number that is out of range leaves 0 instead of null. */
    FIRST_OF_GO_1_27,
    /**
     * Refuses equal names in one object, lone surrogates and bytes that are not UTF-8. It keeps what it has read before an error, and does not
     * escape U+2028 and U+2029.
     */
    SECOND;

    public static JsonLibrary of(FabricRules rules) {
        if (rules.has(Change.JSON_V2)) {
            return SECOND;
        }
        return rules.has(Change.GO_1_27_JSON) ? FIRST_OF_GO_1_27 : FIRST;
    }
}
