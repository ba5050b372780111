package dev.grapevine.comm.grpc.host;

import dev.grapevine.proto.Endpoint;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;

/** Opens blocking sockets. Java's own methods try only the first address of a name, and these try each in turn. */
public final class Sockets {
    private Sockets() {}

    private interface Opening<T> {
        T open() throws IOException;
    }

    private interface Connecting<T> {
        void connect(T socket, InetSocketAddress address) throws IOException;
    }

    /** Connects to the first address that accepts. Each has the whole timeout. */
    public static SocketChannel tcp(Endpoint target, int timeoutMillis) throws IOException {
        return first(
                target,
                SocketChannel::open,
                (channel, address) -> channel.socket().connect(address, timeoutMillis));
    }

    /** Connects to the first address that has a route, which sends nothing. */
    public static DatagramSocket udp(Endpoint target) throws IOException {
        return first(target, DatagramSocket::new, DatagramSocket::connect);
    }

    private static <T extends Closeable> T first(Endpoint target, Opening<T> opening, Connecting<T> connecting)
            throws IOException {
        IOException failure = null;
        for (InetAddress address : InetAddress.getAllByName(target.host())) {
            T socket = opening.open();
            try {
                connecting.connect(socket, new InetSocketAddress(address, target.port()));
                return socket;
            } catch (IOException | UncheckedIOException | UnsupportedAddressTypeException e) {
                socket.close();
                if (failure == null) {
                    failure = e instanceof IOException checked ? checked : new IOException("no route to " + target, e);
                }
            }
        }
        throw failure == null ? new UnknownHostException(target.host()) : failure;
    }
}
