package dev.grapevine.comm.grpc.tls;

import dev.grapevine.base.BoundedMap;
import java.util.Collections;
import java.util.Map;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the TLS implementation with which a server is dialled. The bundled BoringSSL is the faster one, but a server with a
 * {@linkplain TlsKeyKind#RARE rare key} refuses it before showing a certificate. So both are tried while handshakes end without a
 * certificate, until the server has shown a rare key. A handshake in progress changes nothing, since one process often opens several connections to a
 * server at once. Safe from any thread.
 */
final class ServerTlsChoice {
    private static final int CAPACITY = 1000;
    private static final Choice BUNDLED = new Choice(0, null);

    /** A server that has shown a rare key gets no more trials. Java's implementation takes every key, so it also sees when the key has changed. */
    private static final Choice RARE_KEY = new Choice(1, null);

    /** @param trial the engine of the oldest handshake that has not seen a certificate yet */
    private record Choice(int failures, @Nullable SSLEngine trial) {}

    private final Map<String, Choice> byServer = Collections.synchronizedMap(BoundedMap.ofLastPut(CAPACITY));

    /**
     * Returns the engine for a new connection.
     *
     * @param engines makes an engine of Java's implementation if it is given true, and of the bundled one otherwise
     */
    SSLEngine newEngine(String host, int port, Function<Boolean, SSLEngine> engines) {
        Choice known = byServer.getOrDefault(name(host, port), BUNDLED);
        SSLEngine trial = known.trial();
        // The map's lock is not held here, because an engine holds its own lock while it reports a certificate.
        boolean failed = trial != null && (trial.isInboundDone() || trial.isOutboundDone());
        int failures = known.failures() + (failed ? 1 : 0);
        SSLEngine engine = engines.apply(isJavasTurn(failures));
        if (known.equals(BUNDLED) || failed) {
            byServer.put(name(host, port), new Choice(failures, engine));
        }
        return engine;
    }

    /**
     * The turns are bundled, Java, Java, bundled, Java, bundled, and so on without a period. Strict alternation could give each of Java's turns
     * to an address of the host that closes all connections, or to a retry that is abandoned.
     */
    private static boolean isJavasTurn(int failures) {
        return Integer.bitCount(failures) % 2 == 1;
    }

    /** Notes that a server has shown its certificate to an engine. */
    void shown(SSLEngine engine, TlsKeyKind key) {
        String server = name(engine.getPeerHost(), engine.getPeerPort());
        if (key == TlsKeyKind.RARE) {
            byServer.put(server, RARE_KEY);
        } else {
            byServer.remove(server);
        }
    }

    private static String name(String host, int port) {
        return host + ":" + port;
    }
}
