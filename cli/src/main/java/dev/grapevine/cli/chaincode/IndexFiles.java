package dev.grapevine.cli.chaincode;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.deploy.PackageFile;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.chaincode.install.PackageIndexes;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.ledger.simulator.EndorsementException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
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

    /** The definitions in a package; none if it cannot be read, so that a broken package can be replaced. */
    static SortedMap<String, ByteString> in(ByteString packageFile, Consumer<String> warnings) {
        try {
            return ChaincodePackage.read(packageFile).databaseFiles();
        } catch (IOException | EndorsementException e) {
            warnings.accept("the indexes of the approved package cannot be read: " + e.getMessage());
            return new TreeMap<>();
        }
    }

    /** The given definitions, or else the approved ones. Fabric would skip an invalid definition; it is refused here. */
    SortedMap<String, ByteString> applyTo(SortedMap<String, ByteString> approved) {
        try {
            return directory == null ? approved : checked(directory, PackageFile.indexesIn(directory));
        } catch (IOException e) {
            throw new CommandFailure("the index definitions cannot be read", e);
        }
    }

    /** Returns the definitions as {@code deploy} reports their changes. */
    static Map<String, String> settings(SortedMap<String, ByteString> files) {
        Map<String, String> settings = new TreeMap<>();
        files.forEach((path, content) -> settings.put("index " + path, Change.fingerprint(content)));
        return settings;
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
