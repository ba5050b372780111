package dev.grapevine.devnet.contract;

/** The kinds of processes that repeat a contract's simulations. */
public enum Spare {
    /** The process is started just as an endorser's is. */
    PLAIN,
    /** The process has a clock that is set back, and in Node.js and Java it reports replaced events. */
    PROBE
}
