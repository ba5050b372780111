package dev.grapevine.crypto.msp;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.RecordedAnswers;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.wire.GoProtobuf;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.RecordedNetwork;
import dev.grapevine.proto.Verdict;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.GZIPInputStream;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plain and altered Idemix identities, signatures and issuer keys get the answers that Fabric's own MSP gave. */
@Tag("recorded")
@Tag("full")
class RecordedIdemixTest {
    private final Map<String, Verdict<IdemixMsp>> msps = new HashMap<>();

    @Test
    @Tag("slow")
    void everyAnswerIsThatOfTheReleaseAndEveryDifferenceIsNoticed() throws IOException {
        RecordedAnswers answers = new RecordedAnswers("idemix");
        List<String> differences = new ArrayList<>();
        List<JsonNode> cases = cases();
        for (JsonNode input : cases) {
            String name = input.get("name").asText();
            boolean stopsOlderReleases = input.get("version").asText().equals("V3_0");
            Set<String> counting = new TreeSet<>();
            Set<Boolean> noticed = new TreeSet<>();
            for (FabricRules rules : FabricRules.values()) {
                String expected = answers.of(input, stopsOlderReleases ? FabricRules.V3_1_6 : rules);
                String answer = answer(input, rules);
                if (!answer.equals(expected)
                        && !(stopsOlderReleases && answer.startsWith("valid=1") && rules != FabricRules.V3_1_6)) {
                    differences.add(name + ", " + rules + ": " + answer + " instead of " + expected);
                }
                if (msp(input, rules).isAccepted()) {
                    // An identity without a good signature counts for nothing.
                    counting.add(answer.matches(".*signatures=0*1.*") ? answer : "");
                    noticed.add(dependsOnRelease(input, msp(input, rules).value()));
                }
            }
            if (noticed.size() > 1 || (counting.size() > 1 && !noticed.contains(true))) {
                differences.add(name + " depends on the release unnoticed: " + counting);
            }
        }
        assertThat(cases).hasSizeGreaterThan(150);
        assertThat(differences).isEmpty();
    }

    @Test
    void aKeyOnAnotherCurveThanTheNamedOneIsRefusedWithThatReason() throws IOException {
        assertThat(cases())
                .filteredOn(input -> input.get("name").asText().startsWith("an issuer key: on the curve"))
                .extracting(input -> msp(input, FabricRules.NEWEST).rejection().reason())
                .containsExactly("unsupported-curve", "unsupported-curve");
    }

    private static List<JsonNode> cases() throws IOException {
        try (InputStream lines =
                new GZIPInputStream(Files.newInputStream(RecordedNetwork.path("idemix/cases.jsonl.gz")))) {
            return new ObjectMapper()
                    .readerFor(JsonNode.class)
                    .<JsonNode>readValues(lines)
                    .readAll();
        }
    }

    private static boolean dependsOnRelease(JsonNode input, IdemixMsp msp) throws InvalidProtocolBufferException {
        ByteString idBytes = GoProtobuf.parse(SerializedIdentity.getDefaultInstance(), bytes(input.get("identity")))
                .getIdBytes();
        return input.get("signatures")
                .valueStream()
                .anyMatch(signed -> msp.dependsOnRelease(idBytes, bytes(signed.get(1)), bytes(signed.get(0))));
    }

    private Verdict<IdemixMsp> msp(JsonNode input, FabricRules rules) {
        String version = input.get("version").asText();
        return msps.computeIfAbsent(
                rules.name() + version + input.get("config").asText(),
                first -> IdemixMsp.of(
                        bytes(input.get("config")),
                        MspVersion.valueOf(version),
                        SignatureProvider.bouncyCastle(),
                        rules));
    }

    private String answer(JsonNode input, FabricRules rules) throws InvalidProtocolBufferException {
        Verdict<IdemixMsp> msp = msp(input, rules);
        if (!msp.isAccepted()) {
            return "MSP refused";
        }
        SerializedIdentity outer =
                GoProtobuf.parse(SerializedIdentity.getDefaultInstance(), bytes(input.get("identity")));
        Verdict<IdemixIdentity> read = msp.value().deserialize(outer.getIdBytes());
        if (!outer.getMspid().equals(msp.value().id().name()) || !read.isAccepted()) {
            return "malformed";
        }
        IdemixIdentity identity = read.value();
        StringBuilder answer = new StringBuilder(
                "valid=" + bit(identity.validate().isEmpty()) + " identifier=" + digest(identity.identifier())
                        + " serialized=" + digest(identity.canonical()) + " signatures=");
        for (JsonNode signed : input.get("signatures")) {
            answer.append(bit(identity.verify(bytes(signed.get(1)), bytes(signed.get(0)))));
        }
        answer.append(" principals=");
        for (JsonNode principal : input.get("principals")) {
            answer.append(bit(identity.satisfies(MSPPrincipal.newBuilder()
                            .setPrincipalClassificationValue(
                                    principal.get("classification").asInt())
                            .setPrincipal(bytes(principal.get("principal")))
                            .build())
                    .isEmpty()));
        }
        return answer.toString();
    }

    private static ByteString bytes(JsonNode hex) {
        return ByteString.fromHex(hex.asText());
    }

    private static String digest(ByteString bytes) {
        return Hex.of(Sha256.of(bytes).substring(0, 4));
    }

    private static char bit(boolean value) {
        return value ? '1' : '0';
    }
}
