package dev.grapevine.ledger.archive;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Holds the objects of an archive. A name is a relative path with slashes. Objects are never deleted, and a name is only ever written with the
 * same content, so several peers can share a store without a lock. The caller checks all that it reads. The methods are thread-safe. They block,
 * and they should end when their thread is interrupted.
 */
public interface ObjectStore extends AutoCloseable {
    /** The bytes of a new object, which can be read several times and need not fit into memory. */
    interface Content {
        long size();

        InputStream open() throws IOException;
    }

    /**
     * An object in a listing.
     *
     * @param name the last part of its name
     * @param size negative if the listing omits it
     * @param isCold whether its storage class may need a restore before a read
     */
    record Listed(String name, long size, boolean isCold) {}

    /** Returns the objects directly in a directory, in any order. A directory that does not exist is empty, but a missing store is an error. */
    List<Listed> listing(String directory) throws IOException;

    /** Returns only the names of a {@link #listing}. */
    default List<String> list(String directory) throws IOException {
        return listing(directory).stream().map(Listed::name).toList();
    }

    /** Returns the size of an object, or nothing if the store has no such object. */
    OptionalLong size(String name) throws IOException;

    /** Writes an object durably. Readers see all of it or none of it. */
    void put(String name, Content content) throws IOException;

    /**
     * Opens a range of an object. The caller reads at most that length, and the stream ends early if the object is shorter. Closing it early does not read the rest.
     *
     * @throws java.nio.file.NoSuchFileException if the store has no such object
     */
    InputStream read(String name, long offset, long length) throws IOException;

    /** Names an object or a directory for an operator, as a path or a URL without credentials. */
    String describe(String name);

    /** Returns the root if the objects are files on this machine. */
    default Optional<Path> directory() {
        return Optional.empty();
    }

    @Override
    default void close() {}
}
