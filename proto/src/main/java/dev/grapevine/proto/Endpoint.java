package dev.grapevine.proto;

import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Where somebody listens. Every {@code host:port} of a configuration, of a message and of the command line is read here.
 *
 * @param host a name or an IP address; an IPv6 address stands without its brackets here
 */
public record Endpoint(String host, int port) {
    /** Longest endpoint that is read, in characters. */
    public static final int MAX_LENGTH = 512;

    private static final int MAX_PORT = 65_535;
    private static final Pattern PORT = Pattern.compile("[0-9]{1,5}");
    private static final Pattern LOOPBACK =
            Pattern.compile("(?i)(.+\\.|ip6-)?localhost(\\.localdomain|\\.)?|(::ffff:)?127\\.[\\d.]+|[0:]+1");

    /** Reads an endpoint to dial. Whether its host can be found shows when it is dialled. */
    public static Verdict<Endpoint> parse(String text) {
        return parseListening(text)
                .then(endpoint -> endpoint.host().isEmpty() || endpoint.port() == 0
                        ? bad("without a host, or a port from 1 to " + MAX_PORT)
                        : Verdict.accepted(endpoint));
    }

    /** Reads an address to listen at: one without a host means all of this machine, port 0 a free one. */
    public static Verdict<Endpoint> parseListening(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 0 || text.length() > MAX_LENGTH) {
            return bad(colon < 0 ? "not host:port" : "longer than " + MAX_LENGTH + " characters");
        }
        String host = text.substring(0, colon);
        boolean bracketed = host.length() > 2 && host.startsWith("[") && host.endsWith("]");
        String name = bracketed ? host.substring(1, host.length() - 1) : host;
        String port = text.substring(colon + 1);
        if (!name.chars().allMatch(c -> c > ' ' && c != 0x7f && "/[]@\\".indexOf(c) < 0 && (bracketed || c != ':'))) {
            return bad("not a host before the port");
        }
        if (!PORT.matcher(port).matches() || Integer.parseInt(port) > MAX_PORT) {
            return bad("not a port from 1 to " + MAX_PORT);
        }
        return Verdict.accepted(new Endpoint(name, Integer.parseInt(port)));
    }

    /** To listen at; finds the host's address now. */
    public InetSocketAddress toListen() {
        return host.isEmpty() ? new InetSocketAddress(port) : new InetSocketAddress(host, port);
    }

    /** Whether the host means this machine wherever it is looked up. */
    public boolean isLoopback() {
        return LOOPBACK.matcher(host).matches();
    }

    /**
     * Returns the address to bind, so that others reach a node that advertises this one. Debian maps a machine's own name to 127.0.1.1, so such a
     * name stands for all interfaces. It looks the host up.
     */
    public Endpoint toBind() {
        InetSocketAddress found = toListen();
        return isHiddenAt(found) && found.getAddress().getHostAddress().equals("127.0.1.1")
                ? new Endpoint("0.0.0.0", port)
                : this;
    }

    /** Whether this address is meant for other machines, and the bound one admits none. */
    public boolean isHiddenAt(InetSocketAddress bound) {
        return !isLoopback() && !bound.isUnresolved() && bound.getAddress().isLoopbackAddress();
    }

    /** Returns the fault of an endpoint to dial; empty if there is none. */
    public static Optional<String> fault(String text) {
        Verdict<Endpoint> read = parse(text);
        return read.isAccepted()
                ? Optional.empty()
                : Optional.of(read.rejection().detail());
    }

    private static <T> Verdict<T> bad(String why) {
        return Verdict.rejected("bad-endpoint", why);
    }

    /** {@code host:port}, as it is dialled. */
    @Override
    public String toString() {
        return (host.indexOf(':') < 0 || host.startsWith("[") ? host : "[" + host + "]") + ":" + port;
    }
}
