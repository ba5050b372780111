package dev.grapevine.ledger.definition;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.state.Space;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.peer.lifecycle.StateMetadata;

/** Where {@code _lifecycle} keeps definitions and approvals. The name of an approval has its sequence: {@code basic#1}. */
public final class DefinitionKeys {
    /** The chaincode that keeps the definitions of all other chaincodes. */
    public static final String LIFECYCLE = "_lifecycle";

    /** {@link #LIFECYCLE} as bytes. */
    public static final ByteString NAMESPACE = ByteString.copyFromUtf8(LIFECYCLE);

    /** The chaincode that kept the definitions before release 2.0. */
    public static final ByteString LEGACY = ByteString.copyFromUtf8("lscc");

    /** What the metadata of all definitions begin with. */
    public static final String METADATA = "namespaces/metadata/";

    private static final String FIELDS = "namespaces/fields/";
    private static final String SOURCES = "chaincode-sources/";
    private static final String SEQUENCE = "Sequence";
    private static final ByteString FIELDS_START = ByteString.copyFromUtf8(FIELDS);
    private static final ByteString SEQUENCE_END = ByteString.copyFromUtf8("/" + SEQUENCE);

    /** The beginning of the name of an organisation's implicit collection. */
    public static final String IMPLICIT = "_implicit_org_";

    static final Space SPACE = Space.ofPublic(NAMESPACE);
    static final Space LEGACY_SPACE = Space.ofPublic(LEGACY);

    /** The data type in the metadata of a definition. */
    static final String DEFINITION_TYPE = "ChaincodeDefinition";

    /** Says that an approval is there, and which fields it has. */
    public static final ByteString PARAMETERS = metadata(
            "ChaincodeParameters", Stream.of(Field.values()).map(Field::text).toList());

    /** Says that a definition is there, and which fields it has. */
    public static final ByteString DEFINITION = metadata(
            DEFINITION_TYPE,
            Stream.concat(Stream.of(SEQUENCE), Stream.of(Field.values()).map(Field::text))
                    .toList());

    /** Says that an organisation has named a package for an approval. */
    public static final ByteString LOCAL_PACKAGE = metadata("ChaincodeLocalPackage", List.of("PackageID"));

    /** The fields under which a definition is stored, in the order in which Fabric names them. */
    public enum Field {
        ENDORSEMENT_INFO("EndorsementInfo"),
        VALIDATION_INFO("ValidationInfo"),
        COLLECTIONS("Collections");

        private final String text;

        Field(String text) {
            this.text = text;
        }

        /** As it stands in keys. */
        public String text() {
            return text;
        }
    }

    private DefinitionKeys() {}

    private static ByteString metadata(String type, List<String> fields) {
        return StateMetadata.newBuilder()
                .setDatatype(type)
                .addAllFields(fields)
                .build()
                .toByteString();
    }

    public static ByteString metadata(String name) {
        return metadata(ByteString.copyFromUtf8(name));
    }

    /** Validation takes names as bytes, since a transaction may use a name that is not UTF-8. */
    static ByteString metadata(ByteString name) {
        return ByteString.copyFromUtf8(METADATA).concat(name);
    }

    public static ByteString field(String name, Field field) {
        return field(ByteString.copyFromUtf8(name), field);
    }

    static ByteString field(ByteString name, Field field) {
        return FIELDS_START.concat(name).concat(ByteString.copyFromUtf8("/" + field.text()));
    }

    public static ByteString sequence(String name) {
        return sequence(ByteString.copyFromUtf8(name));
    }

    static ByteString sequence(ByteString name) {
        return FIELDS_START.concat(name).concat(SEQUENCE_END);
    }

    /** The name in a key that {@link #sequence} makes; empty for any other key. */
    public static Optional<ByteString> nameInSequence(ByteString key) {
        int end = key.size() - SEQUENCE_END.size();
        return key.startsWith(FIELDS_START) && key.endsWith(SEQUENCE_END) && end > FIELDS_START.size()
                ? Optional.of(key.substring(FIELDS_START.size(), end))
                : Optional.empty();
    }

    /** The key under which lscc keeps a chaincode's collections. */
    static ByteString legacyCollections(ByteString name) {
        return name.concat(ByteString.copyFromUtf8("~collection"));
    }

    /** The chaincode that a key of lscc belongs to. */
    static ByteString nameInLegacyKey(ByteString key) {
        int end = 0;
        while (end < key.size() && key.byteAt(end) != '~') {
            end++;
        }
        return key.substring(0, end);
    }

    public static ByteString packageMetadata(String approval) {
        return ByteString.copyFromUtf8(SOURCES + "metadata/" + approval);
    }

    public static ByteString packageId(String approval) {
        return ByteString.copyFromUtf8(SOURCES + "fields/" + approval + "/PackageID");
    }

    /** The name of what organisations have approved for a sequence. */
    public static String approval(String chaincode, long sequence) {
        return chaincode + "#" + sequence;
    }

    /** The collection in which an organisation keeps its approvals. */
    public static Space ofOrganisation(String mspId) {
        return new Space(NAMESPACE, ByteString.copyFromUtf8(IMPLICIT + mspId));
    }
}
