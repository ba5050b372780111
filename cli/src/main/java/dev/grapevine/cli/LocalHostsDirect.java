package dev.grapevine.cli;

import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import java.util.regex.Pattern;

/** Keeps connections to this machine away from a proxy. The JDK does not, with the system's proxies or an empty {@code http.nonProxyHosts}. */
final class LocalHostsDirect extends ProxySelector {
    private static final Pattern LOCAL = Pattern.compile("(?i)localhost|127(\\.\\d+){3}|\\[::1]");

    private final ProxySelector others;

    LocalHostsDirect(ProxySelector others) {
        this.others = others;
    }

    @Override
    public List<Proxy> select(URI uri) {
        return LOCAL.matcher(String.valueOf(uri.getHost())).matches() ? List.of(Proxy.NO_PROXY) : others.select(uri);
    }

    @Override
    public void connectFailed(URI uri, SocketAddress proxy, IOException failure) {
        others.connectFailed(uri, proxy, failure);
    }
}
