package dev.grapevine.chaincode.install;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.base.Printable;
import dev.grapevine.base.files.DurableDirectories;
import dev.grapevine.base.files.DurableFile;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.ledger.simulator.EndorsementException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Installed packages in a folder, under the names that Go peers give them: {@code LABEL.HASH.tar.gz}. */
public final class PackageFolder implements InstalledPackages {
    private static final Pattern NAME = Pattern.compile("(.+)\\.([0-9a-f]{64})\\.tar\\.gz");

    private final Path folder;
    private final NavigableMap<String, Path> files = new ConcurrentSkipListMap<>();
    private final Runnable whenAdded;

    /** Kept ready, since each proposal asks for them. */
    private volatile List<PackageId> ids = List.of();

    /**
     * Opens the folder, which need not be there yet.
     *
     * @param whenAdded is run after each installation
     */
    public PackageFolder(Path folder, Runnable whenAdded) throws IOException {
        this.whenAdded = whenAdded;
        this.folder = folder;
        DurableDirectories.create(folder);
        for (Path file : FileLookup.entries(folder)) {
            Matcher name = NAME.matcher(file.getFileName().toString());
            if (name.matches()) {
                files.put(name.group(1) + ":" + name.group(2), file);
            }
        }
        list();
    }

    @Override
    public List<PackageId> ids() {
        return ids;
    }

    private void list() {
        ids = files.keySet().stream().map(PackageId::new).toList();
    }

    @Override
    public Optional<ByteString> file(PackageId id) {
        Path file = files.get(id.text());
        if (file == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(UnsafeByteOperations.unsafeWrap(Files.readAllBytes(file)));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the chaincode package " + file + ": " + Printable.reason(e), e);
        }
    }

    @Override
    public Optional<Archive.Packed> archive(PackageId id) {
        Path file = files.get(id.text());
        try {
            return file == null ? Optional.empty() : Optional.of(Archive.Packed.of(file, 0, Files.size(file)));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the chaincode package " + file + ": " + Printable.reason(e), e);
        }
    }

    @Override
    public synchronized void add(ChaincodePackage installed) {
        String id = installed.id().text();
        int middle = id.lastIndexOf(':');
        Path file = folder.resolve(id.substring(0, middle) + "." + id.substring(middle + 1) + ".tar.gz");
        try (InputStream content = installed.archive().bytes().open()) {
            // Only the owner can read the file, since a package may hold the key with which the peer calls its
            // chaincode.
            new DurableFile(file).replaceWith(content);
        } catch (IOException e) {
            throw new EndorsementException(
                    "could not save the chaincode package in " + folder + ": " + Printable.reason(e));
        }
        files.put(id, file);
        list();
        whenAdded.run();
    }
}
