package dev.grapevine.chaincode;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.install.ChaincodePackage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/** Writes gzipped tar archives and chaincode packages, including ones that a peer must refuse. */
public final class TestArchive {
    private final List<Map.Entry<TarArchiveEntry, ByteString>> entries = new ArrayList<>();

    public TestArchive file(String name, String content) {
        return file(name, ByteString.copyFromUtf8(content), 0644);
    }

    public TestArchive file(String name, ByteString content, int mode) {
        TarArchiveEntry entry = new TarArchiveEntry(name, true);
        entry.setSize(content.size());
        entry.setMode(mode);
        return add(entry, content);
    }

    public TestArchive link(String name, String target) {
        TarArchiveEntry entry = new TarArchiveEntry(name, TarConstants.LF_SYMLINK);
        entry.setLinkName(target);
        return add(entry, ByteString.EMPTY);
    }

    /** Adds an empty file with a comment in its extended header. */
    public TestArchive comment(String text) {
        TarArchiveEntry entry = new TarArchiveEntry("commented");
        entry.addPaxHeader("comment", text);
        return add(entry, ByteString.EMPTY);
    }

    private TestArchive add(TarArchiveEntry entry, ByteString content) {
        entry.setModTime(0);
        entries.add(Map.entry(entry, content));
        return this;
    }

    public ByteString packed() {
        ByteString.Output packed = ByteString.newOutput();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(new GZIPOutputStream(packed), "UTF-8")) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            for (Map.Entry<TarArchiveEntry, ByteString> entry : entries) {
                tar.putArchiveEntry(entry.getKey());
                entry.getValue().writeTo(tar);
                tar.closeArchiveEntry();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return packed.toByteString();
    }

    /** A package that has this archive as its {@code code.tar.gz}. */
    public ChaincodePackage asPackage(String type, String label) {
        return asPackage("{\"type\": \"" + type + "\", \"label\": \"" + label + "\"}");
    }

    public ChaincodePackage asPackage(String metadata) {
        return ChaincodePackage.read(new TestArchive()
                .file("metadata.json", metadata)
                .file("code.tar.gz", packed(), 0644)
                .packed());
    }
}
