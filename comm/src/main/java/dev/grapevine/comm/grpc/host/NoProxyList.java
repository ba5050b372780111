package dev.grapevine.comm.grpc.host;

import com.google.common.base.Splitter;
import com.google.common.net.InetAddresses;
import dev.grapevine.proto.Endpoint;
import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The targets that Go dials without a proxy: the loopback interface, and the entries of {@code NO_PROXY}. No name is looked up. */
final class NoProxyList {
    private static final Pattern LITERAL = Pattern.compile("[\\p{XDigit}:.]+");
    private static final Pattern NETWORK = Pattern.compile("([^/]+)/0*(\\d{1,3})");
    private static final Pattern WITH_PORT = Pattern.compile("(?:\\[([^\\[\\]]*)]|([^:\\[\\]]*)):([^:\\[\\]]*)");
    private static final int IPV4_BITS = 32;
    private static final int IPV6_BITS = 128;

    private final List<String> entries;

    NoProxyList(String value) {
        this.entries = Splitter.on(',').trimResults().omitEmptyStrings().splitToList(value.toLowerCase(Locale.ROOT));
    }

    boolean covers(Endpoint target) {
        Optional<InetAddress> ip = literal(target.host().replaceFirst("(:.*?)%.+", "$1"));
        return target.host().equals("localhost")
                || ip.filter(InetAddress::isLoopbackAddress).isPresent()
                || entries.stream().anyMatch(entry -> matches(entry, target, ip));
    }

    private static boolean matches(String entry, Endpoint target, Optional<InetAddress> ip) {
        if (entry.equals("*")) {
            return true;
        }
        Matcher network = NETWORK.matcher(entry);
        if (network.matches()) {
            return ip.isPresent() && contains(network.group(1), Integer.parseInt(network.group(2)), ip.get());
        }
        Matcher parts = WITH_PORT.matcher(entry);
        if (!parts.matches()) {
            return matchesHost(entry, target, ip);
        }
        String port = parts.group(3);
        return (port.isEmpty() || port.equals(String.valueOf(target.port())))
                && matchesHost(parts.group(parts.group(1) == null ? 2 : 1), target, ip);
    }

    /** A domain covers itself and its subdomains. With a dot or {@code *.} before it, it covers only the subdomains. */
    private static boolean matchesHost(String host, Endpoint target, Optional<InetAddress> ip) {
        if (ip.isPresent()) {
            return literal(host).equals(ip);
        }
        String name = target.host().toLowerCase(Locale.ROOT);
        String domain = host.startsWith("*.") ? host.substring(1) : host;
        if (domain.isEmpty() || literal(domain).isPresent()) {
            return false;
        }
        return domain.startsWith(".") ? name.endsWith(domain) : ("." + name).endsWith("." + domain);
    }

    /** An IPv4 address may be written in the form of IPv6, so the bits are counted from the end. */
    private static boolean contains(String network, int prefix, InetAddress ip) {
        int free = (network.contains(":") ? IPV6_BITS : IPV4_BITS) - prefix;
        boolean isIpv4 = ip instanceof Inet4Address;
        return free >= 0
                && (!isIpv4 || free <= IPV4_BITS)
                && literal(network)
                        .filter(base -> (base instanceof Inet4Address) == isIpv4)
                        .filter(base -> prefixOf(base, free).equals(prefixOf(ip, free)))
                        .isPresent();
    }

    private static BigInteger prefixOf(InetAddress address, int free) {
        return InetAddresses.toBigInteger(address).shiftRight(free);
    }

    private static Optional<InetAddress> literal(String text) {
        return Optional.of(text)
                .filter(LITERAL.asMatchPredicate())
                .filter(InetAddresses::isInetAddress)
                .map(InetAddresses::forString);
    }
}
