package dev.grapevine.bank.checks;

/** A set of accounts whose balances always have the same sum. */
public enum Book {
    /** The accounts in the public state. */
    PUBLIC,
    /** The accounts in a private data collection. */
    PRIVATE;

    /** A range query over all accounts needs two responses, since a peer sends 100 results at a time. */
    public static final int ACCOUNTS = 150;

    public static final int OPENING_BALANCE = 1000;
    public static final long TOTAL = (long) ACCOUNTS * OPENING_BALANCE;
}
