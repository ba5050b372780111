package dev.grapevine.cli.chaincode;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.chaincode.install.PackageIndexes;
import dev.grapevine.cli.CommandFailure;
import dev.grapevine.cli.WrongUsage;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The index definitions that go into a package, by their paths below {@code META-INF}. */
final class IndexFiles {
    @Option(
            names = "--indexes",
            paramLabel = "META-INF",
            description =
                    "The chaincode's META-INF directory, whose CouchDB index definitions become part of the package.")
    private @Nullable Path directory;

    boolean isGiven() {
        return directory != null;
    }

    /** The given definitions, or else those of the approved package. Fabric would skip an invalid definition; it is refused here. */
    SortedMap<String, ByteString> read(Optional<ByteString> approvedPackage) {
        try {
            if (directory != null) {
                return checked(directory, below(directory));
            }
            return approvedPackage.isEmpty()
                    ? new TreeMap<>()
                    : ChaincodePackage.read(approvedPackage.get()).databaseFiles();
        } catch (IOException e) {
            throw new CommandFailure("the index definitions cannot be read", e);
        }
    }

    private static SortedMap<String, ByteString> below(Path metaInf) throws IOException {
        SortedMap<String, ByteString> files = new TreeMap<>();
        Path database = metaInf.resolve("statedb");
        try (Stream<Path> all = Files.isDirectory(database) ? Files.walk(database) : Stream.empty()) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(
                        metaInf.relativize(file).toString().replace(File.separatorChar, '/'),
                        ByteString.copyFrom(Files.readAllBytes(file)));
            }
        }
        return files;
    }

    private static SortedMap<String, ByteString> checked(Path metaInf, SortedMap<String, ByteString> files) {
        PackageIndexes indexes = PackageIndexes.of(files);
        if (!indexes.errors().isEmpty()) {
            throw new WrongUsage("invalid index definition: " + String.join("; ", indexes.errors()));
        }
        if (indexes.indexes().isEmpty()) {
            throw new WrongUsage("there is no index definition in " + metaInf
                    + "; they belong in statedb/couchdb/indexes or statedb/couchdb/collections/NAME/indexes below it");
        }
        return files;
    }
}
