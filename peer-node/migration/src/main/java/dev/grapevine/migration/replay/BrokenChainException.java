package dev.grapevine.migration.replay;

import java.io.IOException;

/** The Go peer's chain is damaged, or is not the one that the shadow has followed. Unlike a stopped Go peer, this does not pass by itself. */
public final class BrokenChainException extends IOException {
    private static final long serialVersionUID = 1L;

    public BrokenChainException(String message) {
        super(message);
    }
}
