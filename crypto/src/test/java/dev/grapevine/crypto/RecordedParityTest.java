package dev.grapevine.crypto;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.msp.Identity;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.crypto.policy.SignatureSet;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.wire.GoProtobuf;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.RecordedNetwork;
import dev.grapevine.proto.Verdict;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.hyperledger.fabric.protos.common.Config;
import org.hyperledger.fabric.protos.common.ConfigEnvelope;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.msp.MSPConfig;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Unusual inputs get the answers that Fabric's own packages gave. The README of the test data describes the form of the answers. */
@Tag("recorded")
@Tag("full")
class RecordedParityTest {
    private final Map<String, Verdict<Msp>> msps = new HashMap<>();

    private interface Judge {
        String answer(JsonNode input) throws IOException;
    }

    @Test
    void pemIsDecodedAsByGo() throws IOException {
        compare(
                cases("pem"),
                input -> Pem.first(bytes(input.get("text")))
                        .map(block -> "type=" + Hex.of(latin1(block.type())) + " content=" + Hex.of(block.content())
                                + " rest=" + block.rest().size())
                        .orElse("none"));
    }

    @Test
    @Tag("slow")
    void identitiesAreJudgedAsByFabric() throws IOException {
        compare(cases("identity"), input -> identity(input, SignatureProvider.bouncyCastle()));
    }

    static Stream<SignatureProvider> otherProviders() {
        return Stream.of(SignatureProvider.platform(), SignatureProvider.fastest());
    }

    @ParameterizedTest
    @MethodSource("otherProviders")
    void signaturesAreJudgedAsByFabricWithEveryProvider(SignatureProvider provider) throws IOException {
        compare(
                cases("identity").stream()
                        .filter(input -> input.has("signatures"))
                        .toList(),
                input -> identity(input, provider));
    }

    @Test
    void configurationsAndPoliciesAreJudgedAsByFabric() throws IOException {
        compare(cases("channel"), RecordedParityTest::channel);
    }

    private static List<JsonNode> cases(String kind) throws IOException {
        try (ZipFile zip = new ZipFile(RecordedNetwork.path("parity/cases.zip").toFile())) {
            return new ObjectMapper()
                    .readerFor(JsonNode.class)
                    .<JsonNode>readValues(zip.getInputStream(zip.getEntry(kind + ".jsonl")))
                    .readAll();
        }
    }

    private static void compare(List<JsonNode> cases, Judge judge) {
        List<String> differences = new ArrayList<>();
        for (JsonNode input : cases) {
            String ours;
            try {
                ours = judge.answer(input);
            } catch (IOException | RuntimeException | StackOverflowError e) {
                ours = e.toString();
            }
            if (!ours.equals(expected(input))) {
                differences.add("\n" + input.get("name") + ": Fabric says " + expected(input) + ", we say " + ours);
            }
        }
        assertThat(cases).isNotEmpty();
        assertThat(String.join("", differences))
                .as("%d differences", differences.size())
                .isEmpty();
    }

    /** Grapevine follows v3.1, unless only v2.5 accepts the configuration or the member. */
    private static String expected(JsonNode input) {
        String newer = input.get("v3.1.5").asText();
        String older = input.path("v2.5.16").asText(newer);
        return newer.equals("MSP refused") || older.contains("valid=1") ? older : newer;
    }

    private String identity(JsonNode input, SignatureProvider provider) throws InvalidProtocolBufferException {
        MspVersion version = MspVersion.valueOf(input.get("version").asText());
        Verdict<Msp> msp = msps.computeIfAbsent(
                version + input.get("config").asText(),
                key -> Msp.of(
                        MSPConfig.newBuilder()
                                .setConfig(bytes(input.get("config")))
                                .build(),
                        version,
                        provider));
        if (!msp.isAccepted()) {
            return "MSP refused";
        }
        // The JDK must be able to read whatever is handed to TLS.
        msp.value().tlsAuthorityPems().forEach(pem -> new PemText("a TLS CA", pem).certificates());
        ByteString serialized = bytes(input.get("identity"));
        Verdict<Identity> read = msp.value().deserialize(serialized);
        if (!read.isAccepted() && read.rejection().reason().equals("malformed-identity")) {
            return "malformed";
        }
        ByteString text = GoProtobuf.parse(SerializedIdentity.getDefaultInstance(), serialized)
                .getIdBytes();
        String form = "wellFormed=" + bit(Identity.wellFormed(text).isEmpty());
        return read.isAccepted() ? form + describe(read.value(), input) : form + " refused";
    }

    private static String describe(Identity identity, JsonNode input) throws InvalidProtocolBufferException {
        StringBuilder answer = new StringBuilder(" valid="
                + bit(identity.validate().isEmpty())
                + " id=" + start(identity.identifier())
                + " canonical=" + start(Sha256.of(identity.canonical()))
                + " notAfter=" + identity.notAfter().getEpochSecond()
                + " units="
                + identity.organizationalUnits().stream()
                        .map(unit -> Hex.of(ByteString.copyFromUtf8(unit.name())) + "/" + start(unit.certifiers()))
                        .collect(joining(",")));
        answer.append(" signatures=");
        for (JsonNode signed : input.path("signatures")) {
            answer.append(bit(identity.verify(bytes(signed.get(1)), bytes(signed.get(0)))));
        }
        answer.append(" principals=");
        for (JsonNode principal : input.path("principals")) {
            answer.append(bit(
                    identity.satisfies(MSPPrincipal.parseFrom(bytes(principal))).isEmpty()));
        }
        return answer.toString();
    }

    private static String channel(JsonNode input) throws InvalidProtocolBufferException {
        Verdict<ChannelConfig> config = ChannelConfig.of(
                new ChannelId("lab"), Config.parseFrom(bytes(input.get("config"))), SignatureProvider.bouncyCastle());
        if (!config.isAccepted()) {
            return "refused";
        }
        List<SignedData> signed = new ArrayList<>();
        for (JsonNode each : input.path("signatures")) {
            signed.add(new SignedData(bytes(each.get(2)), bytes(each.get(0)), bytes(each.get(1))));
        }
        SignatureSet signatures = config.value().signatures(signed);
        StringBuilder answer = new StringBuilder("policies=");
        for (JsonNode path : input.path("policies")) {
            answer.append(config.value()
                    .policies()
                    .find(bytes(path).toStringUtf8())
                    .map(policy -> bit(signatures.evaluate(policy).isEmpty()))
                    .orElse("-"));
        }
        if (input.has("next")) {
            ConfigEnvelope next = ConfigEnvelope.parseFrom(bytes(input.get("next")));
            answer.append(" next=").append(bit(config.value().next(next).isAccepted()));
        }
        return answer.toString();
    }

    private static String bit(boolean yes) {
        return yes ? "1" : "0";
    }

    private static String start(ByteString digest) {
        return Hex.of(digest.substring(0, 4));
    }

    private static ByteString bytes(JsonNode text) {
        return latin1(text.asText());
    }

    private static ByteString latin1(String text) {
        return ByteString.copyFrom(text, StandardCharsets.ISO_8859_1);
    }
}
