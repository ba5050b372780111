package dev.grapevine.cli.console;

import dev.grapevine.base.Printable;
import java.io.IOException;
import java.nio.file.Path;

/** A command could not do what it was asked to; the message tells the user why and what would help. Exit code 1. */
public final class CommandFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public CommandFailure(String message) {
        super(Printable.lines(message));
    }

    public CommandFailure(String message, Throwable cause) {
        super(Printable.lines(message + ": " + Printable.reason(cause)), cause);
    }

    /** @param doing what could not be done to the file, such as "cannot read" */
    public CommandFailure(String doing, Path file, IOException cause) {
        super(Printable.lines(doing + " " + file + ": " + Printable.reason(cause, file)), cause);
    }
}
