package dev.grapevine.fuzzing;

import com.google.protobuf.ByteString;
import dev.grapevine.base.files.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Something that reads bytes of others.
 *
 * @param seeds well-formed inputs, from which a fuzzer makes others
 * @param reader returns, whatever it is given: an exception is a finding
 */
public record Target(List<ByteString> seeds, Reader reader) {
    /** Returns a target whose reader may refuse an input, but only with an {@link IOException} that has a message. */
    public static Target refusing(List<ByteString> seeds, Reader reader) {
        return new Target(seeds, input -> {
            try {
                reader.read(input);
            } catch (IOException refused) {
                if (refused.getMessage() == null) {
                    throw refused;
                }
            }
        });
    }

    /** Returns a new directory that is deleted when the process exits. */
    public static Path directory() throws IOException {
        Path directory = Files.createTempDirectory("fuzzing");
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            try {
                PrivateFiles.deleteTree(directory);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }));
        return directory;
    }

    /** Reads one input. */
    public interface Reader {
        void read(ByteString input) throws Exception;
    }
}
