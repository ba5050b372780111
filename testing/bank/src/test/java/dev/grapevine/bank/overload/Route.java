package dev.grapevine.bank.overload;

import dev.grapevine.bank.network.HttpProxy;
import org.jspecify.annotations.Nullable;

/** The way on which the calls of a {@link Surge} reach the peer. */
enum Route {
    /** Each call has a connection and a line of 8 Mbit/s. */
    LINE_FOR_EACH_CALL(null, true, 5_000_000),
    HAPROXY(HttpProxy.Kind.HAPROXY, false, 200_000),
    NGINX(HttpProxy.Kind.NGINX, false, 1_000_000),
    TRAEFIK(HttpProxy.Kind.TRAEFIK, false, 200_000),
    CONNECTION_FOR_EACH_CALL(null, true, 1_000_000),
    DIRECT(null, false, 0);

    final HttpProxy.@Nullable Kind proxy;
    final boolean connectsForEachCall;

    /** Smaller requests come so often that the handshakes or the proxy would take the CPU time of two cores. */
    final int smallestRequest;

    Route(HttpProxy.@Nullable Kind proxy, boolean connectsForEachCall, int smallestRequest) {
        this.proxy = proxy;
        this.connectsForEachCall = connectsForEachCall;
        this.smallestRequest = smallestRequest;
    }
}
