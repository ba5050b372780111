package dev.grapevine.comm.grpc.tls;

import dev.grapevine.proto.BoundedMap;
import java.util.Collections;
import java.util.Map;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the TLS implementation with which a server is dialled. The bundled BoringSSL is the faster one, but a server with a
 * {@linkplain TlsKeyKind#RARE rare key} refuses it before showing a certificate. So the choice changes after each handshake that has ended without a
 * certificate, until the server has shown a rare key. A handshake in progress changes nothing, since one process often opens several connections to a
 * server at once. Safe from any thread.
 */
final class ServerTlsChoice {
    private static final int CAPACITY = 1000;
    private static final Choice BUNDLED = new Choice(false, null);

    /** A server that has shown a rare key gets no more trials. Java's implementation takes every key, so it also sees when the key has changed. */
    private static final Choice RARE_KEY = new Choice(true, null);

    /** @param trial the engine of the oldest handshake that has not seen a certificate yet */
    private record Choice(boolean java, @Nullable SSLEngine trial) {}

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
        boolean java = known.java() != failed;
        SSLEngine engine = engines.apply(java);
        if (known.equals(BUNDLED) || failed) {
            byServer.put(name(host, port), new Choice(java, engine));
        }
        return engine;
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
