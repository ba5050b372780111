package dev.grapevine.proto;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import dev.grapevine.base.Checkout;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * The recorded data of a real Fabric network, for the tests of all modules: the folder {@code testing/test-data}, whose README
 * tells what is in it. Tests run in the folder of their module.
 */
public final class RecordedNetwork {
    /** Numbers of the channel's configuration blocks. */
    public static final List<Integer> CONFIGURATIONS = List.of(0, 1, 7, 8, 10, 31);

    private static final Path ROOT = root();

    private RecordedNetwork() {}

    /** A process that runs outside the checkout is given the directory as a property. */
    private static Path root() {
        String given = System.getProperty("grapevine.testData");
        return given != null ? Path.of(given) : Checkout.path("testing/test-data");
    }

    /** A file or folder, by its path below {@code test-data}. */
    public static Path path(String name) {
        return ROOT.resolve(name);
    }

    public static ByteString bytes(Path file) {
        try {
            return ByteString.copyFrom(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static JsonNode json(Path file) {
        try {
            return new ObjectMapper().readTree(file.toFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A block of the channel as the ordering service delivered it. */
    public static ByteString block(long number) {
        return bytes(path("channel/blocks/" + number + ".block"));
    }

    /** Unpacks the certificates and keys of all nodes below {@code target}; returns their folder. */
    public static Path material(Path target) {
        unpack("crypto.zip", target);
        return target.resolve("crypto");
    }

    /** Unpacks a zip file, named by its path below {@code test-data}. */
    public static void unpack(String name, Path target) {
        try (InputStream file = Files.newInputStream(path(name));
                ZipInputStream zip = new ZipInputStream(file)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path unpacked = target.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(unpacked);
                } else {
                    Files.createDirectories(unpacked.resolveSibling("."));
                    Files.write(unpacked, zip.readAllBytes());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
