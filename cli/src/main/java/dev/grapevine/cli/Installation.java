package dev.grapevine.cli;

import java.net.URISyntaxException;
import java.nio.file.Path;

/** Finds the files that are installed beside the command's jar. */
public final class Installation {
    private Installation() {}

    public static Path resolve(String name) {
        return jar().resolveSibling(name);
    }

    static Path jar() {
        try {
            return Path.of(Installation.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (URISyntaxException e) {
            throw new CommandFailure("the location of the command's jar is not a path", e);
        }
    }
}
