package dev.grapevine.cli.chaincode;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import dev.grapevine.node.NodeOperations;
import dev.grapevine.node.config.OperationsSettings;
import dev.grapevine.node.operations.LogSpec;
import dev.grapevine.node.operations.OperationsEndpoint;
import dev.grapevine.node.server.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Collects what the peers in this process give away: their log at its finest level, their pages and their files. */
final class Disclosures implements AutoCloseable {
    private static final Logger PROJECT = (Logger) LoggerFactory.getLogger("dev.grapevine");

    /** Log lines, pages, and whatever a test adds. */
    final Queue<String> said = new ConcurrentLinkedQueue<>();

    private final AppenderBase<ILoggingEvent> log = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            said.add(event.getFormattedMessage()
                    + (event.getThrowableProxy() == null
                            ? ""
                            : ThrowableProxyUtil.asString(event.getThrowableProxy())));
        }
    };

    Disclosures() {
        log.start();
        PROJECT.addAppender(log);
        PROJECT.setAdditive(false);
        PROJECT.setLevel(Level.TRACE);
    }

    @Override
    public void close() {
        PROJECT.detachAppender(log);
        PROJECT.setAdditive(true);
        PROJECT.setLevel(null);
    }

    /** The files below a folder that hold one of some texts. */
    static List<Path> filesWith(Path folder, String... texts) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Stream.of(texts)
                        .anyMatch(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1)::contains)) {
                    found.add(file);
                }
            }
        } catch (NoSuchFileException | UncheckedIOException e) {
            return filesWith(folder, texts);
        }
        return found;
    }

    /** Reads a page of the operations endpoint, and notes it. */
    String page(ChaincodeNetwork.Peer peer, String path) throws IOException, InterruptedException {
        String address = "127.0.0.1:" + Ports.free();
        try (OperationsEndpoint endpoint = NodeOperations.start(
                        new OperationsSettings(Optional.of(address), Optional.empty(), true),
                        peer.running,
                        "test",
                        peer.meters,
                        new UnchangedLevels())
                .orElseThrow()) {
            peer.running.addPagesTo(endpoint.pages());
            String body = HttpClient.newHttpClient()
                    .send(
                            HttpRequest.newBuilder(URI.create("http://" + address + path))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
            said.add(body);
            return body;
        }
    }

    private static final class UnchangedLevels implements LogSpec {
        @Override
        public String current() {
            return "trace";
        }

        @Override
        public void activate(String spec) {
            throw new IllegalArgumentException("the levels stay as they are");
        }
    }
}
