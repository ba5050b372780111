package dev.grapevine.devnet.layout;

import com.google.common.base.Preconditions;
import dev.grapevine.base.files.FileLookup;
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
import dev.grapevine.proto.MspId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A topology with its ports and directories.
 *
 * @param scripts the directory with the files of shell variables
 * @param chaincodePort the port that contracts dial; 0 takes a free one
 * @param caPorts the port of each organisation's CA
 * @param fablo the project whose ports and paths replace those of {@code test-network}
 */
public record Layout(
        Topology topology,
        Path root,
        Path scripts,
        NetworkDescription network,
        int chaincodePort,
        Exposure exposure,
        List<Integer> caPorts,
        Optional<FabloProject> fablo) {
    static final String ORGANISATIONS = "organizations";

    /** In {@code test-network}, the orderer has 7050, and the peers have 7051, 9051 and 11051. */
    private static final int PEER_DISTANCE = 2000;

    /** Fabric's older sample network gives each organisation's second peer 8051 and 10051. */
    private static final int[] OFFSETS_OF_PEERS = {0, 1000, 10, 1010, 20};

    private static final int MAX_PORT = 65_535;

    /**
     * Assigns the ports and directories.
     *
     * @param port the orderer's port, from which the others follow; 0 takes free ports
     */
    public static Layout of(Topology topology, Path root, int port, Exposure exposure, Optional<FabloProject> fablo)
            throws IOException {
        int highest = MAX_PORT - PEER_DISTANCE * topology.organisations().size();
        Preconditions.checkArgument(
                port >= 0 && port <= highest, "the port %s is out of range; use 1 to %s", port, highest);
        Path base = root.resolve(fablo.isPresent() ? FabloProject.KEYS : ORGANISATIONS);
        List<Organisation> organisations = new ArrayList<>();
        for (MemberSpec member : topology.members()) {
            Map<String, Integer> peers = new LinkedHashMap<>();
            for (int number = 0; number < member.peers(); number++) {
                int fixed = fablo.isPresent()
                        ? fablo.get().peerPort(port, member.name(), number)
                        : port + 1 + PEER_DISTANCE * organisations.size() + OFFSETS_OF_PEERS[number];
                peers.put("peer" + number, port == 0 ? Ports.free() : fixed);
            }
            // Fablo's MSPs have no NodeOUs, but the keys that an earlier version has made for such a project do.
            boolean nodeOus = fablo.isEmpty()
                    || FileLookup.exists(
                            base.resolve(Path.of("peerOrganizations", member.domain(), "msp", "config.yaml")));
            organisations.add(describe(Kind.PEERS, member.name(), member.domain(), nodeOus, peers, base, exposure)
                    .withMspId(new MspId(member.mspId())));
        }
        Map<String, Integer> orderers = fablo.isPresent()
                ? Map.of(fablo.get().ordererHost(), fablo.get().ordererPort(port))
                : Map.of("orderer", port == 0 ? Ports.free() : port);
        Organisation orderer =
                describe(Kind.ORDERERS, "Orderer", topology.ordererDomain(), true, orderers, base, exposure);
        return new Layout(
                topology,
                root,
                root,
                new NetworkDescription(orderer, organisations),
                port == 0 ? 0 : port + 2,
                exposure,
                fablo.isPresent()
                        ? topology.organisations().stream()
                                .map(name -> fablo.get().caPort(port, name))
                                .toList()
                        : caPorts(organisations.size(), port),
                fablo);
    }

    /** Returns the directory with the keys of all organisations. */
    public Path keys() {
        return root.resolve(fablo.isPresent() ? FabloProject.KEYS : ORGANISATIONS);
    }

    public boolean hasTls() {
        return fablo.map(FabloProject::tls).orElse(true);
    }

    /** @param scheme the scheme without TLS */
    String url(String scheme, String host, int port) {
        return scheme + (hasTls() ? "s" : "") + "://" + new Endpoint(host, port);
    }

    /** In {@code test-network}, the CAs have 7054, 8054 and 11054. */
    private static List<Integer> caPorts(int count, int port) throws IOException {
        List<Integer> ports = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ports.add(port == 0 ? Ports.free() : port + 4 + (i == 1 ? 1000 : 2000 * i));
        }
        return List.copyOf(ports);
    }

    public int caPort(Organisation organisation) {
        return caPorts.get(organisations().indexOf(organisation));
    }

    public Layout withScriptsIn(Path directory) {
        return new Layout(topology, root, directory, network, chaincodePort, exposure, caPorts, fablo);
    }

    /** @param ports the port of each node, by its host name within the domain */
    private static Organisation describe(
            Kind kind,
            String name,
            String domain,
            boolean nodeOus,
            Map<String, Integer> ports,
            Path base,
            Exposure exposure) {
        List<NodeSpec> nodes = ports.keySet().stream()
                .map(node -> new NodeSpec(node + "." + domain, exposure.namesOf(node + "." + domain)))
                .toList();
        OrganisationSpec spec =
                new OrganisationSpec(kind, name, domain, nodeOus, "ca." + domain, SubjectTemplate.defaults(), nodes, 0);
        return Organisation.of(spec, base)
                .withEndpoints(ports.values().stream()
                        .map(port -> new Endpoint(Exposure.LOCALHOST, port))
                        .toArray(Endpoint[]::new));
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

    public List<OrganisationPeer> peers() {
        return organisations().stream()
                .flatMap(organisation -> OrganisationPeer.allOf(organisation).stream())
                .toList();
    }

    public List<OrganisationPeer> peers(ChannelId channel) {
        List<Organisation> members = members(channel);
        return peers().stream()
                .filter(peer -> members.contains(peer.organisation()))
                .toList();
    }

    /** Checks the ports before a channel records them, so that the developer can still choose others. */
    public void requireFreePorts() throws IOException {
        List<InetSocketAddress> addresses = new ArrayList<>(
                List.of(exposure.listening(orderer().endpoint().port()).toListen(), onLoopback(chaincodePort)));
        peers().forEach(peer ->
                addresses.add(exposure.listening(peer.endpoint().port()).toListen()));
        for (InetSocketAddress address : addresses) {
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
