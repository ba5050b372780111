package dev.grapevine.cluster;

import dev.grapevine.node.config.Addresses;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;

/**
 * The address that a member advertises, and the one that it binds.
 *
 * @param hasChosenPort whether the application asked for port 0
 */
record MemberAddress(Endpoint advertised, Endpoint bound, boolean hasChosenPort) {
    /** Replaces port 0 with a free port, and advertises an address of this machine instead of a wildcard. */
    static MemberAddress of(String address) {
        Endpoint given = parse(address);
        try {
            int port = given.port() == 0 ? Ports.free() : given.port();
            return new MemberAddress(
                    new Endpoint(Addresses.dialable(given.host()), port),
                    new Endpoint(given.host(), port).toBind(),
                    given.port() == 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Endpoint parse(String address) {
        return Endpoint.parseListening(address)
                .accepted()
                .orElseThrow(() -> new IllegalArgumentException(
                        "'" + address + "' is not a valid address; it must be like 10.0.0.7:7946"));
    }

    MemberAddress listeningAt(String address) {
        Endpoint given = parse(address);
        if (hasChosenPort && given.port() != 0) {
            throw new IllegalArgumentException(
                    "the advertised address has port 0, so " + address + " must have port 0 too");
        }
        return new MemberAddress(
                advertised, hasChosenPort ? new Endpoint(given.host(), bound.port()) : given, hasChosenPort);
    }

    /** Returns whether an address leads to this member. It resolves host names, so it may block. */
    boolean isOwn(InetSocketAddress address) {
        InetSocketAddress listening = bound.toListen();
        if (address.equals(listening) || address.equals(advertised.toListen())) {
            return true;
        }
        try {
            return address.getPort() == bound.port()
                    && !listening.isUnresolved()
                    && listening.getAddress().isAnyLocalAddress()
                    && (address.getAddress().isLoopbackAddress()
                            || NetworkInterface.getByInetAddress(address.getAddress()) != null);
        } catch (SocketException e) {
            return false;
        }
    }
}
