package dev.grapevine.node.config;

import dev.grapevine.proto.Endpoint;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The address at which this peer listens, and the addresses that it advertises. */
public final class Addresses {
    private static final List<String> ANY = List.of("", "0.0.0.0", "::");

    /** Lets the rest be read and its faults be found, too. */
    private static final String STAND_IN = "localhost:7051";

    private Addresses() {}

    /** Whether {@code address} can be listened at; notes a fault if not. */
    public static boolean check(Settings settings, String key, String address) {
        return read(settings, key, address).isPresent();
    }

    private static Optional<Endpoint> read(Settings settings, String key, String address) {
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
        String configured = settings.text("peer.address", "");
        boolean detects = settings.flag("peer.addressAutoDetect", false);
        if (configured.isEmpty()) {
            settings.fault(
                    "peer.address",
                    "",
                    "it must be the address that other peers dial, such as peer0.org1.example.com:7051");
            return STAND_IN;
        }
        Optional<Endpoint> endpoint = read(settings, "peer.address", configured);
        if (endpoint.isEmpty()) {
            return STAND_IN;
        }
        if (endpoint.get().port() == 0) {
            settings.fault("peer.address", configured, "it must have a port from 1 to 65535");
            return STAND_IN;
        }
        if (!detects && !ANY.contains(endpoint.get().host())) {
            return configured;
        }
        Optional<String> own = ownHost();
        if (own.isEmpty()) {
            settings.fault("peer.address", configured, "this machine has no network address yet to advertise instead");
        }
        return new Endpoint(own.orElse("localhost"), endpoint.get().port()).toString();
    }

    /** The first address of this machine that is not its loopback; one of version 4 if there is any. */
    private static Optional<String> ownHost() {
        try {
            List<InetAddress> own = Collections.list(NetworkInterface.getNetworkInterfaces()).stream()
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                    .toList();
            return own.stream()
                    .filter(Inet4Address.class::isInstance)
                    .findFirst()
                    .or(() -> own.stream().findFirst())
                    .map(InetAddress::getHostAddress);
        } catch (SocketException e) {
            return Optional.empty();
        }
    }
}
