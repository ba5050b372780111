package dev.grapevine.docker;

import com.google.protobuf.ByteString;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Writes a tar archive for the engine. Its files belong to root and are readable for all, since chaincode runs as another user. */
final class TarFiles implements Closeable {
    private final TarArchiveOutputStream tar;

    TarFiles(OutputStream out) throws IOException {
        tar = new TarArchiveOutputStream(out);
    }

    void add(String name, ByteString content) throws IOException {
        add(name, content.size(), content::writeTo);
    }

    void add(String name, Path file) throws IOException {
        add(name, Files.size(file), out -> Files.copy(file, out));
    }

    private void add(String name, long size, Exchange.Content content) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(name, true);
        entry.setSize(size);
        entry.setModTime(0);
        tar.putArchiveEntry(entry);
        content.writeTo(tar);
        tar.closeArchiveEntry();
    }

    @Override
    public void close() throws IOException {
        tar.close();
    }
}
