package dev.grapevine.cli.ledger;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.cli.console.CommandFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.hyperledger.fabric.protos.common.Block;
import org.jspecify.annotations.Nullable;

/** The blocks in {@code 0.block}, {@code 1.block} and so on, of a directory, of a zip file, or of the one directory in a zip file that has blocks. */
public final class BlockFiles implements Iterator<Block>, AutoCloseable {
    private static final Pattern NAME = Pattern.compile("(0|[1-9]\\d{0,17})\\.block");

    private final Path source;
    private final @Nullable ZipFile zip;
    /** The directory of the blocks within the zip file, with its separator. */
    private final String prefix;

    private long next;

    /** @throws CommandFailure if there is no block, or the numbers have a gap */
    public BlockFiles(Path source) {
        this.source = source;
        try {
            this.zip = Files.isDirectory(source) ? null : new ZipFile(source.toFile());
            this.prefix = zip == null ? "" : directoryOfBlocks(zip, source);
            demandNoGap();
        } catch (IOException e) {
            throw new CommandFailure(
                    "cannot read " + source + ", which should be a directory or a zip file of blocks", e);
        }
    }

    /** Windows PowerShell separates directories with backslashes. */
    private static String directoryOfBlocks(ZipFile zip, Path source) {
        SortedSet<String> directories = new TreeSet<>();
        zip.stream().map(ZipEntry::getName).forEach(path -> {
            int start = Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1;
            if (NAME.matcher(path.substring(start)).matches()) {
                directories.add(path.substring(0, start));
            }
        });
        if (directories.size() > 1 && !directories.contains("")) {
            throw new CommandFailure(source + " has blocks in several directories: " + String.join(", ", directories)
                    + "; unpack it and name one of them");
        }
        return directories.isEmpty() ? "" : directories.first();
    }

    private void demandNoGap() throws IOException {
        try (Stream<String> names = names()) {
            Set<Long> numbers = names.map(NAME::matcher)
                    .filter(Matcher::matches)
                    .map(name -> Long.parseLong(name.group(1)))
                    .collect(Collectors.toSet());
            long missing = 0;
            while (numbers.remove(missing)) {
                missing++;
            }
            if (missing == 0 || !numbers.isEmpty()) {
                throw new CommandFailure("there is no " + missing + ".block in " + source
                        + "; validation needs all blocks from the genesis block on");
            }
        }
    }

    @SuppressWarnings("StreamResourceLeak") // the caller closes the stream
    private Stream<String> names() throws IOException {
        return zip == null
                ? Files.list(source).map(file -> String.valueOf(file.getFileName()))
                : zip.stream()
                        .map(ZipEntry::getName)
                        .filter(path -> path.startsWith(prefix))
                        .map(path -> path.substring(prefix.length()));
    }

    private String name() {
        return prefix + Long.toUnsignedString(next) + ".block";
    }

    @Override
    public boolean hasNext() {
        return zip == null ? Files.isRegularFile(source.resolve(name())) : zip.getEntry(name()) != null;
    }

    @Override
    public Block next() {
        if (!hasNext()) {
            throw new NoSuchElementException(name());
        }
        try (InputStream file = open()) {
            Block block = Block.parseFrom(file);
            next++;
            return block;
        } catch (InvalidProtocolBufferException e) {
            throw new CommandFailure(name() + " in " + source + " is not a serialised common.Block", e);
        } catch (IOException e) {
            throw new CommandFailure("cannot read " + name() + " in " + source, e);
        }
    }

    private InputStream open() throws IOException {
        return zip == null ? Files.newInputStream(source.resolve(name())) : zip.getInputStream(zip.getEntry(name()));
    }

    @Override
    public void close() {
        try {
            if (zip != null) {
                zip.close();
            }
        } catch (IOException e) {
            throw new CommandFailure("cannot close " + source, e);
        }
    }
}
