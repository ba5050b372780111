package dev.grapevine.node.server;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Free ports of this machine. They lie below those that systems give to outgoing connections: else a peer that starts later would
 * find its port taken by a connection of one that started before. A process claims a range by binding its first port, without listening on it.
 * Other processes skip that range, so a port stays free until its server starts, and while that server is down.
 */
public final class Ports {
    private static final Logger log = LoggerFactory.getLogger(Ports.class);
    private static final int FIRST = 20_001;
    private static final int COUNT = 10_000;
    private static final int RANGE = 50;

    /** A process keeps only its newest claims, so that one that runs for long leaves ranges to the others. */
    private static final int MOST_CLAIMS = 20;

    /** Processes that start together have neighbouring IDs; this factor makes them begin far apart. */
    private static final int SPREAD = 77 * RANGE;

    private static final Deque<Socket> CLAIMS = new ArrayDeque<>();
    private static int next = (int) (ProcessHandle.current().pid() * SPREAD % COUNT);

    private Ports() {}

    /** Returns the first of several consecutive ports that were free a moment ago. */
    public static synchronized int freeRun(int length) throws IOException {
        if (length > RANGE - 2) {
            throw new IllegalArgumentException("a run has at most " + (RANGE - 2) + " ports, and not " + length);
        }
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
    public static synchronized int free() throws IOException {
        for (int attempt = 0; attempt < COUNT; attempt++) {
            int port = FIRST + next;
            boolean beginsRange = next % RANGE == 0;
            next = (next + (beginsRange && !claim(port) ? RANGE : 1)) % COUNT;
            if (!beginsRange && isFree(port)) {
                return port;
            }
        }
        throw new IOException("no free port from " + FIRST + " to " + (FIRST + COUNT - 1));
    }

    private static boolean claim(int port) throws IOException {
        Socket claim = new Socket(Proxy.NO_PROXY);
        try {
            claim.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        } catch (BindException e) {
            log.debug("Range of ports is claimed: {}", port, e);
            claim.close();
            return false;
        }
        CLAIMS.add(claim);
        if (CLAIMS.size() > MOST_CLAIMS) {
            CLAIMS.remove().close();
        }
        return true;
    }

    private static boolean isFree(int port) throws IOException {
        try {
            new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
            return true;
        } catch (BindException e) {
            log.debug("Port is in use: {}", port, e);
            return false;
        }
    }
}
