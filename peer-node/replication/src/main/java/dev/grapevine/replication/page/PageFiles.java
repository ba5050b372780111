package dev.grapevine.replication.page;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Reads the status page, and the stylesheet that all of Grapevine's pages share. */
public final class PageFiles {
    private PageFiles() {}

    public static String theme() {
        return resource("theme.css");
    }

    /** The stylesheet is inserted, so a proxy in front of the operations endpoint needs no route for it. */
    static String statusPage() {
        return resource("network.html").replace("@import \"theme.css\";", theme());
    }

    private static String resource(String name) {
        try (InputStream file = Objects.requireNonNull(PageFiles.class.getResourceAsStream(name), name)) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
