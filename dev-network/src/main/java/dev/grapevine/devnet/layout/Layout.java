package dev.grapevine.devnet.layout;

import com.google.common.base.Preconditions;
import dev.grapevine.crypto.generate.NodeSpec;
import dev.grapevine.crypto.generate.OrganisationSpec;
import dev.grapevine.crypto.generate.OrganisationSpec.Kind;
import dev.grapevine.crypto.generate.SubjectTemplate;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.devnet.runner.PeerSpec;
import dev.grapevine.node.server.ListenFailure;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A topology with its ports and directories.
 *
 * @param scripts the directory with the files of shell variables
 * @param chaincodePort the port that contracts dial; 0 takes a free one
 */
public record Layout(Topology topology, Path root, Path scripts, NetworkDescription network, int chaincodePort) {
    static final String ORGANISATIONS = "organizations";

    /** In {@code test-network}, the orderer has 7050, and the peers have 7051, 9051 and 11051. */
    private static final int PEER_DISTANCE = 2000;

    private static final int MAX_PORT = 65_535;

    /**
     * Assigns the ports and directories.
     *
     * @param port the orderer's port, from which the others follow; 0 takes free ports
     */
    public static Layout of(Topology topology, Path root, int port) throws IOException {
        int highest = MAX_PORT - PEER_DISTANCE * topology.organisations().size();
        Preconditions.checkArgument(
                port >= 0 && port <= highest, "the port %s is out of range; use 1 to %s", port, highest);
        Path base = root.resolve(ORGANISATIONS);
        List<Organisation> organisations = new ArrayList<>();
        for (String name : topology.organisations()) {
            int peerPort = port == 0 ? Ports.free() : port + 1 + PEER_DISTANCE * organisations.size();
            String domain = name.toLowerCase(Locale.ROOT) + ".example.com";
            organisations.add(describe(Kind.PEERS, name, domain, peerPort, base));
        }
        Organisation orderer = describe(Kind.ORDERERS, "Orderer", "example.com", port == 0 ? Ports.free() : port, base);
        return new Layout(
                topology, root, root, new NetworkDescription(orderer, organisations), port == 0 ? 0 : port + 2);
    }

    public Layout withScriptsIn(Path directory) {
        return new Layout(topology, root, directory, network, chaincodePort);
    }

    /** Describes an organisation with one node, which has the host name that it has in {@code test-network}. */
    private static Organisation describe(Kind kind, String name, String domain, int port, Path base) {
        String host = (kind == Kind.PEERS ? "peer0." : "orderer.") + domain;
        List<NodeSpec> nodes = List.of(new NodeSpec(host, List.of(host, "localhost", PeerSpec.LOOPBACK)));
        OrganisationSpec spec =
                new OrganisationSpec(kind, name, domain, true, "ca." + domain, SubjectTemplate.defaults(), nodes, 0);
        return Organisation.of(spec, base).withEndpoints(new Endpoint("localhost", port));
    }

    public static InetSocketAddress onLoopback(int port) {
        return new Endpoint(PeerSpec.LOOPBACK, port).toListen();
    }

    public Organisation orderer() {
        return network.ordering();
    }

    public List<Organisation> organisations() {
        return network.organisations();
    }

    /** Checks the ports before a channel records them, so that the developer can still choose others. */
    public void requireFreePorts() throws IOException {
        List<Integer> ports = new ArrayList<>(List.of(orderer().endpoint().port(), chaincodePort));
        organisations()
                .forEach(organisation -> ports.add(organisation.endpoint().port()));
        for (int port : ports) {
            InetSocketAddress address = onLoopback(port);
            try (ServerSocket probe = new ServerSocket()) {
                probe.bind(address);
            } catch (IOException e) {
                throw ListenFailure.of(address, "--port", e);
            }
        }
    }

    public Organisation organisation(String name) {
        Topology.requireKnown("organisation", name, topology.organisations());
        return organisations().get(topology.organisations().indexOf(name));
    }

    public List<ChannelId> channels() {
        return topology.channels().keySet().stream().map(ChannelId::new).toList();
    }

    public ChannelId channel(String name) {
        Topology.requireKnown("channel", name, topology.channels().keySet());
        return new ChannelId(name);
    }

    public List<Organisation> members(ChannelId channel) {
        List<String> named = Objects.requireNonNull(topology.channels().get(channel.name()));
        return organisations().stream()
                .filter(each -> named.isEmpty() || named.contains(each.name()))
                .toList();
    }

    /** Returns the names of an organisation's administrator and clients. */
    public List<String> users(Organisation organisation) {
        return Stream.concat(
                        Stream.of(Organisation.ADMIN),
                        topology.clientsOf(organisation.name()).stream().map(Topology.User::name))
                .toList();
    }

    /** Returns the file of shell variables for an organisation. */
    public Path variables(Organisation organisation) {
        return scripts.resolve(organisation.name().toLowerCase(Locale.ROOT) + ".env");
    }
}
