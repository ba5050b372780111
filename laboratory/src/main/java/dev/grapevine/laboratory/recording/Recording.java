package dev.grapevine.laboratory.recording;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.crypto.release.FabricRelease;
import dev.grapevine.ledger.index.QuerySettings;
import dev.grapevine.ledger.index.ReadCache;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.StateDatabase;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.hyperledger.fabric.protos.ledger.rwset.TxPvtReadWriteSet;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;

/** A folder with what peers have endorsed: {@code cases.zip} has a file for each release, with a line of JSON for each proposal. */
public final class Recording implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int TOTAL_QUERY_LIMIT = 2_700;

    private final Path folder;
    private final ZipFile cases;

    public Recording(Path folder) {
        this.folder = folder;
        try {
            this.cases = new ZipFile(folder.resolve("cases.zip").toFile());
        } catch (IOException e) {
            throw new CommandFailure("cannot read cases.zip in " + folder + ", which should be a recording", e);
        }
    }

    /** The release of the recorded peers. */
    static final FabricRelease RELEASE = FabricRelease.parse("3.1.5");

    /** The settings of the recorded peers that show in their answers. */
    public record Settings(StateDatabase database, int totalQueryLimit, QuerySettings queries) {}

    /** A recording without {@code settings.json} is of peers with LevelDB. */
    public Settings settings() {
        Path file = folder.resolve("settings.json");
        JsonNode json;
        try {
            json = Files.exists(file) ? JSON.readTree(file.toFile()) : JSON.createObjectNode();
        } catch (IOException e) {
            throw new CommandFailure("cannot read " + file, e);
        }
        return new Settings(
                json.path("stateDatabase").asText().equalsIgnoreCase("CouchDB")
                        ? StateDatabase.COUCHDB
                        : StateDatabase.LEVELDB,
                json.path("totalQueryLimit").asInt(TOTAL_QUERY_LIMIT),
                new QuerySettings(
                        json.path("internalQueryLimit").asInt(QuerySettings.DEFAULT_BATCH_SIZE),
                        new ReadCache(json.path("cacheSize").asInt(QuerySettings.DEFAULT_CACHE_MEGABYTES))));
    }

    /** The blocks of a channel. */
    public Path blocks(String file) {
        return folder.resolve(file);
    }

    /** Tells the lines of a file. */
    public void lines(String name, Consumer<JsonNode> each) {
        ZipEntry entry = cases.getEntry(name);
        if (entry == null) {
            throw new CommandFailure("there is no " + name + " in " + folder.resolve("cases.zip"));
        }
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(cases.getInputStream(entry), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                each.accept(parse(line));
            }
        } catch (IOException e) {
            throw new CommandFailure("cannot read " + name + " in " + folder.resolve("cases.zip"), e);
        }
    }

    private static JsonNode parse(String line) {
        try {
            return JSON.readTree(line);
        } catch (JsonProcessingException e) {
            throw new CommandFailure("a line of the recording is not JSON", e);
        }
    }

    /** What the recorded peer kept of the private data of a channel. */
    Map<Height, TxPvtReadWriteSet> privateData(String channel) {
        Map<Height, TxPvtReadWriteSet> sets = new HashMap<>();
        lines("private-data.jsonl", line -> {
            if (line.path("channel").asText().equals(channel)) {
                sets.put(
                        new Height(
                                line.path("block").asLong(),
                                line.path("transaction").asLong()),
                        parse(bytes(line.path("data")), TxPvtReadWriteSet.getDefaultInstance()));
            }
        });
        return sets;
    }

    /** The package IDs under which chaincodes registered with the peer of this release, by the labels of their packages. */
    public Map<String, String> registered(String release) {
        Map<String, String> ids = new HashMap<>();
        lines("streams.json", streams -> {
            for (JsonNode said : streams.path(release)) {
                if (said.path(0).asText().equals("chaincode")) {
                    ChaincodeMessage register = parse(bytes(said.path(2)), ChaincodeMessage.getDefaultInstance());
                    ids.put(
                            said.path(1).asText(),
                            parse(register.getPayload(), ChaincodeID.getDefaultInstance())
                                    .getName());
                }
            }
        });
        return ids;
    }

    /** The bytes in a field; none if it is missing. */
    public static ByteString bytes(JsonNode base64) {
        return ByteString.copyFrom(Base64.getDecoder().decode(base64.asText()));
    }

    /** Parses a recorded message. */
    public static <T extends Message> T parse(ByteString bytes, T kind) {
        try {
            @SuppressWarnings("unchecked") // the parser of a message makes messages of its kind
            T message = (T) kind.getParserForType().parseFrom(bytes);
            return message;
        } catch (InvalidProtocolBufferException e) {
            throw new CommandFailure(
                    "the recording has a " + kind.getDescriptorForType().getName() + " that cannot be parsed", e);
        }
    }

    @Override
    public void close() {
        try {
            cases.close();
        } catch (IOException e) {
            throw new CommandFailure("cannot close the recording", e);
        }
    }
}
