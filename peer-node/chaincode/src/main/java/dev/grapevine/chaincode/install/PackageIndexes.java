package dev.grapevine.chaincode.install;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.ledger.query.IndexCatalog;
import dev.grapevine.ledger.query.IndexDefinition;
import dev.grapevine.ledger.query.QueryException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The CouchDB indexes that a package defines.
 *
 * @param indexes in the order of their files' names
 * @param errors for each file that CouchDB would refuse, its path and the reason. As in Fabric, such a file is skipped
 */
public record PackageIndexes(List<IndexCatalog.Index> indexes, List<String> errors) {
    private static final Logger log = LoggerFactory.getLogger(PackageIndexes.class);
    private static final Pattern INDEX_FILE = Pattern.compile("statedb/couchdb/(?:collections/([^/]+)/)?indexes/.+");

    /** The definitions in a package's {@code META-INF}. */
    public static PackageIndexes of(ChaincodePackage source) {
        try {
            return of(source.databaseFiles());
        } catch (IOException e) {
            return new PackageIndexes(List.of(), List.of("META-INF: " + e.getMessage()));
        }
    }

    /** The definitions among files whose paths are like {@code statedb/couchdb/indexes/owner.json}. */
    public static PackageIndexes of(SortedMap<String, ByteString> files) {
        List<IndexCatalog.Index> indexes = new ArrayList<>();
        List<String> errors = new ArrayList<>();
        files.forEach((path, content) -> {
            Matcher place = INDEX_FILE.matcher(path);
            try {
                if (place.matches()) {
                    String collection = place.group(1) == null ? "" : place.group(1);
                    indexes.add(new IndexCatalog.Index(collection, IndexDefinition.parse(content)));
                }
            } catch (QueryException e) {
                errors.add("META-INF/" + path + ": " + e.reason());
            }
        });
        return new PackageIndexes(List.copyOf(indexes), List.copyOf(errors));
    }

    /** Logs the invalid definitions, and returns this. */
    public PackageIndexes logErrors(PackageId id) {
        errors.forEach(error -> log.warn("Invalid index definition is skipped: package={} file={}", id, error));
        return this;
    }
}
