package dev.grapevine.chaincode.install;

import com.google.protobuf.ByteString;
import dev.grapevine.base.json.GoJson;
import dev.grapevine.base.json.JsonException;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.proto.Hex;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A chaincode package, as an administrator installs it.
 *
 * @param type of the chaincode inside, in lower case
 * @param metadata the file {@code metadata.json}
 * @param sources the file {@code code.tar.gz}, which may be too large for the heap
 * @param archive the whole package; its hash is in the id
 */
public record ChaincodePackage(
        PackageId id, String type, ByteString metadata, Archive.Packed sources, Archive.Packed archive) {
    /** The type of chaincodes that run by themselves and are called over the network. */
    public static final String SERVICE = "ccaas";

    /** The type that Fabric's manual gives to services, for use with the sample builder on the same page. */
    public static final String EXTERNAL = "external";

    public static final String METADATA = "metadata.json";

    private static final String CODE = "code.tar.gz";
    private static final String DATABASE = "statedb/";
    private static final Pattern LABEL = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.+-]*");

    public static ChaincodePackage read(ByteString file) {
        return read(Archive.Packed.of(file));
    }

    /**
     * Reads a package that is to be installed.
     *
     * @throws EndorsementException if the file is no package, with Fabric's text
     */
    public static ChaincodePackage read(Archive.Packed file) {
        try {
            Map<String, Archive.Packed> files = Archive.ofNewPackage(file, Set.of(METADATA, CODE));
            ByteString metadata = Archive.load(METADATA, part(files, METADATA));
            // Go refuses a path that is no string, although only its Docker build reads the path.
            field(metadata, "path");
            String label = field(metadata, "label");
            if (!LABEL.matcher(label).matches()) {
                throw new IOException("invalid label '" + label
                        + "'. Label must be non-empty, can only consist of alphanumerics, symbols from '.+-_', and can"
                        + " only begin with alphanumerics");
            }
            return new ChaincodePackage(
                    PackageId.ofHash(label, file.sha256()), type(metadata), metadata, part(files, CODE), file);
        } catch (IOException e) {
            throw new EndorsementException("could not parse as a chaincode install package: " + e.getMessage());
        }
    }

    /** Reads a package that this peer, an earlier release or a Go peer has installed. */
    public static ChaincodePackage installed(PackageId id, Archive.Packed file) throws IOException {
        try {
            return readInstalled(id, file);
        } catch (IOException e) {
            if (id.text().endsWith(Hex.of(file.sha256()))) {
                throw e;
            }
            throw new IOException("the file of package " + id + " is damaged: it has " + file.size()
                    + " bytes, and not the hash in its name. Replace the file in lifecycle/chaincodes by the original"
                    + " package, or by another peer's copy");
        }
    }

    private static ChaincodePackage readInstalled(PackageId id, Archive.Packed file) throws IOException {
        Map<String, Archive.Packed> files = Archive.ofPackage(file, Set.of(METADATA, CODE));
        ByteString metadata = Archive.load(METADATA, part(files, METADATA));
        String type;
        try {
            type = type(metadata);
        } catch (JsonException lax) {
            // Only earlier releases accepted JSON that Go refuses, and they installed nothing but services.
            type = SERVICE;
        }
        return new ChaincodePackage(id, type, metadata, part(files, CODE), file);
    }

    private static Archive.Packed part(Map<String, Archive.Packed> files, String name) throws IOException {
        Archive.Packed part = files.get(name);
        if (part == null) {
            throw new IOException("did not find " + name + " in the package");
        }
        return part;
    }

    private static String type(ByteString metadata) throws JsonException {
        return field(metadata, "type").toLowerCase(Locale.ROOT);
    }

    private static String field(ByteString metadata, String name) throws JsonException {
        return GoJson.parse(METADATA, metadata).field(name).string();
    }

    /** Copies {@code code.tar.gz} to the heap. A peer reads {@link #sources} instead. */
    public ByteString code() {
        return load(sources);
    }

    /** Copies the whole package to the heap. A peer reads {@link #archive} instead. */
    public ByteString file() {
        return load(archive);
    }

    private static ByteString load(Archive.Packed part) {
        try {
            return part.load();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String label() {
        return id.label();
    }

    /** The import path of a chaincode in Go. */
    public String path() throws JsonException {
        return field(metadata, "path");
    }

    /** The files below {@code META-INF/statedb}, by their paths from {@code statedb} on. */
    public SortedMap<String, ByteString> databaseFiles() throws IOException {
        SortedMap<String, ByteString> files = new TreeMap<>();
        // The sample builder for the type "external" releases the directory "metadata".
        for (String root : type.equals(EXTERNAL) ? List.of("META-INF/", "metadata/") : List.of("META-INF/")) {
            Archive.below(sources, root + DATABASE).forEach((path, content) -> files.put(DATABASE + path, content));
        }
        return files;
    }
}
