package dev.grapevine.chaincode.proposal;

/** A proposal that gets no answer but an error of the call itself: it is malformed, not authentic, or has been ordered already. */
public final class ProposalException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Without a stack trace, since clients can cause it. */
    public ProposalException(String message) {
        super(message, null, false, false);
    }
}
