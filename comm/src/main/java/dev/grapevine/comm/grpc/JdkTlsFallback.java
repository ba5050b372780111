package dev.grapevine.comm.grpc;

import dev.grapevine.proto.BoundedMap;
import java.util.Map;

/**
 * The sides with which the next TLS handshake is for Java's implementation, because the last one has failed with the bundled BoringSSL as it does
 * with a {@linkplain TlsKeyKind#RARE rare key}. Safe from any thread.
 */
final class JdkTlsFallback {
    private static final int CAPACITY = 1000;

    private final Map<String, Boolean> sides = BoundedMap.ofLastPut(CAPACITY);

    synchronized boolean contains(String side) {
        return sides.containsKey(side);
    }

    synchronized void set(String side, boolean rare) {
        if (rare) {
            sides.put(side, true);
        } else {
            sides.remove(side);
        }
    }

    /** A handshake has come to nothing: the next one is for the other implementation. */
    synchronized boolean toggle(String side) {
        boolean was = contains(side);
        set(side, !was);
        return was;
    }
}
