package dev.grapevine.cli.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Sha256;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.RecordedNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.GetState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ledger replay --private-data} against what a Go peer has answered its chaincodes at each height. */
@Tag("full")
class ReplayPrivateDataTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    Path folder;

    private CommandRun replay(Path privateData) {
        return CommandRun.of(
                "ledger",
                "replay",
                RecordedNetwork.path("endorsement/blocks.zip").toString(),
                "--private-data",
                privateData.toString(),
                "--json");
    }

    @Test
    void givesAtEachHeightTheValuesThatTheRecordedReadsSaw() throws IOException {
        RecordedNetwork.unpack("endorsement/cases.zip", folder);
        CommandRun run = replay(folder.resolve("private-data.jsonl"));
        assertThat(run.err()).isEmpty();
        assertThat(run.exitCode()).isZero();
        List<Map<String, JsonNode>> states = new ArrayList<>(List.of(Map.of()));
        for (String line : run.out().lines().toList()) {
            Map<String, JsonNode> state = new HashMap<>(states.get(states.size() - 1));
            JSON.readTree(line)
                    .path("private_data")
                    .forEach(change -> state.put(
                            change.path("chaincode").asText()
                                    + change.path("collection").asText()
                                    + change.path("key_hash").asText(),
                            change));
            states.add(state);
        }

        Map<String, Integer> seen = new TreeMap<>();
        for (String line : Files.readAllLines(folder.resolve("v3.1.5.jsonl"))) {
            JsonNode proposal = JSON.readTree(line);
            if (proposal.path("channel").asText().equals("lab")) {
                compareReads(proposal, states.get(proposal.at("/height/lab").asInt()), seen);
            }
        }

        assertThat(seen)
                .containsOnlyKeys("absent", "missing", "value")
                .hasEntrySatisfying("value", reads -> assertThat(reads).isGreaterThan(20));
    }

    /** Reads in a chaincode that another one has called are left out: the recording does not name that chaincode. */
    private static void compareReads(JsonNode proposal, Map<String, JsonNode> state, Map<String, Integer> seen)
            throws IOException {
        GetState read = GetState.getDefaultInstance();
        for (JsonNode entry : proposal.path("messages")) {
            ChaincodeMessage message = ChaincodeMessage.parseFrom(entry.get(2).binaryValue());
            if (message.getType() == ChaincodeMessage.Type.INVOKE_CHAINCODE) {
                return;
            }
            if (!read.getCollection().isEmpty()) {
                JsonNode known = state.getOrDefault(
                        proposal.path("chaincode").asText()
                                + read.getCollection()
                                + Hex.of(Sha256.of(read.getKeyBytes())),
                        JSON.createObjectNode());
                compare("proposal " + proposal.path("n"), message, known)
                        .ifPresent(kind -> seen.merge(kind, 1, Integer::sum));
            }
            read = message.getType() == ChaincodeMessage.Type.GET_STATE
                    ? request(message)
                    : GetState.getDefaultInstance();
        }
    }

    private static GetState request(ChaincodeMessage message) {
        try {
            return GetState.parseFrom(message.getPayload());
        } catch (InvalidProtocolBufferException e) {
            return GetState.getDefaultInstance();
        }
    }

    private static Optional<String> compare(String which, ChaincodeMessage answer, JsonNode known) {
        ByteString payload = answer.getPayload();
        if (answer.getType() == ChaincodeMessage.Type.RESPONSE) {
            assertThat(known.has("missing")).as(which).isFalse();
            assertThat(known.path(payload.isValidUtf8() ? "value" : "value_hex").asText())
                    .as(which)
                    .isEqualTo(payload.isValidUtf8() ? payload.toStringUtf8() : Hex.of(payload));
            return Optional.of(payload.isEmpty() ? "absent" : "value");
        }
        if (payload.toStringUtf8().contains("is not available")) {
            assertThat(known.has("missing")).as(which).isTrue();
            return Optional.of("missing");
        }
        return Optional.empty();
    }

    @Test
    void namesAMalformedLineWithoutQuotingIt() throws IOException {
        CommandRun run =
                replay(Files.writeString(folder.resolve("bad.jsonl"), "\n{\"block\":1,\"data\":\"secret\"}\n"));

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("line 2 of").doesNotContain("secret");
    }
}
