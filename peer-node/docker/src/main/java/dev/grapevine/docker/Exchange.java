package dev.grapevine.docker;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One HTTP/1.1 request and its response, on a connection of its own. The JDK's client cannot use Unix sockets or upgraded connections. */
final class Exchange implements Closeable {
    private static final Logger log = LoggerFactory.getLogger(Exchange.class);
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] (\\d{3}).*");
    private static final int MAX_LINE = 8 << 10;
    private static final int MAX_HEADERS = 100;
    private static final int CHUNK = 32 << 10;

    /** The body of a request. A body of unknown length, given as -1, is sent in chunks. */
    record Body(String type, long length, Content content) {}

    @FunctionalInterface
    interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    private final EngineSocket socket;
    private final InputStream in;
    private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    /** Fails when the time limit is reached. */
    private final CompletableFuture<Void> limited = new CompletableFuture<>();

    private int status;

    Exchange(EngineSocket socket) {
        this.socket = socket;
        this.in = new BufferedInputStream(socket.in());
    }

    /** Closes the connection if it is still open after a while, which fails whatever waits for it. */
    void limit(Duration timeout) {
        CompletableFuture<Void> unused = limited.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(late -> {
                    close();
                    return null;
                });
    }

    void liftLimit() {
        limited.complete(null);
    }

    boolean hasTimedOut() {
        return limited.isCompletedExceptionally();
    }

    /**
     * Sends the request, and reads the head of the response.
     *
     * @param upgrade whether the response's body is to be a raw stream
     */
    void send(String method, String target, @Nullable Body body, boolean upgrade) throws IOException {
        try {
            write(method, target, body, upgrade);
        } catch (IOException unsent) {
            // An engine that refuses a request may close the connection before it has read the body.
            try {
                socket.channel().shutdownOutput();
                readHead();
            } catch (IOException noResponse) {
                unsent.addSuppressed(noResponse);
            }
            if (status < 400) {
                throw unsent;
            }
            return;
        }
        readHead();
    }

    private void readHead() throws IOException {
        Matcher first = STATUS.matcher(line());
        if (!first.matches()) {
            throw new IOException("its response is not HTTP; check vm.docker.tls.enabled");
        }
        status = Integer.parseInt(first.group(1));
        int count = 0;
        for (String line = line(); !line.isEmpty(); line = line()) {
            String[] field = line.split(":", 2);
            if (field.length < 2 || ++count > MAX_HEADERS) {
                throw new IOException("the headers of its response are malformed");
            }
            headers.put(field[0], field[1].strip());
        }
    }

    private void write(String method, String target, @Nullable Body body, boolean upgrade) throws IOException {
        OutputStream out = new BufferedOutputStream(socket.out());
        StringBuilder head = new StringBuilder(method + " " + target + " HTTP/1.1\r\nHost: " + socket.host() + "\r\n");
        head.append(upgrade ? "Connection: Upgrade\r\nUpgrade: tcp\r\n" : "Connection: close\r\n");
        if (body != null) {
            head.append("Content-Type: " + body.type() + "\r\n");
            head.append(
                    body.length() < 0 ? "Transfer-Encoding: chunked\r\n" : "Content-Length: " + body.length() + "\r\n");
        } else if (method.equals("POST")) {
            head.append("Content-Length: 0\r\n");
        }
        out.write(ascii(head + "\r\n"));
        if (body != null && body.length() < 0) {
            OutputStream chunks = new BufferedOutputStream(new Chunks(out), CHUNK);
            body.content().writeTo(chunks);
            chunks.flush();
            out.write(ascii("0\r\n\r\n"));
        } else if (body != null) {
            body.content().writeTo(out);
        }
        out.flush();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private String line() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("it has closed the connection");
            }
            if (line.size() == MAX_LINE) {
                throw new IOException("its response is not HTTP");
            }
            line.write(next);
        }
        return line.toString(StandardCharsets.ISO_8859_1).strip();
    }

    int status() {
        return status;
    }

    String header(String name) {
        return headers.getOrDefault(name, "");
    }

    /** The body of the response, to be asked for once. Reading fails if the connection ends before the body does. */
    InputStream body() throws IOException {
        if (header("Transfer-Encoding").equalsIgnoreCase("chunked")) {
            return new Delimited(0, true);
        }
        String length = header("Content-Length");
        return length.isEmpty() ? in : new Delimited(number(length, 10), false);
    }

    private static long number(String text, int radix) throws IOException {
        try {
            return Math.max(0, Long.parseUnsignedLong(text.strip(), radix));
        } catch (NumberFormatException e) {
            throw new IOException("its response has the length '" + text + "'", e);
        }
    }

    @Override
    public void close() {
        liftLimit();
        try {
            socket.close();
        } catch (IOException e) {
            log.debug("Cannot close a connection to the Docker engine: {}", e.toString());
        }
    }

    /** A body that ends after a given length, or with an empty chunk. */
    private final class Delimited extends InputStream {
        private long left;
        private boolean chunked;

        Delimited(long length, boolean chunked) {
            this.left = length;
            this.chunked = chunked;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            if (left == 0 && chunked) {
                // An empty line is the end of the previous chunk.
                String size = line();
                left = number((size.isEmpty() ? line() : size).split(";", 2)[0], 16);
                chunked = left > 0;
            }
            if (left == 0) {
                return -1;
            }
            int count = in.read(buffer, offset, (int) Math.min(length, left));
            if (count < 0) {
                throw new EOFException("it has closed the connection in the middle of a response");
            }
            left -= count;
            return count;
        }
    }

    /** Sends each write as a chunk. Closing it leaves the connection open. */
    private static final class Chunks extends OutputStream {
        private final OutputStream out;

        Chunks(OutputStream out) {
            this.out = out;
        }

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (length > 0) {
                out.write(ascii(Integer.toHexString(length) + "\r\n"));
                out.write(bytes, offset, length);
                out.write(ascii("\r\n"));
            }
        }
    }
}
