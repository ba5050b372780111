package dev.grapevine.devnet.layout;

import com.google.common.base.Preconditions;
import com.google.common.net.InetAddresses;
import com.google.common.net.InternetDomainName;
import dev.grapevine.devnet.runner.PeerSpec;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Says from where the servers with TLS can be reached. The ports without authentication stay on the loopback interface in any case.
 *
 * @param containerHost the name or address under which containers reach this machine, if they may
 * @param announcedHost the host that service discovery gives to clients, and that the nodes dial
 */
public record Exposure(Optional<String> containerHost, String announcedHost) {
    static final String LOCALHOST = "localhost";

    public static final Exposure LOOPBACK = new Exposure(Optional.empty(), LOCALHOST);

    /**
     * Opens the servers to containers. Their host is announced only if it leads to this machine from here too, which
     * {@code host.docker.internal} often does not.
     */
    public static Exposure toContainers(String host) {
        Preconditions.checkArgument(
                InetAddresses.isInetAddress(host)
                        ? !InetAddresses.forString(host).isAnyLocalAddress()
                        : InternetDomainName.isValid(host),
                "'%s' is not a host that containers can dial; give a name or an address without a port, such as host.docker.internal or 172.17.0.1",
                host);
        return new Exposure(Optional.of(host), isThisMachine(host) ? host : LOCALHOST);
    }

    private static boolean isThisMachine(String host) {
        try {
            for (InetAddress address : InetAddress.getAllByName(host)) {
                if (!address.isLoopbackAddress() && NetworkInterface.getByInetAddress(address) == null) {
                    return false;
                }
            }
            return true;
        } catch (IOException unknown) {
            return false;
        }
    }

    /** Returns the address at which a server with TLS listens. */
    public Endpoint listening(int port) {
        return new Endpoint(containerHost.isPresent() ? "0.0.0.0" : PeerSpec.LOOPBACK, port);
    }

    public Endpoint announced(Endpoint local) {
        return new Endpoint(announcedHost, local.port());
    }

    /** Returns the names for a server's TLS certificate. */
    public List<String> namesOf(String server) {
        return Stream.concat(Stream.of(server, LOCALHOST, PeerSpec.LOOPBACK), containerHost.stream())
                .distinct()
                .toList();
    }

    /** Returns what the developer must know about an open network. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        containerHost.ifPresent(host -> {
            warnings.add(
                    "warning: the network listens on all interfaces, and whoever reaches a CA can enrol as its administrator");
            if (!host.equals(announcedHost)) {
                warnings.add(
                        "warning: " + host
                                + " does not resolve to this machine here, so service discovery announces localhost;"
                                + " the older SDKs need an address that works on both sides, such as that of the container bridge");
            }
        });
        return warnings;
    }
}
