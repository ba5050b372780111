package dev.grapevine.ledger.archive;

import java.io.IOException;

/** The store has responded, but what it holds is not the ledger's archive, or not all of it. */
final class ArchiveMismatchException extends IOException {
    private static final long serialVersionUID = 1;

    ArchiveMismatchException(String message) {
        super(message);
    }
}
