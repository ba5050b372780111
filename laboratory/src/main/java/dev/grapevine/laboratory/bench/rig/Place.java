package dev.grapevine.laboratory.bench.rig;

import com.google.common.net.InetAddresses;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;

/**
 * Says which peer of an organisation runs at an address.
 *
 * @param organisation counts from 1
 * @param number counts from 0 within the organisation
 * @param entry the command that enters the peer's namespaces, if it has any
 */
public record Place(
        int organisation,
        int number,
        InetAddress address,
        int port,
        int chaincodePort,
        int operationsPort,
        List<String> entry) {
    /** Returns free ports of the loopback interface. */
    public static Place local(int organisation, int number) throws IOException {
        return new Place(
                organisation,
                number,
                InetAddresses.forString("127.0.0.1"),
                Ports.free(),
                Ports.free(),
                Ports.free(),
                List.of());
    }

    /** Returns the name that others dial, which the peer's TLS certificate must have. */
    public String host() {
        return address.isLoopbackAddress() ? "localhost" : address.getHostAddress();
    }

    public Endpoint endpoint() {
        return new Endpoint(host(), port);
    }

    public Place at(InetAddress other) {
        return new Place(organisation, number, other, port, chaincodePort, operationsPort, entry);
    }

    /** Adds a command that enters further namespaces. */
    public Place within(List<String> further) {
        return new Place(
                organisation, number, address, port, chaincodePort, operationsPort, Linux.prefixed(entry, further));
    }
}
