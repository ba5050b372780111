package dev.grapevine.laboratory.bench.availability;

import dev.grapevine.cli.console.CommandFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;

/** Answers DNS queries for the peers' names. A hosts file would put Go peers at a disadvantage, because Go caches that file. */
final class NameServer implements AutoCloseable {
    private static final int MAX_BYTES = 512;
    private static final int HEADER_BYTES = 12;
    private static final int RECORD_BYTES = 16;
    private static final short TYPE_A = 1;
    private static final short CLASS_IN = 1;
    private static final short FOUND = (short) 0x8580;
    private static final short NO_SUCH_NAME = (short) 0x8583;
    private static final short NAME_OF_QUESTION = (short) (0xC000 | HEADER_BYTES);

    private final Map<String, InetAddress> addresses = new ConcurrentHashMap<>();
    private final DatagramChannel socket;

    NameServer(InetSocketAddress address) throws IOException {
        socket = DatagramChannel.open().bind(address);
        new Thread(this::serve, "name-server").start();
    }

    void set(String name, InetAddress address) {
        addresses.put(name, address);
    }

    private void serve() {
        while (socket.isOpen()) {
            try {
                ByteBuffer query = ByteBuffer.allocate(MAX_BYTES);
                SocketAddress client = socket.receive(query);
                socket.send(response(query.flip(), addresses), client);
            } catch (IOException | BufferUnderflowException e) {
                // The socket is closed, or the query is truncated. A resolver repeats a query that gets no response.
            }
        }
    }

    /** Returns the response to a query with one question (RFC 1035). Its TTL is zero, and names match in any case (RFC 4343). */
    static ByteBuffer response(ByteBuffer query, Map<String, InetAddress> addresses) {
        query.get(new byte[HEADER_BYTES]);
        StringJoiner name = new StringJoiner(".");
        for (byte length = query.get(); length > 0; length = query.get()) {
            byte[] label = new byte[length];
            query.get(label);
            name.add(new String(label, StandardCharsets.US_ASCII));
        }
        short type = query.getShort();
        short recordClass = query.getShort();
        Optional<InetAddress> known =
                Optional.ofNullable(addresses.get(name.toString().toLowerCase(Locale.ROOT)));
        Optional<byte[]> answer = known.filter(address -> type == TYPE_A && recordClass == CLASS_IN)
                .map(InetAddress::getAddress);
        ByteBuffer response = ByteBuffer.allocate(query.position() + RECORD_BYTES)
                .putShort(query.getShort(0))
                .putShort(known.isPresent() ? FOUND : NO_SUCH_NAME)
                .putShort((short) 1)
                .putShort((short) (answer.isPresent() ? 1 : 0))
                .putInt(0)
                .put(query.flip().position(HEADER_BYTES));
        answer.ifPresent(bytes -> response.putShort(NAME_OF_QUESTION)
                .putShort(TYPE_A)
                .putShort(CLASS_IN)
                .putInt(0)
                .putShort((short) bytes.length)
                .put(bytes));
        return response.flip();
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new CommandFailure("cannot stop the name server", e);
        }
    }
}
