package dev.grapevine.chaincode.definition;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.state.Space;
import java.util.List;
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
    private static final String IMPLICIT = "_implicit_org_";

    /** Says that an approval is there, and which fields it has. */
    public static final ByteString PARAMETERS = metadata(
            "ChaincodeParameters",
            Stream.of(ChaincodeParameters.Field.values())
                    .map(ChaincodeParameters.Field::text)
                    .toList());

    /** Says that a definition is there, and which fields it has. */
    public static final ByteString DEFINITION = metadata(
            "ChaincodeDefinition",
            Stream.concat(
                            Stream.of("Sequence"),
                            Stream.of(ChaincodeParameters.Field.values()).map(ChaincodeParameters.Field::text))
                    .toList());

    /** Says that an organisation has named a package for an approval. */
    public static final ByteString LOCAL_PACKAGE = metadata("ChaincodeLocalPackage", List.of("PackageID"));

    private DefinitionKeys() {}

    private static ByteString metadata(String type, List<String> fields) {
        return StateMetadata.newBuilder()
                .setDatatype(type)
                .addAllFields(fields)
                .build()
                .toByteString();
    }

    public static ByteString metadata(String name) {
        return ByteString.copyFromUtf8(METADATA + name);
    }

    public static ByteString field(String name, ChaincodeParameters.Field field) {
        return ByteString.copyFromUtf8(FIELDS + name + "/" + field.text());
    }

    public static ByteString sequence(String name) {
        return ByteString.copyFromUtf8(FIELDS + name + "/Sequence");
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
