package dev.grapevine.devnet.support;

import java.util.Map;

/** Keeps gRPC for Node.js from sending local connections to a proxy. Go and Java exempt the loopback interface by themselves. */
public final class Proxies {
    /** Only gRPC reads this variable, so builds and other clients keep their proxies. */
    public static final String EXEMPT_HOSTS = "no_grpc_proxy";

    private Proxies() {}

    /** Returns the value for {@link #EXEMPT_HOSTS}. It repeats the hosts of {@code no_proxy}, which gRPC then no longer reads. */
    public static String exemptHosts(Map<String, String> environment) {
        String local = "localhost,127.0.0.1";
        String own = environment.getOrDefault(EXEMPT_HOSTS, "");
        String others = own.isEmpty() ? environment.getOrDefault("no_proxy", "") : own;
        return others.startsWith(local) ? others : (local + "," + others).replaceAll("\\s|,$", "");
    }
}
