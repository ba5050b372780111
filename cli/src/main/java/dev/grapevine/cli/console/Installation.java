package dev.grapevine.cli.console;

import dev.grapevine.devnet.layout.Shell;
import java.net.URISyntaxException;
import java.nio.file.Path;

/** Finds the files that are installed beside the command's jar. */
public final class Installation {
    /** The class that starts the command in another process or class loader. */
    public static final String MAIN_CLASS = "dev.grapevine.cli.Grapevine";

    private Installation() {}

    public static Path resolve(String name) {
        return jar().resolveSibling(name);
    }

    /** Returns the word that runs this command in another terminal. The launcher names itself unless it is on the PATH. */
    public static String launcher() {
        String script = System.getProperty("grapevine.launcher");
        return script == null
                ? "grapevine"
                : Shell.POSIX.quote(Path.of(script).toAbsolutePath().normalize().toString());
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
