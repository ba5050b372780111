package dev.grapevine.chaincode.endorse;

/** A caller sends a proposal to get either an endorsement or only a result. */
public enum Purpose {
    /** A signed answer for a transaction; private data is distributed first. */
    ENDORSEMENT,

    /** Only the result: nothing is signed or distributed, and a success comes without its reads and writes. */
    EVALUATION
}
