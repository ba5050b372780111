package dev.grapevine.docker;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.base.json.GoJson;
import dev.grapevine.base.json.JsonException;
import dev.grapevine.chaincode.install.Archive;
import dev.grapevine.chaincode.launch.JsonText;
import dev.grapevine.chaincode.launch.ProgramOutput;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The calls of Docker's Engine API that a peer needs. Each waits for its response, and an interrupt aborts it. Safe from any thread. */
final class Engine {
    private static final Logger log = LoggerFactory.getLogger(Engine.class);

    /** An older engine is spoken to in its own version. */
    private static final int NEWEST_MINOR_VERSION = 52;

    /** For all calls except those that wait for a container, pull, build, or transfer more than {@link #BRIEF_BYTES}. */
    private static final Optional<Duration> BRIEF = Optional.of(Duration.ofMinutes(1));

    private static final Optional<Duration> UNLIMITED = Optional.empty();
    private static final int BRIEF_BYTES = 64 << 10;
    private static final int MAX_JSON_BYTES = 1 << 20;
    private static final int FRAME_HEADER = 8;
    private static final String TAR = "application/x-tar";

    /** The engine has responded with an error. */
    static final class RefusedException extends IOException {
        private static final long serialVersionUID = 1;

        private final int status;

        RefusedException(int status, String message) {
            super(message);
            this.status = status;
        }

        /** Whether the container or image does not exist, or is not running. */
        boolean isAbsent() {
            return status == 404 || status == 409;
        }
    }

    private final String endpoint;
    private final Optional<DockerSettings.Tls> tls;

    /** The version in front of every path. It is asked for again after a failure, since the engine may have been replaced. */
    private volatile @Nullable String prefix;

    Engine(String endpoint, Optional<DockerSettings.Tls> tls) {
        this.endpoint = endpoint;
        this.tls = tls;
    }

    boolean hasImage(String image) throws IOException {
        try {
            call("GET", "/images/" + encode(image).replace("%2F", "/").replace("%3A", ":") + "/json", null, BRIEF)
                    .close();
            return true;
        } catch (RefusedException e) {
            if (e.isAbsent()) {
                return false;
            }
            throw e;
        }
    }

    void pull(String image) throws IOException {
        int colon = image.lastIndexOf(':');
        int end = image.contains("@") ? image.indexOf('@') : colon > image.lastIndexOf('/') ? colon : image.length();
        // Without a tag the engine would pull all tags.
        String tag = end == image.length() ? "latest" : image.substring(end + 1);
        follow(call(
                "POST",
                "/images/create?fromImage=" + encode(image.substring(0, end)) + "&tag=" + encode(tag),
                null,
                UNLIMITED));
    }

    /** @param context writes a gzipped tar archive with the Dockerfile */
    void buildImage(String image, String networkMode, boolean pull, Exchange.Content context) throws IOException {
        follow(call(
                "POST",
                "/build?t=" + encode(image) + "&networkmode=" + encode(networkMode) + "&rm=1&forcerm=1"
                        + (pull ? "&pull=1" : ""),
                new Exchange.Body(TAR, -1, context),
                UNLIMITED));
    }

    /** Reads a progress report to its end. It has one JSON object in each line, and reports a failure although its status is 200. */
    private static void follow(Exchange progress) throws IOException {
        List<String> errors = new ArrayList<>();
        try (progress;
                ProgramOutput lines = new ProgramOutput(line -> {
                    if (errors.isEmpty() && line.contains("\"error")) {
                        error(line).ifPresent(errors::add);
                    }
                })) {
            progress.body().transferTo(lines);
        }
        if (!errors.isEmpty()) {
            throw new IOException(errors.get(0));
        }
    }

    private static Optional<String> error(String line) {
        try {
            GoJson report = GoJson.parse("the engine's report", ByteString.copyFromUtf8(line));
            String detail = report.field("errorDetail").field("message").string();
            return Optional.of(detail.isEmpty() ? report.field("error").string() : detail)
                    .filter(message -> !message.isEmpty());
        } catch (JsonException tooLong) {
            return Optional.of(line);
        }
    }

    /**
     * Creates a container, and returns its id.
     *
     * @param name empty to leave the choice to the engine
     */
    String create(String name, Map<String, ?> configuration) throws IOException {
        byte[] json = JsonText.of(configuration);
        return read(call(
                        "POST",
                        "/containers/create" + (name.isEmpty() ? "" : "?name=" + encode(name)),
                        new Exchange.Body("application/json", json.length, out -> out.write(json)),
                        BRIEF))
                .field("Id")
                .string();
    }

    void upload(String container, String directory, Archive.Packed archive) throws IOException {
        call(
                        "PUT",
                        of(container, "/archive?path=" + encode(directory)),
                        new Exchange.Body(TAR, archive.size(), out -> {
                            try (InputStream content = archive.bytes().open()) {
                                content.transferTo(out);
                            }
                        }),
                        archive.size() < BRIEF_BYTES ? BRIEF : UNLIMITED)
                .close();
    }

    /** Stores a tar archive of a container's directory in a new file. */
    void download(String container, String directory, Path file) throws IOException {
        try (Exchange archive = call("GET", of(container, "/archive?path=" + encode(directory)), null, UNLIMITED)) {
            Files.copy(archive.body(), file);
        }
    }

    /** Asks for the output of a container, which {@link #copyOutput} then reads. */
    Exchange attach(String container) throws IOException {
        Exchange output = exchange(
                "POST", prefix() + of(container, "/attach?logs=1&stderr=1&stdout=1&stream=1"), null, true, BRIEF);
        output.liftLimit();
        return output;
    }

    /** Copies stdout and stderr without their frames, until the container has exited. */
    static void copyOutput(Exchange attached, OutputStream output) throws IOException {
        InputStream frames = attached.body();
        byte[] buffer = new byte[8 << 10];
        while (frames.readNBytes(buffer, 0, FRAME_HEADER) == FRAME_HEADER) {
            long left = Integer.toUnsignedLong(ByteBuffer.wrap(buffer).getInt(FRAME_HEADER - Integer.BYTES));
            for (int count = 0; left > 0 && count >= 0; left -= count) {
                count = frames.read(buffer, 0, (int) Math.min(left, buffer.length));
                output.write(buffer, 0, Math.max(0, count));
            }
        }
    }

    void start(String container) throws IOException {
        call("POST", of(container, "/start"), null, BRIEF).close();
    }

    /** Waits until a container has exited, and returns its exit status. */
    int awaitExit(String container) throws IOException {
        GoJson result = read(call("POST", of(container, "/wait"), null, UNLIMITED));
        String error = result.field("Error").field("Message").string();
        if (!error.isEmpty()) {
            throw new IOException(error);
        }
        return result.field("StatusCode").int32(-1);
    }

    record State(boolean running, int exitCode, boolean oomKilled) {}

    State state(String container) throws IOException {
        GoJson state = read(call("GET", of(container, "/json"), null, BRIEF)).field("State");
        return new State(
                state.field("Running").bool(),
                state.field("ExitCode").int32(-1),
                state.field("OOMKilled").bool());
    }

    /** Stops and removes a container if it exists, with the three calls of a Go peer. */
    void stopAndRemove(String container) throws IOException {
        stop(container);
        remove(container);
    }

    void stop(String container) throws IOException {
        for (String step : List.of("/stop?t=0", "/kill")) {
            try {
                call("POST", of(container, step), null, BRIEF).close();
            } catch (RefusedException e) {
                // The engine refuses to stop a container that is absent or has exited.
                log.debug("Docker call failed: step={} container={} reason={}", step, container, e.getMessage());
            }
        }
    }

    void remove(String container) throws IOException {
        try {
            call("DELETE", of(container, "?force=1"), null, BRIEF).close();
        } catch (RefusedException e) {
            if (!e.isAbsent()) {
                throw e;
            }
        }
    }

    private static String of(String container, String rest) {
        return "/containers/" + encode(container) + rest;
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static GoJson read(Exchange response) throws IOException {
        try (response) {
            return GoJson.parse(
                    "the engine's response", ByteString.copyFrom(response.body().readNBytes(MAX_JSON_BYTES)));
        }
    }

    private Exchange call(String method, String path, Exchange.@Nullable Body body, Optional<Duration> timeout)
            throws IOException {
        return exchange(method, prefix() + path, body, false, timeout);
    }

    /** Asks the engine for its API version, unless that is known. */
    String prefix() throws IOException {
        String known = prefix;
        if (known == null) {
            try (Exchange ping = ping()) {
                String version = ping.header("Api-Version");
                known = version.matches("1\\.\\d{1,3}")
                        ? "/v1." + Math.min(NEWEST_MINOR_VERSION, Integer.parseInt(version.substring(2)))
                        : "";
            }
            prefix = known;
        }
        return known;
    }

    /** Old engines and some socket proxies refuse HEAD. */
    private Exchange ping() throws IOException {
        try {
            return exchange("HEAD", "/_ping", null, false, BRIEF);
        } catch (RefusedException e) {
            return exchange("GET", "/_ping", null, false, BRIEF);
        }
    }

    /** Returns an exchange whose response is no error. */
    private Exchange exchange(
            String method, String target, Exchange.@Nullable Body body, boolean upgrade, Optional<Duration> timeout)
            throws IOException {
        Exchange exchange = null;
        try {
            exchange = new Exchange(EngineSocket.open(endpoint, tls));
            timeout.ifPresent(exchange::limit);
            exchange.send(method, target, body, upgrade);
        } catch (IOException e) {
            prefix = null;
            String cause = exchange != null && exchange.hasTimedOut() ? "it does not respond" : Printable.reason(e);
            if (exchange != null) {
                exchange.close();
            }
            throw new IOException("cannot reach the Docker engine at " + endpoint + " (vm.endpoint): " + cause, e);
        }
        if (exchange.status() >= 400) {
            throw refusal(exchange);
        }
        return exchange;
    }

    private RefusedException refusal(Exchange response) {
        if (response.status() == 400) {
            prefix = null;
        }
        String message;
        try {
            message = read(response).field("message").string();
        } catch (IOException notJson) {
            message = "";
        }
        return new RefusedException(
                response.status(),
                "Error response from daemon: " + (message.isEmpty() ? "HTTP status " + response.status() : message));
    }
}
