package dev.grapevine.base;

import java.nio.file.Files;
import java.nio.file.Path;

/** Finds the project's files from the directory of any module, however deep it lies. */
public final class Checkout {
    private Checkout() {}

    /** Resolves a path that is relative to the root of the checkout, such as {@code docs/embed/embed.md}. */
    public static Path path(String name) {
        Path start = Path.of("").toAbsolutePath();
        for (Path directory = start; directory != null; directory = directory.getParent()) {
            if (Files.exists(directory.resolve("config/bom/pom.xml"))) {
                return directory.resolve(name);
            }
        }
        throw new IllegalStateException(start + " is not inside a checkout of Grapevine");
    }
}
