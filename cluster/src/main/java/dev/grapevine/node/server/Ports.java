package dev.grapevine.node.server;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Free ports of this machine. They lie below those that systems give to outgoing connections: else a peer that starts later would
 * find its port taken by a connection of one that started before.
 */
public final class Ports {
    private static final Logger log = LoggerFactory.getLogger(Ports.class);
    private static final int FIRST = 20_000;
    private static final int COUNT = 10_000;
    /** Processes that start together have neighbouring IDs; this factor makes them begin far apart. */
    private static final int SPREAD = 3_819;

    private static final AtomicInteger NEXT =
            new AtomicInteger((int) (ProcessHandle.current().pid() * SPREAD % COUNT));

    private Ports() {}

    /** Returns the first of several consecutive ports that were free a moment ago. */
    public static int freeRun(int length) throws IOException {
        int first = free();
        for (int offset = 1; offset < length; offset++) {
            if (free() != first + offset) {
                return freeRun(length);
            }
        }
        return first;
    }

    /**
     * A port that was free a moment ago; another one each time.
     *
     * @throws IOException if none of many is free
     */
    public static int free() throws IOException {
        for (int attempt = 0; attempt < COUNT; attempt++) {
            int port = FIRST + NEXT.getAndIncrement() % COUNT;
            try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return socket.getLocalPort();
            } catch (BindException e) {
                log.debug("Port is in use: {}", port, e);
            }
        }
        throw new IOException("no free port from " + FIRST + " to " + (FIRST + COUNT - 1));
    }
}
