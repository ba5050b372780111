package dev.grapevine.ledger.rocks;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The tables of a channel's database. */
public enum Table {
    /** Single values: what is known of the channel as a whole. */
    NOTES("default"),
    /** Block number to serialised block. */
    BLOCKS("blocks"),
    /** Header hash to block number. */
    HASHES("hashes"),
    /** Transaction id to the first place where it occurs. */
    IDS("ids"),
    /** Block number to our verdict about it. */
    VERDICTS("verdicts"),
    /** Keys of the world state. */
    STATE("state"),
    /** Where public keys were written, with the change itself unless it is large. */
    HISTORY("history"),
    /** Hashed keys by the block that removes them; no values. */
    EXPIRIES("expiries"),
    /** Definitions of collections by chaincode and block. */
    COLLECTIONS("collections"),
    /** Private data that was pushed and whose transaction has not been committed; what is known of each set, then the sets. */
    TRANSIENT("transient"),
    /** Private data of committed transactions, by their places. */
    PRIVATE_SETS("private-sets"),
    /** Hashed keys of collections: the plain key with its value, and where sets name the key. */
    PRIVATE_KEYS("private-keys"),
    /** Sets by the block that removes them; no values. */
    PRIVATE_EXPIRIES("private-expiries"),
    /** Sets that this peer should have and lacks, by their places. */
    PRIVATE_MISSING("private-missing"),
    /** The entries of the indexes of public keys. */
    INDEXES("indexes"),
    /** The entries of the indexes of collections. This is the only table whose keys hold private data. */
    PRIVATE_INDEXES("private-indexes"),
    /** The validation codes and commit hashes of a replaced Go peer. They do not follow from the blocks. */
    GO_RESULTS("go-results"),
    /** The reasons why transactions are invalid, by their positions. */
    REASONS("reasons");

    /** The places of transaction ids, in folders of format 1. */
    private static final byte[] OBSOLETE = "transactions".getBytes(StandardCharsets.UTF_8);

    private final String name;

    Table(String name) {
        this.name = name;
    }

    /** Whether a table is of an earlier version only, and what was in it follows from the blocks. */
    static boolean isObsolete(byte[] name) {
        return Arrays.equals(name, OBSOLETE);
    }

    public byte[] utf8() {
        return name.getBytes(StandardCharsets.UTF_8);
    }
}
