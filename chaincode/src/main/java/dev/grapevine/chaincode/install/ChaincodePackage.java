package dev.grapevine.chaincode.install;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.ledger.simulator.EndorsementException;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A chaincode package, as an administrator installs it.
 *
 * @param label chosen by the maker of the package
 * @param type of the chaincode inside, in lower case
 * @param code the file {@code code.tar.gz}
 * @param file the whole package; its hash is in the id
 */
public record ChaincodePackage(String label, String type, ByteString code, ByteString file) {
    /** The type of chaincodes that run by themselves and are called over the network. */
    public static final String SERVICE = "ccaas";

    private static final String METADATA = "metadata.json";
    private static final String CODE = "code.tar.gz";
    private static final Pattern LABEL = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.+-]*");
    private static final JsonFactory JSON = new JsonFactory();

    /**
     * Reads a package.
     *
     * @throws EndorsementException if the file is no package, with Fabric's text
     */
    public static ChaincodePackage read(ByteString file) {
        try {
            Map<String, ByteString> files = Archive.ofPackage(file, Set.of(METADATA, CODE));
            Metadata metadata = Metadata.read(part(files, METADATA));
            if (!LABEL.matcher(metadata.label()).matches()) {
                throw new IOException("invalid label '" + metadata.label()
                        + "'. Label must be non-empty, can only consist of alphanumerics, symbols from '.+-_', and can"
                        + " only begin with alphanumerics");
            }
            return new ChaincodePackage(
                    metadata.label(), metadata.type().toLowerCase(Locale.ROOT), part(files, CODE), file);
        } catch (IOException e) {
            throw new EndorsementException("could not parse as a chaincode install package: " + e.getMessage());
        }
    }

    private static ByteString part(Map<String, ByteString> files, String name) throws IOException {
        ByteString part = files.get(name);
        if (part == null) {
            throw new IOException("did not find " + name + " in the package");
        }
        return part;
    }

    public PackageId id() {
        return PackageId.of(label, file);
    }

    private record Metadata(String label, String type) {
        static Metadata read(ByteString json) throws IOException {
            String label = "";
            String type = "";
            try (JsonParser parser = JSON.createParser(json.newInput())) {
                if (parser.nextToken() != JsonToken.START_OBJECT) {
                    throw new IOException(METADATA + " holds no object");
                }
                while (parser.nextToken() == JsonToken.FIELD_NAME) {
                    // Go's JSON reader takes the names of fields in any case.
                    String name = parser.currentName().toLowerCase(Locale.ROOT);
                    parser.nextToken();
                    if (name.equals("label")) {
                        label = parser.getText();
                    } else if (name.equals("type")) {
                        type = parser.getText();
                    }
                    parser.skipChildren();
                }
            }
            return new Metadata(label, type);
        }
    }
}
