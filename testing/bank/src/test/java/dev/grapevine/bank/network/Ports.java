package dev.grapevine.bank.network;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/**
 * Ports that stay free while a killed peer or chaincode is down. They lie below the ephemeral ports and below those that other tests use. Each
 * JVM claims ranges by holding their first port, so concurrent runs never share one.
 */
final class Ports {
    private static final int FIRST = 12_000;
    private static final int END = 20_000;
    private static final int RANGE = 50;

    private static final List<ServerSocket> CLAIMS = new ArrayList<>();
    private static int next = FIRST;

    private Ports() {}

    static synchronized int next() throws IOException {
        while (next < END) {
            int port = next++;
            boolean isClaim = port % RANGE == 0;
            try {
                ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
                if (!isClaim) {
                    socket.close();
                    return port;
                }
                CLAIMS.add(socket);
            } catch (BindException taken) {
                next = isClaim ? port + RANGE : next;
            }
        }
        throw new IOException("no port from " + FIRST + " to " + END + " is free");
    }
}
