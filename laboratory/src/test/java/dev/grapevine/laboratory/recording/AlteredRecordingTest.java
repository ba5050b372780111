package dev.grapevine.laboratory.recording;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.google.protobuf.ByteString;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.proto.RecordedNetwork;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.QueryResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shows that the comparison can fail: it reports every line of a recording that was altered, and no other. */
@Tag("slow")
@Tag("full")
class AlteredRecordingTest {
    private static final Path ORIGINAL = RecordedNetwork.path("endorsement");
    private static final String PROPOSALS = "v3.1.5.jsonl";

    /** What is done to the messages of a proposal, and how the reported difference begins. */
    private record Alteration(Consumer<ArrayNode> ofMessages, String reported) {}

    private static final Map<Integer, Alteration> ALTERATIONS = Map.of(
            99,
                    new Alteration(
                            payload(2, value -> value.concat(ByteString.copyFromUtf8("!"))),
                            "message to prog_1 after GET_STATE:"),
            116,
                    new Alteration(
                            payload(2, AlteredRecordingTest::withoutResults),
                            "message to prog_1 after GET_STATE_BY_RANGE:"),
            147, new Alteration(messages -> messages.add(messages.get(2)), "next message of the peer: 'none' here"),
            150, new Alteration(messages -> messages.remove(4), "next message of the peer: 'RESPONSE to prog_1' here"),
            176,
                    new Alteration(
                            message(2, error -> error.setType(ChaincodeMessage.Type.RESPONSE)),
                            "message to prog_1 after GET_QUERY_RESULT, type: 'ERROR"),
            382,
                    new Alteration(
                            payload(6, value -> ByteString.copyFromUtf8("other")),
                            "message to callee_1 after GET_STATE:"),
            396,
                    new Alteration(
                            message(4, error -> error.setTxid("other")),
                            "message to prog_1 after INVOKE_CHAINCODE, transaction"));

    @Test
    void reportsExactlyTheAlteredLines(@TempDir Path altered) throws IOException {
        int proposals = write(altered);

        CommandRun run = CommandRun.of("verify", "endorsements", altered.toString(), "--release", "v3.1.5", "--json");

        List<JsonNode> results = new ObjectMapper()
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(run.out())
                .readAll();
        Map<Integer, String> differences = new TreeMap<>();
        results.stream()
                .filter(result -> !result.path("ok").asBoolean())
                .forEach(result -> differences.put(
                        result.path("n").asInt(), result.path("difference").asText()));
        assertThat(differences).containsOnlyKeys(ALTERATIONS.keySet());
        ALTERATIONS.forEach(
                (number, alteration) -> assertThat(differences.get(number)).startsWith(alteration.reported()));
        assertThat(results).hasSize(proposals);
        assertThat(run.exitCode()).isEqualTo(1);
    }

    /** Writes the installations, the altered proposals and the two proposals after each of them; returns their number. */
    private static int write(Path altered) throws IOException {
        for (String blocks : List.of("blocks.zip", "blocks-other.zip")) {
            Files.copy(ORIGINAL.resolve(blocks), altered.resolve(blocks));
        }
        StringBuilder proposals = new StringBuilder();
        try (Recording original = new Recording(ORIGINAL);
                ZipOutputStream cases = new ZipOutputStream(Files.newOutputStream(altered.resolve("cases.zip")))) {
            for (String name : List.of("streams.json", "private-data.jsonl")) {
                StringBuilder unchanged = new StringBuilder();
                original.lines(name, line -> unchanged.append(line).append('\n'));
                add(cases, name, unchanged);
            }
            original.lines(PROPOSALS, line -> {
                int number = line.path("n").asInt();
                Alteration alteration = ALTERATIONS.get(number);
                if (alteration != null) {
                    alteration.ofMessages().accept((ArrayNode) line.path("messages"));
                }
                if (number <= 12 || ALTERATIONS.keySet().stream().anyMatch(n -> number >= n && number <= n + 2)) {
                    proposals.append(line).append('\n');
                }
            });
            add(cases, PROPOSALS, proposals);
        }
        return (int) proposals.toString().lines().count();
    }

    private static void add(ZipOutputStream zip, String name, StringBuilder text) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        zip.write(text.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static Consumer<ArrayNode> payload(int index, UnaryOperator<ByteString> change) {
        return message(index, message -> message.setPayload(change.apply(message.getPayload())));
    }

    private static Consumer<ArrayNode> message(int index, UnaryOperator<ChaincodeMessage.Builder> change) {
        return messages -> {
            ArrayNode said = (ArrayNode) messages.get(index);
            ChaincodeMessage message =
                    Recording.parse(Recording.bytes(said.get(2)), ChaincodeMessage.getDefaultInstance());
            said.set(
                    2,
                    Base64.getEncoder()
                            .encodeToString(
                                    change.apply(message.toBuilder()).build().toByteArray()));
        };
    }

    private static ByteString withoutResults(ByteString response) {
        return Recording.parse(response, QueryResponse.getDefaultInstance()).toBuilder()
                .clearResults()
                .build()
                .toByteString();
    }
}
