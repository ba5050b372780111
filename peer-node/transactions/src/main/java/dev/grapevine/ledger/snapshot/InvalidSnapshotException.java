package dev.grapevine.ledger.snapshot;

import java.io.IOException;

/** A folder does not hold an undamaged snapshot; the message says what is wrong with it. */
public final class InvalidSnapshotException extends IOException {
    private static final long serialVersionUID = 1L;

    InvalidSnapshotException(String message) {
        super(message);
    }
}
