package dev.grapevine.cli.node.init;

import static dev.grapevine.node.config.Addresses.dialable;

import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.comm.grpc.host.Sockets;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Where a new peer listens.
 *
 * @param announced the address at which others reach it
 */
record Addresses(Endpoint announced, Endpoint listening, Endpoint operations) {
    private static final int PEER_PORT = 7051;
    private static final int CHAINCODE_PORT = 7052;
    private static final int OPERATIONS_PORT = 9443;
    private static final int PORTS_TRIED = 100;
    private static final String LOOPBACK = "127.0.0.1";
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    /** The address by which this machine reaches a node, and so the one at which that node probably reaches this machine. */
    static String hostTowards(Endpoint node) {
        if (node.isLoopback()) {
            return node.host();
        }
        try (DatagramSocket socket = Sockets.udp(node)) {
            return socket.getLocalAddress().getHostAddress();
        } catch (UnknownHostException e) {
            throw new CommandFailure(node + " cannot be reached; check --network", e);
        } catch (IOException noRoute) {
            throw new CommandFailure(
                    node + " cannot be reached, because this machine has no route to it; check --network");
        }
    }

    /** @throws CommandFailure if the certificate is not for the address, or its port is in use */
    static Addresses given(Endpoint address, X509Certificate tls, Set<Integer> planned) {
        if (!ClientChannels.isFor(address.host(), tls)) {
            throw new CommandFailure("the peer's TLS certificate is for " + hosts(tls) + ", not for " + address.host()
                    + "; give one of those hosts in --address");
        }
        Endpoint listening = listening(address);
        if (!isFree(listening)) {
            throw new CommandFailure("cannot listen at " + listening
                    + ": the port is in use, or this user may not bind it; give another one in --address");
        }
        Endpoint operations = free(LOOPBACK, OPERATIONS_PORT, planned)
                .filter(candidate -> candidate.port() != address.port())
                .findFirst()
                .orElseThrow(() -> new CommandFailure("no port from " + OPERATIONS_PORT + " on is free"));
        return new Addresses(address, listening, operations);
    }

    /** The first free port, at the preferred host if the certificate is for that, or else at the first host that it names. */
    static Addresses chosen(String preferredHost, X509Certificate tls, Set<Integer> planned) {
        Endpoint address = Stream.concat(Stream.of(preferredHost), hosts(tls).stream())
                .filter(host -> !host.contains("*") && ClientChannels.isFor(host, tls))
                .flatMap(host -> free(host, PEER_PORT, planned))
                .findFirst()
                .orElseThrow(() -> new CommandFailure("no address was found for the peer, whose TLS certificate is for "
                        + hosts(tls) + "; give --address"));
        return given(address, tls, planned);
    }

    /** The chaincode port opens only at the first launch, so it always looks free. The default one is left to the peer with the default port. */
    Endpoint chaincode() {
        // Behind NAT, no interface has the advertised address.
        String host = isFree(new Endpoint(announced.host(), 0)) ? announced.host() : dialable("");
        return new Endpoint(host, announced.port() == PEER_PORT ? CHAINCODE_PORT : 0);
    }

    private static List<String> hosts(X509Certificate certificate) {
        try {
            return Stream.ofNullable(certificate.getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .filter(name -> List.of(DNS_NAME, IP_ADDRESS).contains(name.get(0)))
                    .map(name -> String.valueOf(name.get(1)))
                    .toList();
        } catch (CertificateParsingException e) {
            throw new CommandFailure("the names in the peer's TLS certificate cannot be read", e);
        }
    }

    private static Stream<Endpoint> free(String host, int first, Set<Integer> planned) {
        return IntStream.range(first, first + PORTS_TRIED)
                .filter(port -> port != CHAINCODE_PORT && !planned.contains(port))
                .mapToObj(port -> new Endpoint(host, port))
                .filter(address -> isFree(listening(address)));
    }

    /** Any other host may be that of a router or a load balancer, so the peer listens on all interfaces. */
    private static Endpoint listening(Endpoint address) {
        return address.isLoopback() ? address : new Endpoint("0.0.0.0", address.port());
    }

    private static boolean isFree(Endpoint address) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(address.toListen());
            return true;
        } catch (IOException inUse) {
            return false;
        }
    }
}
