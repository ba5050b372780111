package dev.grapevine.comm.grpc.host;

import com.google.common.base.Throwables;
import com.google.common.net.InetAddresses;
import dev.grapevine.base.BoundedMap;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.grpc.netty.shaded.io.netty.internal.tcnative.SSL;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.StandardConstants;

/**
 * Sends the TLS server name (SNI) as Go does. Java and Netty send none for a host without a dot, with an underscore or with a final dot.
 * A server with the JDK's TLS refuses a name with an underscore, so it is dialled again without one. Safe from any thread.
 */
public final class ServerNames {
    private static final int CAPACITY = 1000;
    private static final Pattern NAME = Pattern.compile("[\\w.-]{1,253}");
    private static final Pattern REFUSAL = Pattern.compile("illegal_parameter", Pattern.CASE_INSENSITIVE);
    private static final Map<String, Boolean> REFUSING = Collections.synchronizedMap(BoundedMap.ofLastPut(CAPACITY));

    private ServerNames() {}

    /** Sets the name of a client's engine before its handshake. An IP address is never sent. */
    public static void set(SSLEngine engine, String host) {
        String name = host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
        // Where Java's URI finds no host, gRPC passes the whole authority as the host.
        String authority = engine.getPeerHost() + (engine.getPeerPort() < 0 ? "" : ":" + engine.getPeerPort());
        if (!NAME.matcher(name).matches() || InetAddresses.isInetAddress(name) || REFUSING.containsKey(authority)) {
            return;
        }
        // Both branches avoid SNIHostName, which refuses underscores.
        if (engine instanceof ReferenceCountedOpenSslEngine bundled) {
            SSL.setTlsExtHostName(bundled.sslPointer(), name);
        } else {
            SSLParameters parameters = engine.getSSLParameters();
            parameters.setServerNames(List.of(
                    new SNIServerName(StandardConstants.SNI_HOST_NAME, name.getBytes(StandardCharsets.US_ASCII)) {}));
            engine.setSSLParameters(parameters);
        }
    }

    /** Notes why a dial has failed, and returns whether the server has refused the name. Any other failure brings the name back. */
    static boolean noteFailure(String authority, Status failure) {
        boolean refused = Throwables.getCausalChain(failure.asException()).stream()
                .anyMatch(cause ->
                        REFUSAL.matcher(String.valueOf(cause.getMessage())).find());
        if (refused) {
            REFUSING.put(authority, true);
        } else {
            REFUSING.remove(authority);
        }
        return refused;
    }
}
