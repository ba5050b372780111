package dev.grapevine.interop.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.interop.lab.Organisation;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** On the library for Node.js: {@code application.js}, which does what it reads, a line of JSON each, and answers alike. */
final class NodeApplication implements Application {
    private static final String SCRIPT = "application.js";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Process process;
    private final Writer requests;
    private final BufferedReader answers;

    NodeApplication(LabPeer peer) {
        Organisation organisation = peer.organisation();
        try (InputStream program = Objects.requireNonNull(NodeApplication.class.getResourceAsStream(SCRIPT))) {
            Path script = organisation.folder().resolve(SCRIPT);
            Files.copy(program, script, StandardCopyOption.REPLACE_EXISTING);
            ProcessBuilder builder = new ProcessBuilder(
                            "node",
                            script.toString(),
                            peer.address(),
                            organisation.tlsAuthority().toString(),
                            organisation.mspId().name(),
                            organisation.user("User1").resolve("msp").toString())
                    .redirectError(ProcessBuilder.Redirect.INHERIT);
            builder.environment().put("NODE_PATH", modules().orElseThrow().toString());
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start an application on Node.js", e);
        }
        requests = process.outputWriter();
        answers = process.inputReader();
    }

    /** Where the library is; empty if it is not given. */
    static Optional<Path> modules() {
        return Optional.ofNullable(System.getProperty("fabric.node"))
                .filter(value -> !value.isEmpty())
                .map(value -> Path.of(value).toAbsolutePath().resolve("node_modules"));
    }

    @Override
    public String evaluate(String chaincode, String... call) {
        return ask(Map.of("what", "evaluate", "chaincode", chaincode, "call", call))
                .asText();
    }

    @Override
    public String submit(String chaincode, String... call) {
        return ask(Map.of("what", "submit", "chaincode", chaincode, "call", call))
                .asText();
    }

    @Override
    public List<String> submitTwice(String chaincode, String... call) {
        return texts(ask(Map.of("what", "submitTwice", "chaincode", chaincode, "call", call)));
    }

    @Override
    public List<String> events(String chaincode, long startBlock, Path checkpoint, int count) {
        return texts(ask(Map.of(
                "what",
                "events",
                "chaincode",
                chaincode,
                "startBlock",
                startBlock,
                "checkpoint",
                checkpoint.toString(),
                "count",
                count)));
    }

    private JsonNode ask(Map<String, Object> request) {
        try {
            requests.write(JSON.writeValueAsString(request) + "\n");
            requests.flush();
            String line = answers.readLine();
            if (line == null) {
                throw new IllegalStateException("the application on Node.js has ended");
            }
            JsonNode answer = JSON.readTree(line);
            JsonNode error = answer.get("error");
            if (error != null) {
                throw new Refusal(
                        error.get("step").asText(),
                        error.get("code").asText(),
                        error.get("message").asText(),
                        texts(error.get("details")));
            }
            return answer.get("result");
        } catch (IOException e) {
            throw new UncheckedIOException("no answer from the application on Node.js", e);
        }
    }

    private static List<String> texts(JsonNode array) {
        List<String> texts = new ArrayList<>();
        array.forEach(each -> texts.add(each.asText()));
        return texts;
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
