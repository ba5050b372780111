package dev.grapevine.crypto;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.msp.CombinedPrincipals;
import dev.grapevine.crypto.msp.Identity;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.crypto.policy.SignatureSet;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.release.FabricRules.Change;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.wire.GoProtobuf;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.RecordedNetwork;
import dev.grapevine.proto.Verdict;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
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
    private static final String DEPENDS = " (depends on the release)";
    private static final Set<String> REFUSALS = Set.of("MSP refused", "refused");

    private final Map<String, Verdict<Msp>> msps = new HashMap<>();

    private final RecordedAnswers answers = new RecordedAnswers("parity");

    RecordedParityTest() throws IOException {}

    private interface Judge {
        String answer(JsonNode input, FabricRules rules) throws IOException;
    }

    @Test
    void pemIsDecodedAsByGo() throws IOException {
        compare(
                cases("pem"),
                (input, _) -> Pem.first(bytes(input.get("text")))
                        .map(block -> "type=" + Hex.of(latin1(block.type())) + " content=" + Hex.of(block.content())
                                + " rest=" + block.rest().size())
                        .orElse("none"));
    }

    @Test
    @Tag("slow")
    void identitiesAreJudgedAsByFabric() throws IOException {
        compare(cases("identity"), (input, rules) -> identity(input, SignatureProvider.bouncyCastle(), rules));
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
                (input, rules) -> identity(input, provider, rules));
    }

    @Test
    void configurationsAndPoliciesAreJudgedAsByFabric() throws IOException {
        compare(cases("channel"), RecordedParityTest::channel);
    }

    /** Older releases stop at an ML-DSA CA, so Grapevine accepts one under all rules. They go on at a member with such a key, and refuse it. */
    @Test
    void mlDsaIsJudgedAsByFabric316() throws IOException {
        List<JsonNode> cases;
        try (InputStream lines =
                new GZIPInputStream(Files.newInputStream(RecordedNetwork.path("parity/ml-dsa.jsonl.gz")))) {
            cases = new ObjectMapper()
                    .readerFor(JsonNode.class)
                    .<JsonNode>readValues(lines)
                    .readAll();
        }
        assertThat(cases).hasSize(7);
        for (JsonNode input : cases) {
            boolean isMember = input.get("name").asText().equals("a member with an ML-DSA key");
            for (FabricRules rules : FabricRules.values()) {
                String expected = isMember && rules != FabricRules.V3_1_6
                        ? "wellFormed=1 refused"
                        : input.get("v3.1.6").asText();
                assertThat(identity(input, SignatureProvider.bouncyCastle(), rules))
                        .as("%s, %s", input.get("name"), rules)
                        .isEqualTo(expected + (isMember ? DEPENDS : ""));
            }
        }
    }

    private static List<JsonNode> cases(String kind) throws IOException {
        try (ZipFile zip = new ZipFile(RecordedNetwork.path("parity/cases.zip").toFile())) {
            return new ObjectMapper()
                    .readerFor(JsonNode.class)
                    .<JsonNode>readValues(zip.getInputStream(zip.getEntry(kind + ".jsonl")))
                    .readAll();
        }
    }

    /** Compares the answers under the rules of each release. An answer may end in a mark, and must if the releases disagree. */
    private void compare(List<JsonNode> cases, Judge judge) {
        List<String> differences = new ArrayList<>();
        for (JsonNode input : cases) {
            Set<String> all = new TreeSet<>();
            for (FabricRules rules : FabricRules.values()) {
                String ours;
                try {
                    ours = judge.answer(input, rules);
                } catch (IOException | RuntimeException | StackOverflowError e) {
                    ours = e.toString();
                }
                all.add(ours);
                Optional<String> expected = expected(input, rules);
                if (expected.isPresent() && !ours.replace(DEPENDS, "").equals(expected.get())) {
                    differences.add("\n" + input.get("name") + ": Fabric " + rules + " says " + expected.get()
                            + ", we say " + ours);
                }
            }
            if (all.size() > 1 && !all.stream().allMatch(ours -> ours.endsWith(DEPENDS) || REFUSALS.contains(ours))) {
                differences.add("\n" + input.get("name") + " depends on the release unnoticed: " + all);
            }
        }
        assertThat(cases).isNotEmpty();
        assertThat(String.join("", differences))
                .as("%d differences", differences.size())
                .isEmpty();
    }

    /** Grapevine goes on where only one line of releases refuses the configuration, and it accepts a member with an RSA key as v2.5 does. */
    private Optional<String> expected(JsonNode input, FabricRules rules) {
        boolean isLater = rules.has(Change.GO_1_27_CERTIFICATES);
        String newer = answers.of(input, isLater ? FabricRules.V3_1_6 : FabricRules.V3_1_5);
        String older = answers.of(input, isLater ? FabricRules.V2_5_17 : FabricRules.V2_5_16);
        boolean knowsVersion = !input.path("version").asText().equals("V3_0");
        if (rules.has(Change.V3_LIBRARIES)) {
            boolean onlyOlderAccepts =
                    newer.equals("MSP refused") || (older.contains("valid=1") && !newer.contains("valid=1"));
            return Optional.of(knowsVersion && onlyOlderAccepts ? older : newer);
        }
        return Optional.of(older)
                .filter(answer -> knowsVersion && (!REFUSALS.contains(answer) || answer.equals(newer)));
    }

    private String identity(JsonNode input, SignatureProvider provider, FabricRules rules)
            throws InvalidProtocolBufferException {
        MspVersion version = MspVersion.valueOf(input.get("version").asText());
        Verdict<Msp> msp = msps.computeIfAbsent(
                rules.name() + version + input.get("config").asText(),
                key -> Msp.of(
                        MSPConfig.newBuilder()
                                .setConfig(bytes(input.get("config")))
                                .build(),
                        version,
                        provider,
                        rules));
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
        String form = "wellFormed=" + bit(Identity.wellFormed(text, rules).isEmpty());
        boolean depends = msp.value().dependsOnRelease() || msp.value().dependsOnRelease(text);
        for (JsonNode principal : input.path("principals")) {
            depends |= CombinedPrincipals.dependsOnRelease(MSPPrincipal.parseFrom(bytes(principal)));
        }
        return form + (read.isAccepted() ? describe(read.value(), input) : " refused") + (depends ? DEPENDS : "");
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

    private static String channel(JsonNode input, FabricRules rules) throws InvalidProtocolBufferException {
        Verdict<ChannelConfig> config = ChannelConfig.of(
                new ChannelId("lab"),
                Config.parseFrom(bytes(input.get("config"))),
                SignatureProvider.bouncyCastle(),
                rules);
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
        boolean depends = config.value().dependsOnRelease()
                || signed.stream().anyMatch(config.value().msps()::dependOnRelease);
        return answer + (depends ? DEPENDS : "");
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
