package dev.grapevine.comm.grpc.tls;

import dev.grapevine.base.BoundedMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The clients' hosts with which the next TLS handshake is for Java's implementation, because the last one has failed with the bundled BoringSSL as it does
 * with a {@linkplain TlsKeyKind#RARE rare key}. Safe from any thread.
 */
public final class JdkTlsFallback {
    private static final int CAPACITY = 1000;
    private static final ThreadLocal<String> ARRIVING = new ThreadLocal<>();

    /** How BoringSSL and Java report that a client has sent no certificate or one that may not sign, or has given up because it could send none. */
    private static final Pattern NO_CERTIFICATE = Pattern.compile(
            "PEER_DID_NOT_RETURN_A_CERTIFICATE|ALERT_HANDSHAKE_FAILURE|ALERT_INTERNAL_ERROR|KEY_USAGE_BIT_INCORRECT|Empty client certificate chain");

    private final Map<String, Boolean> sides = BoundedMap.ofLastPut(CAPACITY);

    /** Whether a server's handshake has failed as it does with a rare key. An untrusted certificate or a port scan says nothing about keys. */
    public static boolean lacksCertificate(@Nullable Throwable failure) {
        return failure != null
                && NO_CERTIFICATE.matcher(String.valueOf(failure.getMessage())).find();
    }

    /** Notes the host whose connection is set up on this thread. Netty asks for a connection's TLS without saying whose it is. */
    public static void arrive(String host) {
        ARRIVING.set(host);
    }

    static String arriving() {
        return String.valueOf(ARRIVING.get());
    }

    public synchronized boolean contains(String side) {
        return sides.containsKey(side);
    }

    public synchronized void set(String side, boolean rare) {
        if (rare) {
            sides.put(side, true);
        } else {
            sides.remove(side);
        }
    }
}
