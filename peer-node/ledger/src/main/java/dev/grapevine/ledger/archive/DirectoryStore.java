package dev.grapevine.ledger.archive;

import static java.nio.file.StandardOpenOption.WRITE;

import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.ledger.rocks.ChannelFolders;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/** Keeps objects as files below a directory, which the first write creates. */
public final class DirectoryStore implements ObjectStore {
    private static final String UNFINISHED = ".unfinished";
    private static final Duration ABANDONED_AFTER = Duration.ofMinutes(1);

    private final Path root;

    public DirectoryStore(Path root) {
        this.root = root.toAbsolutePath();
    }

    @Override
    public List<Listed> listing(String directory) throws IOException {
        List<Listed> objects = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(root.resolve(directory))) {
            for (Path file : files) {
                String name = String.valueOf(file.getFileName());
                if (!name.endsWith(UNFINISHED) && FileLookup.isRegularFile(file)) {
                    objects.add(new Listed(name, Files.size(file), false));
                }
            }
        } catch (NoSuchFileException e) {
            return objects;
        }
        return objects;
    }

    @Override
    public OptionalLong size(String name) throws IOException {
        try {
            return OptionalLong.of(Files.size(root.resolve(name)));
        } catch (NoSuchFileException e) {
            return OptionalLong.empty();
        }
    }

    @Override
    public void put(String name, Content content) throws IOException {
        Path file = root.resolve(name);
        Path parent = Objects.requireNonNull(file.getParent());
        PrivateFiles.createFolder(parent);
        deleteAbandoned(parent);
        Path unfinished = Files.createTempFile(parent, "", UNFINISHED, PrivateFiles.ofFile(file));
        try {
            try (FileChannel out = FileChannel.open(unfinished, WRITE);
                    InputStream in = content.open()) {
                in.transferTo(Channels.newOutputStream(out));
                out.force(true);
            }
            Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(unfinished);
        }
        for (Path directory = parent;
                directory != null && directory.startsWith(root);
                directory = directory.getParent()) {
            ChannelFolders.sync(directory);
        }
    }

    /** A killed writer leaves its file. If the writer was only slow, it fails and tries again. */
    private static void deleteAbandoned(Path directory) throws IOException {
        long before = Instant.now().minus(ABANDONED_AFTER).toEpochMilli();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*" + UNFINISHED)) {
            for (Path file : files) {
                if (file.toFile().lastModified() < before) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    @Override
    public InputStream read(String name, long offset, long length) throws IOException {
        FileChannel file = FileChannel.open(root.resolve(name));
        try {
            return Channels.newInputStream(file.position(offset));
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    @Override
    public String describe(String name) {
        return root.resolve(name).normalize().toString();
    }

    @Override
    public Optional<Path> directory() {
        return Optional.of(root);
    }
}
