package dev.grapevine.node.config;

import dev.grapevine.base.settings.Key;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.settings.PeerKeys;
import dev.grapevine.proto.Endpoint;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The address at which this peer listens, and the addresses that it advertises. */
public final class Addresses {
    private static final List<String> ANY = List.of("", "0.0.0.0", "::");

    /** Lets the rest be read and its faults be found, too. */
    private static final String STAND_IN = "localhost:7051";

    private Addresses() {}

    /** Whether {@code address} can be listened at; notes a fault if not. */
    static boolean check(Settings settings, Key<?> key, String address) {
        return read(settings, key, address).isPresent();
    }

    private static Optional<Endpoint> read(Settings settings, Key<?> key, String address) {
        Optional<Endpoint> endpoint = Endpoint.parseListening(address).accepted();
        if (endpoint.isEmpty()) {
            settings.fault(key, address, "it must be host:port, such as peer0.org1.example.com:7051");
        }
        return endpoint;
    }

    /**
     * The address that others are told: as configured, unless it means "any interface" or detection is switched on; then the
     * machine's own takes the place of the host, as Fabric does it. A machine without an address is a fault: the peer would
     * not look again.
     */
    public static String advertised(Settings settings) {
        String configured = settings.get(PeerKeys.ADDRESS);
        boolean detects = settings.get(PeerKeys.ADDRESS_AUTO_DETECT);
        if (configured.isEmpty()) {
            settings.fault(
                    PeerKeys.ADDRESS,
                    "",
                    "it must be the address that other peers dial, such as peer0.org1.example.com:7051");
            return STAND_IN;
        }
        Optional<Endpoint> endpoint = read(settings, PeerKeys.ADDRESS, configured);
        if (endpoint.isEmpty()) {
            return STAND_IN;
        }
        if (endpoint.get().port() == 0) {
            settings.fault(PeerKeys.ADDRESS, configured, "it must have a port from 1 to 65535");
            return STAND_IN;
        }
        if (!detects && !ANY.contains(endpoint.get().host())) {
            return configured;
        }
        Optional<String> own = ownHost();
        if (own.isEmpty()) {
            settings.fault(
                    PeerKeys.ADDRESS, configured, "this machine has no network address yet to advertise instead");
        }
        return new Endpoint(own.orElse("localhost"), endpoint.get().port()).toString();
    }

    /** Replaces a host that means all interfaces with an address of this machine that others can dial. */
    public static String dialable(String host) {
        return ANY.contains(host) ? ownHost().orElse("localhost") : host;
    }

    /** Returns {@code peer.gossip.endpoint} if it is set. A Go peer also starts if it has no host, or the port 0. */
    static Optional<String> internal(Settings settings) {
        Key<String> key = MembershipKeys.ENDPOINT;
        String configured = settings.get(key);
        if (Endpoint.parseListening(configured).isAccepted()
                && Endpoint.fault(configured).isPresent()) {
            settings.tolerate(key.name(), configured, "it must have a host, and a port above 0", PeerKeys.ADDRESS);
            settings.replace(key, Optional.empty());
        }
        return settings.find(key);
    }

    /**
     * The address for other organisations; empty if there is none. A Go peer advertises any text, and so takes part in gossip between
     * organisations. A host without a port therefore gets the port of {@code internal}.
     */
    static String external(Settings settings, String internal) {
        Key<String> key = MembershipKeys.EXTERNAL_ENDPOINT;
        String configured = settings.get(key);
        if (configured.isEmpty() || Endpoint.fault(configured).isEmpty()) {
            return configured;
        }
        String completed = configured + internal.substring(Math.max(0, internal.lastIndexOf(':')));
        boolean usable = Endpoint.fault(completed).isEmpty();
        settings.tolerate(key.name(), configured, "it must be host:port", usable ? completed : "no external endpoint");
        return usable ? completed : "";
    }

    /** The bootstrap peers that can be dialled. A Go peer starts with the others too, and never reaches them. */
    static List<String> bootstrap(Settings settings) {
        Key<List<String>> key = MembershipKeys.BOOTSTRAP;
        List<String> usable = new ArrayList<>();
        for (String entry : settings.get(key)) {
            Endpoint.fault(entry)
                    .ifPresentOrElse(
                            fault -> settings.warn(key + " has the entry '" + entry + "', which is ignored: " + fault),
                            () -> usable.add(entry));
        }
        return usable;
    }

    /** The first IPv4 address of this machine that is not a loopback address, as in Fabric; without one, a routable IPv6 address. */
    private static Optional<String> ownHost() {
        try {
            List<InetAddress> own = NetworkInterface.networkInterfaces()
                    .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
                    .flatMap(Addresses::inKernelOrder)
                    .filter(address -> !address.isLoopbackAddress())
                    .toList();
            return own.stream()
                    .filter(Inet4Address.class::isInstance)
                    .findFirst()
                    .or(() -> own.stream()
                            .filter(address -> !address.isLinkLocalAddress())
                            .findFirst())
                    // A zone means nothing on another machine, and no certificate can name it.
                    .map(address -> address.getHostAddress().replaceFirst("%.*", ""));
        } catch (SocketException e) {
            return Optional.empty();
        }
    }

    /** Java lists the addresses of an interface from last to first. */
    private static Stream<InetAddress> inKernelOrder(NetworkInterface device) {
        List<InetAddress> addresses = Collections.list(device.getInetAddresses());
        Collections.reverse(addresses);
        return addresses.stream();
    }
}
