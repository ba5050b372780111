package dev.grapevine.gossipservice;

import java.io.IOException;
import java.nio.file.Path;

/** The files of a {@link FileLedger} can be read, but have the wrong contents. */
final class DamagedLedgerException extends IOException {
    private static final long serialVersionUID = 1;

    DamagedLedgerException(Path directory, String what) {
        super("the ledger in " + directory + " is damaged: " + what);
    }
}
