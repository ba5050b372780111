package dev.grapevine.comm.grpc.host;

import dev.grapevine.proto.Endpoint;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides which gRPC connections go through an HTTP proxy. It reads {@code HTTPS_PROXY} and {@code NO_PROXY} as grpc-go does, and no other
 * setting. Safe from any thread.
 */
public final class ProxyRule {
    private static final ProxyRule OF_PROCESS = new ProxyRule(System.getenv());

    private final String value;
    private final Optional<ProxyUrl> proxy;
    private final NoProxyList exempt;
    private final Set<Endpoint> ownServers = ConcurrentHashMap.newKeySet();

    public ProxyRule(Map<String, String> environment) {
        this.value = variable(environment, "HTTPS_PROXY");
        this.proxy = ProxyUrl.parse(value);
        this.exempt = new NoProxyList(variable(environment, "NO_PROXY"));
    }

    public static ProxyRule ofProcess() {
        return OF_PROCESS;
    }

    private static String variable(Map<String, String> environment, String name) {
        String upper = environment.getOrDefault(name, "");
        return upper.isEmpty() ? environment.getOrDefault(name.toLowerCase(Locale.ROOT), "") : upper;
    }

    /**
     * Exempts a server of this program on this machine, for calls that a Go peer does not make. Otherwise a peer would count as dead while its
     * proxy is down.
     */
    public void exemptOwnServer(Endpoint server) {
        ownServers.add(server);
    }

    /** Returns the proxy for a target, or nothing if the target is dialled directly. */
    public Optional<ProxyUrl> proxyFor(Endpoint target) {
        return proxy.filter(url -> !ownServers.contains(target) && !exempt.covers(target));
    }

    /** Describes the proxy that is in use, without its credentials. */
    public Optional<String> description() {
        return proxy.flatMap(ProxyUrl::address)
                .map(address -> "gRPC connections go through " + ProxyFaults.name(address)
                        + ", except to the loopback interface and the hosts in NO_PROXY");
    }

    /** Says why the variable cannot be used. The text omits its value, in which a password could be anywhere. */
    public Optional<String> fault() {
        if (proxy.isEmpty() && !value.isEmpty()) {
            return Optional.of("HTTPS_PROXY is ignored, because it is not a valid URL");
        }
        return proxy.filter(url -> url.address().isEmpty()).map(url -> ProxyFaults.NO_ADDRESS);
    }
}
