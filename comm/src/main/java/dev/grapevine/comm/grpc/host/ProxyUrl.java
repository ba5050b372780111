package dev.grapevine.comm.grpc.host;

import com.google.common.base.CharMatcher;
import dev.grapevine.proto.Endpoint;
import io.grpc.HttpConnectProxiedSocketAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The value of {@code HTTPS_PROXY}. Go accepts URLs that Java's {@code URI} refuses, such as an underscore in the host or an {@code @} in the
 * password. grpc-go ignores the scheme, and always sends a CONNECT without TLS. The credentials leave this class only in {@link #tunnel}.
 */
public final class ProxyUrl {
    private static final String DEFAULT_PORT = "443";
    private static final Pattern URL = Pattern.compile(
            "(?<scheme>[A-Za-z][A-Za-z\\d+.-]*:)?(?://(?<authority>[^/?#]*))?(?<rest>(?<path>[^?#]*)[^#]*)(?<fragment>.*)",
            Pattern.DOTALL);
    private static final Pattern AUTHORITY = Pattern.compile("(?:(?<user>[\\w.~!$&'()*+,;=%:@-]*)@)?"
            + "(?<host>\\[\\p{XDigit}*:[\\p{XDigit}:.]*(?:%25[\\w.-]+)?]|[\\w.~!$&'()*+,;=<>\"\\P{ASCII}-]*)"
            + "(?::(?<port>\\d*))?");
    private static final Pattern BAD_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");
    private static final Pattern COLON_IN_FIRST_SEGMENT = Pattern.compile("[^/]*:");
    private static final CharMatcher CONTROL =
            CharMatcher.inRange('\0', '\u001f').or(CharMatcher.is('\u007f'));
    private static final ProxyUrl WITHOUT_ADDRESS = new ProxyUrl(Optional.empty(), null);

    private final Optional<Endpoint> address;
    private final @Nullable String credentials;

    private ProxyUrl(Optional<Endpoint> address, @Nullable String credentials) {
        this.address = address;
        this.credentials = credentials;
    }

    /** Returns nothing if Go ignores the value. A value without an address gets a second try, with a scheme before it. */
    static Optional<ProxyUrl> parse(String value) {
        if (value.isEmpty()) {
            return Optional.empty();
        }
        Optional<ProxyUrl> asGiven = read(value);
        return asGiven.filter(url -> url.address.isPresent())
                .or(() -> read("http://" + value))
                .or(() -> asGiven);
    }

    private static Optional<ProxyUrl> read(String text) {
        Matcher url = URL.matcher(text);
        if (!url.matches()
                || CONTROL.matchesAnyOf(text.substring(0, url.start("fragment")))
                || BAD_ESCAPE.matcher(url.group("fragment")).find()) {
            return Optional.empty();
        }
        String path = url.group("path");
        boolean hasScheme = url.group("scheme") != null;
        boolean isOpaque = hasScheme && !path.startsWith("/");
        if ((!isOpaque && BAD_ESCAPE.matcher(path).find())
                || (!hasScheme && COLON_IN_FIRST_SEGMENT.matcher(path).lookingAt())) {
            return Optional.empty();
        }
        if (!hasScheme || url.group("authority") == null) {
            return Optional.of(WITHOUT_ADDRESS);
        }
        // A password with a bare /, ? or # ends the authority, and its beginning would be shown as the proxy's address.
        boolean isCutShort = text.indexOf('@', url.start("rest")) >= 0;
        return ofAuthority(url.group("authority")).map(found -> isCutShort ? WITHOUT_ADDRESS : found);
    }

    private static Optional<ProxyUrl> ofAuthority(String text) {
        Matcher authority = AUTHORITY.matcher(text);
        if (!authority.matches() || BAD_ESCAPE.matcher(text).find()) {
            return Optional.empty();
        }
        String host = authority.group("host").isEmpty() && authority.group("port") != null
                ? "localhost"
                : decode(authority.group("host"));
        String port = Objects.requireNonNullElse(authority.group("port"), DEFAULT_PORT);
        return Optional.of(new ProxyUrl(Endpoint.parse(host + ":" + port).accepted(), authority.group("user")));
    }

    private static String decode(String escaped) {
        return URLDecoder.decode(escaped.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    /** Returns the proxy's address. Without one, every connection that needs the proxy fails, as in Go. */
    public Optional<Endpoint> address() {
        return address;
    }

    /** Returns the way to a target through one address of the proxy. The proxy resolves the target's name. */
    HttpConnectProxiedSocketAddress tunnel(InetSocketAddress proxy, Endpoint target) {
        HttpConnectProxiedSocketAddress.Builder tunnel = HttpConnectProxiedSocketAddress.newBuilder()
                .setProxyAddress(proxy)
                .setTargetAddress(InetSocketAddress.createUnresolved(target.host(), target.port()));
        if (credentials != null) {
            String[] parts = credentials.split(":", 2);
            tunnel.setUsername(decode(parts[0])).setPassword(parts.length < 2 ? "" : decode(parts[1]));
        }
        return tunnel.build();
    }
}
