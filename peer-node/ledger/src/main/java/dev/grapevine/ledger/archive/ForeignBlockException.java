package dev.grapevine.ledger.archive;

import java.io.IOException;

/** An archive has an intact block that belongs to another chain. */
public final class ForeignBlockException extends IOException {
    private static final long serialVersionUID = 1;

    public ForeignBlockException(String message) {
        super(message);
    }
}
