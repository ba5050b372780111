package dev.grapevine.crypto.pem;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.base.files.FileLookup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A PEM file, or the PEM files of a directory. Its methods throw {@link UncheckedIOException} if one cannot be read. */
public record PemPath(Path path) {
    /** Returns the files that have PEM text; none if the path does not exist. */
    public List<Path> list() {
        try {
            List<Path> files = new ArrayList<>();
            for (Path file : FileLookup.isDirectory(path) ? FileLookup.entries(path) : List.of(path)) {
                if (!FileLookup.isBrokenLink(file)
                        && FileLookup.isRegularFile(file)
                        && Pem.first(PemText.read(file).text()).isPresent()) {
                    files.add(file);
                }
            }
            return files;
        } catch (IOException e) {
            throw new UncheckedIOException(Printable.reason(e), e);
        }
    }

    /** Returns all blocks as one text. */
    public PemText joined() {
        return new PemText(
                path.toString(),
                ByteString.copyFrom(list().stream()
                        .flatMap(file -> Pem.all(PemText.read(file).text()).stream())
                        .map(block -> Pem.encode(block.type(), block.content()))
                        .toList()));
    }
}
