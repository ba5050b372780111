package dev.grapevine.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.grapevine.node.Await;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Chromium without a window, with one page open, driven by the DevTools protocol. */
public final class Browser implements AutoCloseable {
    private static final String LISTENING = "DevTools listening on ws://";
    private static final int PATIENCE_SECONDS = 60;
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The keys that a test can press. */
    public enum Key {
        TAB("Tab", 9),
        ENTER("Enter", 13),
        ESCAPE("Escape", 27),
        RIGHT("ArrowRight", 39);

        private final String label;
        private final int code;

        Key(String label, int code) {
            this.label = label;
            this.code = code;
        }
    }

    private final Process process;
    private final WebSocket page;
    private final Answers answers = new Answers();

    private Browser(Process process, String url) throws IOException {
        this.process = process;
        this.page = HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .buildAsync(URI.create(debugger(process, url)), answers)
                .orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    /** Where Chromium is, if it is on the path. */
    public static Optional<Path> installed() {
        return Pattern.compile(Pattern.quote(File.pathSeparator))
                .splitAsStream(System.getenv().getOrDefault("PATH", ""))
                .flatMap(folder -> Stream.of("google-chrome", "chromium", "chromium-browser")
                        .map(name -> Path.of(folder, name)))
                .filter(Files::isExecutable)
                .findFirst();
    }

    public static Browser open(Path chromium, Path profile, String url) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                chromium.toString(),
                "--headless",
                "--disable-gpu",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--no-first-run",
                // The sandbox works neither for root nor without user namespaces, and the tests open only their own
                // pages.
                "--no-sandbox",
                "--remote-debugging-port=0",
                "--user-data-dir=" + profile));
        command.add(url);
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            return new Browser(process, url);
        } catch (IOException | RuntimeException | AssertionError e) {
            process.destroyForcibly();
            throw e;
        }
    }

    private static String debugger(Process process, String url) throws IOException {
        BufferedReader output = process.inputReader();
        StringBuilder said = new StringBuilder();
        String line = output.readLine();
        while (line != null && !line.startsWith(LISTENING)) {
            said.append('\n').append(line);
            line = output.readLine();
        }
        if (line == null) {
            throw new IOException("the browser has ended:" + said);
        }
        new Thread(() -> discard(output), "browser-output").start();
        String address = line.substring(LISTENING.length(), line.indexOf('/', LISTENING.length()));
        HttpRequest pages = HttpRequest.newBuilder(URI.create("http://" + address + "/json"))
                .build();
        HttpClient client = HttpClient.newHttpClient();
        // Chromium listens before it has opened its first page.
        return Await.result(
                "finding the page",
                () -> debuggerOf(
                        url,
                        client.send(pages, HttpResponse.BodyHandlers.ofString()).body()));
    }

    /** Chromium would block once its log had filled the pipe. */
    private static void discard(BufferedReader output) {
        try (output) {
            output.transferTo(Writer.nullWriter());
        } catch (IOException ended) {
            // The browser has been closed.
        }
    }

    private static String debuggerOf(String url, String pages) throws IOException {
        JsonNode open = JSON.readTree(pages);
        for (JsonNode target : open) {
            if (target.get("url").asText().equals(url)) {
                return target.get("webSocketDebuggerUrl").asText();
            }
        }
        throw new IOException("the browser has not opened " + url + " but " + open);
    }

    /** The text that a user reads in the first element that a selector of CSS finds; empty if there is none. */
    public String text(String selector) throws IOException {
        return evaluate("document.querySelector('" + selector + "')?.innerText ?? ''");
    }

    /** Chooses an option of a list. */
    public void select(String selector, String value) throws IOException {
        evaluate(
                "{ const field = document.querySelector('%s'); field.value = %s; field.dispatchEvent(new Event('change')); }"
                        .formatted(selector, JSON.writeValueAsString(value)));
    }

    /** Inserts text at the focus, as a paste does. */
    public void type(String text) throws IOException {
        send("Input.insertText", Map.of("text", text));
    }

    public void press(Key key) throws IOException {
        for (String type : List.of("keyDown", "keyUp")) {
            send(
                    "Input.dispatchKeyEvent",
                    Map.of(
                            "type",
                            type,
                            "key",
                            key.label,
                            "windowsVirtualKeyCode",
                            key.code,
                            "text",
                            key == Key.ENTER ? "\r" : ""));
        }
    }

    /** Clicks the mouse at a point of the window. The second click of a double click has the count 2. */
    public void click(double x, double y, int count) throws IOException {
        for (String type : List.of("mousePressed", "mouseReleased")) {
            send(
                    "Input.dispatchMouseEvent",
                    Map.of("type", type, "x", x, "y", y, "button", "left", "clickCount", count));
        }
    }

    public void resize(int width, int height) throws IOException {
        send(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    /** Runs JavaScript in the page, and returns its value as text. */
    public String evaluate(String expression) throws IOException {
        return send("Runtime.evaluate", Map.of("expression", expression))
                .at("/result/result/value")
                .asText();
    }

    private JsonNode send(String method, Map<String, Object> parameters) throws IOException {
        CompletableFuture<String> answer = answers.next();
        page.sendText(JSON.writeValueAsString(Map.of("id", 1, "method", method, "params", parameters)), true)
                .join();
        return JSON.readTree(
                answer.orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join());
    }

    @Override
    public void close() {
        page.abort();
        // Its helper processes would go on writing to the profile while the test deletes it.
        List<ProcessHandle> helpers = process.descendants().toList();
        process.destroyForcibly();
        helpers.forEach(ProcessHandle::destroyForcibly);
        process.onExit().join();
    }

    /** Gathers the pieces of an answer. */
    private static final class Answers implements WebSocket.Listener {
        private final StringBuilder text = new StringBuilder();
        private CompletableFuture<String> next = new CompletableFuture<>();

        synchronized CompletableFuture<String> next() {
            next = new CompletableFuture<>();
            return next;
        }

        @Override
        public synchronized CompletionStage<?> onText(WebSocket socket, CharSequence piece, boolean last) {
            text.append(piece);
            if (last) {
                next.complete(text.toString());
                text.setLength(0);
            }
            return WebSocket.Listener.super.onText(socket, piece, last);
        }
    }
}
