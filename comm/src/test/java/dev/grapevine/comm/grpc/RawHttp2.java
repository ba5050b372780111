package dev.grapevine.comm.grpc;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** A stranger that speaks just enough HTTP/2 to do with calls what no client of gRPC does. */
public final class RawHttp2 implements AutoCloseable {
    private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
    private static final int FRAME = 16 * 1024;
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int GOAWAY = 7;
    private static final int WINDOW_UPDATE = 8;
    private static final short HEADER_TABLE = 1;
    private static final int MAX_STREAMS = 3;
    private static final int INITIAL_WINDOW = 4;
    private static final int END_STREAM = 1;
    private static final int ACK = 1;
    private static final int END_HEADERS = 4;
    private static final int PRIORITY = 32;

    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;
    private long connectionWindow = 65_535;
    private long streamWindow = 65_535;
    private long extraWindow;
    private long maxStreams = Integer.MAX_VALUE;
    private int stream = -1;
    private int openSettings;
    private boolean ended;
    private boolean closed;
    private boolean hasHeaders;
    private int pings;
    private final ByteArrayOutputStream data = new ByteArrayOutputStream();
    private byte[] lastHeaders = {};
    private final List<Long> resets = new ArrayList<>();

    public RawHttp2(int port) throws IOException {
        this(port, 65_535);
    }

    /** @param initialWindow what it takes of an answer, in bytes */
    public RawHttp2(int port, int initialWindow) throws IOException {
        this(new Socket(InetAddress.getLoopbackAddress(), port));
        out.write(PREFACE.getBytes(StandardCharsets.US_ASCII));
        byte[] settings = new byte[6];
        settings[1] = INITIAL_WINDOW;
        write(settings, 2, initialWindow);
        frame(SETTINGS, 0, 0, settings);
        out.flush();
    }

    private RawHttp2(Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(10_000);
        in = new DataInputStream(socket.getInputStream());
        out = new DataOutputStream(socket.getOutputStream());
    }

    /** Takes the server's side of the next connection. */
    public static RawHttp2 accept(ServerSocket listening) throws IOException {
        RawHttp2 server = new RawHttp2(listening.accept());
        server.in.skipNBytes(PREFACE.length());
        return server;
    }

    /** Tells the client that no stream after the given one has been read. */
    public void goAway(int lastStream) throws IOException {
        frame(GOAWAY, 0, 0, ByteBuffer.allocate(8).putInt(lastStream).array());
        out.flush();
    }

    /** Sends a SETTINGS frame for each size, all in one write. */
    public void offerHeaderTables(int... sizes) throws IOException {
        ByteBuffer frames = ByteBuffer.allocate(15 * sizes.length);
        for (int size : sizes) {
            frames.putInt((6 << 8) | SETTINGS)
                    .put(new byte[5])
                    .putShort(HEADER_TABLE)
                    .putInt(size);
        }
        out.write(frames.array());
    }

    /** The table size that the last headers have announced, in the encoding of RFC 7541, section 6.3. */
    public long headerTable() {
        ByteBuffer block = ByteBuffer.wrap(lastHeaders);
        long size = 4096;
        for (int first = block.get(); (first & 0xe0) == 0x20; first = block.get()) {
            size = first & 31;
            boolean more = size == 31;
            for (int shift = 0; more; shift += 7) {
                byte next = block.get();
                size += (next & 127L) << shift;
                more = next < 0;
            }
        }
        return size;
    }

    /** Begins another call, to which what follows belongs, and returns its number. */
    public int open(String path) throws IOException {
        return open(path, Map.of());
    }

    /** The same with further headers. */
    public int open(String path, Map<String, String> headers) throws IOException {
        stream += 2;
        ended = closed;
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        header(block, ":method", "POST");
        header(block, ":scheme", "http");
        header(block, ":path", path);
        header(block, ":authority", "127.0.0.1");
        header(block, "content-type", "application/grpc");
        header(block, "te", "trailers");
        headers.forEach((name, value) -> header(block, name, value));
        frame(HEADERS, END_HEADERS, stream, block.toByteArray());
        out.flush();
        return stream;
    }

    /** Sends the last bytes of an earlier call. */
    public void finish(int call, byte[] bytes) throws IOException {
        frame(DATA, END_STREAM, call, bytes);
        out.flush();
    }

    /** Sends a whole message. */
    public void send(String message, boolean last) throws IOException {
        byte[] text = message.getBytes(StandardCharsets.US_ASCII);
        byte[] content = new byte[5 + text.length];
        write(content, 1, text.length);
        System.arraycopy(text, 0, content, 5, text.length);
        frame(DATA, last ? END_STREAM : 0, stream, content);
        out.flush();
    }

    /** Sends bytes as they are, in one frame. */
    public void sendRaw(byte[] bytes, boolean last) throws IOException {
        frame(DATA, last ? END_STREAM : 0, stream, bytes);
        out.flush();
    }

    public void growConnectionWindow(int bytes) throws IOException {
        frame(WINDOW_UPDATE, 0, 0, ByteBuffer.allocate(4).putInt(bytes).array());
        out.flush();
    }

    /** Lets the server send so many bytes more on the newest stream. */
    public void growStreamWindow(int bytes) throws IOException {
        frame(WINDOW_UPDATE, 0, stream, ByteBuffer.allocate(4).putInt(bytes).array());
        out.flush();
    }

    /** Returns the bytes of the responses that have been read. */
    public String responses() {
        return data.toString(StandardCharsets.ISO_8859_1);
    }

    /** Waits for so many pings of the server, and returns false if it says GOAWAY or closes the connection before. */
    public boolean awaitPings(int count) throws IOException {
        ended = false;
        while (pings < count && !ended) {
            read();
        }
        return !ended;
    }

    public void ping() throws IOException {
        frame(PING, 0, 0, new byte[8]);
        out.flush();
    }

    /** Waits until the server has read everything that was sent so far. */
    public void awaitRoundTrip() throws IOException {
        frame(SETTINGS, 0, 0, new byte[0]);
        while (openSettings > 0 && !closed) {
            read();
        }
    }

    public void reset() throws IOException {
        frame(RST_STREAM, 0, stream, new byte[4]);
        out.flush();
    }

    /** Whether the server ends the call or the connection, which is waited for. */
    public boolean awaitEnd() throws IOException {
        while (!ended) {
            try {
                read();
            } catch (SocketException cutOff) {
                ended = true;
            }
        }
        return true;
    }

    /** Waits until the server closes the connection, and returns the error codes with which it has reset streams. */
    public List<Long> resetsUntilClosed() throws IOException {
        while (!closed) {
            try {
                read();
            } catch (SocketException cutOff) {
                closed = true;
            }
        }
        return resets;
    }

    /** Waits for the headers of a response. */
    public void awaitHeaders() throws IOException {
        while (!hasHeaders && !ended) {
            read();
        }
    }

    /**
     * Begins a message and sends of it as much as the server takes, one byte less than all of it.
     *
     * @return how many bytes it took before it ended the stream
     */
    public long flood(int claimedSize) throws IOException {
        return flood(claimedSize, FRAME);
    }

    /** The same in frames of another size. */
    public long flood(int claimedSize, int frameSize) throws IOException {
        byte[] beginning = new byte[5];
        write(beginning, 1, claimedSize);
        frame(DATA, 0, stream, beginning);
        streamWindow = 65_535 + extraWindow - beginning.length;
        connectionWindow -= beginning.length;
        long sent = 0;
        while (!ended && sent + frameSize < claimedSize) {
            try {
                while (!ended && (in.available() > 0 || Math.min(connectionWindow, streamWindow) < frameSize)) {
                    read();
                }
                frame(DATA, 0, stream, new byte[frameSize]);
                out.flush();
            } catch (SocketException cutOff) {
                ended = true;
            }
            sent += frameSize;
            connectionWindow -= frameSize;
            streamWindow -= frameSize;
        }
        return sent;
    }

    /** Returns the bytes that a new call may send without hearing from the server. */
    public long credit() {
        return Math.min(connectionWindow, 65_535 + extraWindow);
    }

    /** The streams that the server allows at a time. */
    public long maxStreams() {
        return maxStreams;
    }

    /** Whether the server has ended the stream. */
    public boolean isEnded() {
        return ended;
    }

    private void read() throws IOException {
        int first = in.read();
        if (first < 0) {
            closed = true;
            ended = true;
            return;
        }
        int length = (first << 16) | in.readUnsignedShort();
        int type = in.readUnsignedByte();
        int flags = in.readUnsignedByte();
        int of = in.readInt();
        byte[] payload = in.readNBytes(length);
        if (type == HEADERS) {
            hasHeaders = true;
            lastHeaders = Arrays.copyOfRange(payload, (flags & PRIORITY) == 0 ? 0 : 5, payload.length);
        }
        if (type == DATA && of == stream) {
            data.writeBytes(payload);
        }
        switch (type) {
            case PING -> pings += (flags & ACK) == 0 ? 1 : 0;
            case SETTINGS -> settings(flags, payload);
            case WINDOW_UPDATE -> {
                if (of == 0) {
                    connectionWindow += number(payload, 0);
                } else if (of == stream) {
                    streamWindow += number(payload, 0);
                }
            }
            case GOAWAY -> ended = true;
            case RST_STREAM -> {
                resets.add(number(payload, 0));
                ended |= of == stream;
            }
            case HEADERS, DATA -> ended |= of == stream && (flags & END_STREAM) != 0;
            default -> {}
        }
    }

    private void settings(int flags, byte[] payload) throws IOException {
        if ((flags & ACK) != 0) {
            openSettings--;
            return;
        }
        for (int at = 0; at < payload.length; at += 6) {
            if (payload[at + 1] == MAX_STREAMS) {
                maxStreams = number(payload, at + 2);
            }
            if (payload[at + 1] == INITIAL_WINDOW) {
                streamWindow -= extraWindow;
                extraWindow = number(payload, at + 2) - 65_535;
                streamWindow += extraWindow;
            }
        }
        frame(SETTINGS, ACK, 0, new byte[0]);
        out.flush();
    }

    private static long number(byte[] bytes, int at) {
        return ((bytes[at] & 0xffL) << 24)
                | ((bytes[at + 1] & 0xffL) << 16)
                | ((bytes[at + 2] & 0xffL) << 8)
                | (bytes[at + 3] & 0xffL);
    }

    private static void write(byte[] target, int at, int number) {
        target[at] = (byte) (number >>> 24);
        target[at + 1] = (byte) (number >>> 16);
        target[at + 2] = (byte) (number >>> 8);
        target[at + 3] = (byte) number;
    }

    private static void header(ByteArrayOutputStream block, String name, String value) {
        block.write(0);
        for (String part : new String[] {name, value}) {
            block.write(part.length());
            block.writeBytes(part.getBytes(StandardCharsets.US_ASCII));
        }
    }

    private void frame(int type, int flags, int stream, byte[] payload) throws IOException {
        openSettings += type == SETTINGS && flags != ACK ? 1 : 0;
        out.writeByte(payload.length >>> 16);
        out.writeShort(payload.length & 0xffff);
        out.writeByte(type);
        out.writeByte(flags);
        out.writeInt(stream);
        out.write(payload);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
