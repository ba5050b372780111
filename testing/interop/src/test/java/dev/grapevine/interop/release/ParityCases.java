package dev.grapevine.interop.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import dev.grapevine.proto.RecordedNetwork;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipFile;

/** Reads the inputs that Fabric's packages have judged. */
final class ParityCases {
    static final String NO_KEY = "a peer shows this only for a signed message, and the recording has no private keys";

    private ParityCases() {}

    /** @param question names the file, the line and the case */
    record Case(String question, JsonNode input) {}

    static List<Case> of(String kind) throws IOException {
        try (ZipFile zip = new ZipFile(RecordedNetwork.path("parity/cases.zip").toFile())) {
            return read(kind, zip.getInputStream(zip.getEntry(kind + ".jsonl")));
        }
    }

    static List<Case> ofIdemix() throws IOException {
        try (InputStream lines =
                new GZIPInputStream(Files.newInputStream(RecordedNetwork.path("idemix/cases.jsonl.gz")))) {
            return read("idemix", lines);
        }
    }

    private static List<Case> read(String kind, InputStream lines) throws IOException {
        List<Case> cases = new ArrayList<>();
        for (JsonNode input : new ObjectMapper()
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(lines)
                .readAll()) {
            cases.add(new Case(
                    kind + ": line " + (cases.size() + 1) + ", "
                            + input.get("name").asText(),
                    input));
        }
        return cases;
    }

    static ByteString bytes(String text) {
        return ByteString.copyFrom(text, StandardCharsets.ISO_8859_1);
    }
}
