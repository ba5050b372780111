package dev.grapevine.interop.load;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.Policies;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.common.CombinedPrincipal;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataEntry;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataWrite;

/** Random inputs of the kinds about which Fabric's releases disagree. */
final class DisputedChanges {
    /** Members of a JSON object, with one character for each byte. */
    private static final List<String> MEMBERS = List.of(
            "\"~version\":1",
            "\"a\":1",
            "\"a\":2.50",
            "\"b\":{\"c\":1,\"c\":[2]}",
            "\"half\":\"\\ud83d\"",
            "\"whole\":\"\\ud83c\\udf47\"",
            "\"bad\":\"\u00ff\"",
            "\"separator\":\"\u00e2\u0080\u00a8\"",
            "\"escaped\":\"\\u2029<&>\"",
            " \"z\" : null");

    /** The attribute for the locality, up to the tag of its value. */
    private static final String LOCALITY = "\6\3U\4\7";

    private static final int DOCUMENTS = 20;

    private final Random random;
    private int guardedKeys;

    DisputedChanges(Random random) {
        this.random = random;
    }

    ChaincodeChanges of(String chaincode) {
        ChaincodeChanges changes = ChaincodeChanges.of(chaincode);
        String document = "document" + random.nextInt(DOCUMENTS);
        switch (random.nextInt(5)) {
            case 0, 1 -> changes.write(document, json());
            // The commit hash then covers the value as the peer reads it back.
            case 2 -> changes.keys().addMetadataWrites(metadata(document, "note", ByteString.copyFromUtf8("seen")));
            case 3 -> {
                String key = "guarded" + guardedKeys++;
                changes.write(key, "first").keys().addMetadataWrites(metadata(key, "VALIDATION_PARAMETER", policy()));
            }
            default -> changes.write("guarded" + random.nextInt(guardedKeys + 1), "later");
        }
        return changes;
    }

    /** Returns a write without metadata. */
    ChaincodeChanges document(String chaincode) {
        return ChaincodeChanges.of(chaincode).write("document" + random.nextInt(DOCUMENTS), json());
    }

    private static KVMetadataWrite.Builder metadata(String key, String name, ByteString value) {
        return KVMetadataWrite.newBuilder()
                .setKey(key)
                .addEntries(KVMetadataEntry.newBuilder().setName(name).setValue(value));
    }

    private ByteString json() {
        String text = random.ints(1 + random.nextInt(3), 0, MEMBERS.size())
                .mapToObj(MEMBERS::get)
                .collect(Collectors.joining(",", "{", "}"));
        return ByteString.copyFrom(text, StandardCharsets.ISO_8859_1);
    }

    /** Returns a policy whose threshold, depth or number of parts is near a limit. */
    private ByteString policy() {
        MSPPrincipal principal = Policies.a(MSPRoleType.MEMBER, "Org1MSP");
        int needed = 1;
        switch (random.nextInt(3)) {
            case 0 -> needed = -random.nextInt(3);
            case 1 -> principal = combined(principal, 1_023 + random.nextInt(3));
            default -> {
                for (int depth = 7 + random.nextInt(4); depth > 0; depth--) {
                    principal = combined(principal, 1);
                }
            }
        }
        return Policies.outOf(needed, principal).toByteString();
    }

    private static MSPPrincipal combined(MSPPrincipal part, int times) {
        return MSPPrincipal.newBuilder()
                .setPrincipalClassification(MSPPrincipal.Classification.COMBINED)
                .setPrincipal(CombinedPrincipal.newBuilder()
                        .addAllPrincipals(Collections.nCopies(times, part))
                        .build()
                        .toByteString())
                .build();
    }

    /** Gives the subject's locality another ASN.1 type, in the signed part of a certificate. */
    ByteString withOtherAttributeType(ByteString signed) {
        byte[] changed = signed.toByteArray();
        changed[signed.toString(StandardCharsets.ISO_8859_1).lastIndexOf(LOCALITY) + LOCALITY.length()] =
                (byte) random.nextInt(0x32);
        return ByteString.copyFrom(changed);
    }
}
