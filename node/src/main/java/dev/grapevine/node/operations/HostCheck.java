package dev.grapevine.node.operations;

import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import java.util.Locale;
import java.util.function.Predicate;

/**
 * Keeps foreign web sites away from an endpoint without TLS. A site can make its own name resolve to the endpoint's address, and the operator's
 * browser then lets it read the responses. Such a request has that name in its Host header.
 */
final class HostCheck {
    private HostCheck() {}

    /**
     * Returns whether a Host header names no foreign site. Nobody can register an address, a name without a dot, or a name below localhost.
     *
     * @param isOwn takes a name in lower case
     */
    static boolean allows(String header, Predicate<String> isOwn) {
        String host;
        try {
            host = HostAndPort.fromString(header)
                    .getHost()
                    .toLowerCase(Locale.ROOT)
                    .replaceFirst("\\.$", "");
        } catch (IllegalArgumentException malformed) {
            return false;
        }
        return !host.contains(".")
                || host.endsWith(".localhost")
                || InetAddresses.isInetAddress(host)
                || isOwn.test(host);
    }
}
