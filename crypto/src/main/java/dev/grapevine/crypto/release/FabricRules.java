package dev.grapevine.crypto.release;

import static dev.grapevine.crypto.release.FabricRules.Change.BOUNDED_PRINCIPALS;
import static dev.grapevine.crypto.release.FabricRules.Change.GO_1_27_CERTIFICATES;
import static dev.grapevine.crypto.release.FabricRules.Change.GO_1_27_JSON;
import static dev.grapevine.crypto.release.FabricRules.Change.JSON_V2;
import static dev.grapevine.crypto.release.FabricRules.Change.LONE_CONFIGURATION;
import static dev.grapevine.crypto.release.FabricRules.Change.ML_DSA_IDENTITIES;
import static dev.grapevine.crypto.release.FabricRules.Change.NO_NEGATIVE_THRESHOLD;
import static dev.grapevine.crypto.release.FabricRules.Change.STRICT_IDEMIX;
import static dev.grapevine.crypto.release.FabricRules.Change.V3_LIBRARIES;

import java.util.List;
import java.util.Set;

/**
 * The validation rules of a range of Fabric's releases. A row applies from its first release up to the next row, and a release that changes a
 * validation code or a commit hash gets a new row. Ledgers store the names of the rows, so a name never changes.
 */
public enum FabricRules {
    V2_5_16("2.5.0", "2.5.16"),
    V2_5_17("2.5.17", "2.5.17", GO_1_27_CERTIFICATES, GO_1_27_JSON, LONE_CONFIGURATION),
    V3_1_5("3.0.0", "3.1.5", V3_LIBRARIES),
    V3_1_6(
            "3.1.6",
            "3.1.6",
            V3_LIBRARIES,
            GO_1_27_CERTIFICATES,
            GO_1_27_JSON,
            LONE_CONFIGURATION,
            STRICT_IDEMIX,
            NO_NEGATIVE_THRESHOLD,
            BOUNDED_PRINCIPALS,
            ML_DSA_IDENTITIES,
            JSON_V2);

    /** The rules of code that is not told a release, such as the gossip library and the commands. */
    public static final FabricRules NEWEST = List.of(values()).getLast();

    /** The rules under which Grapevine validated before it could be told a release. Reads follow them while no release is named. */
    public static final FabricRules ORIGINAL = V3_1_5;

    /** A difference from Fabric v2.5.16. */
    public enum Change {
        /** Fabric v3 reads a few malformed messages and identities differently, because it has other libraries for protobuf and Idemix. */
        V3_LIBRARIES,
        /** Certificates are parsed and constrained as by Go 1.27. */
        GO_1_27_CERTIFICATES,
        /** With CouchDB, a query finds 0 instead of null for a number that is out of range. No code or commit hash depends on it. */
        GO_1_27_JSON,
        /** A configuration is alone in its block and canonically encoded. */
        LONE_CONFIGURATION,
        /** An Idemix proof must be for its pseudonym, be canonical, and have a signed epoch. */
        STRICT_IDEMIX,
        /** A signature policy with a negative threshold does not compile. */
        NO_NEGATIVE_THRESHOLD,
        /** Combined principals are limited in their depth and their number of parts. */
        BOUNDED_PRINCIPALS,
        /** An MSP reads an identity with an ML-DSA key and checks its signatures, though it finds the identity invalid. */
        ML_DSA_IDENTITIES,
        /** With CouchDB, values and queries go through Go's second JSON library. */
        JSON_V2
    }

    private final String first;
    private final String last;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
    private final Set<Change> changes;

    FabricRules(String first, String last, Change... changes) {
        this.first = first;
        this.last = last;
        this.changes = Set.of(changes);
    }

    public boolean has(Change change) {
        return changes.contains(change);
    }

    /** The first release with these rules. */
    public String first() {
        return first;
    }

    /** The last release that is known to have these rules. */
    public String last() {
        return last;
    }

    /** Names the releases, such as "v3.0.0 to v3.1.5". */
    @Override
    public String toString() {
        return first.equals(last) ? "v" + first : "v" + first + " to v" + last;
    }
}
