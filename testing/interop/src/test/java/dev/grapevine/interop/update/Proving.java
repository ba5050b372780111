package dev.grapevine.interop.update;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.cli.console.Input;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.interop.lab.OrderingService;
import dev.grapevine.interop.lab.Organisation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Several real orderers, a Go peer and a Grapevine peer, on which channels come and go. */
final class Proving implements AutoCloseable {
    final FabricNetwork network;
    final List<LabPeer> peers;

    /** The orderers' administrator is first, because it alone may submit in maintenance mode. */
    final List<SigningIdentity> admins = new ArrayList<>();

    final List<SigningIdentity> users = new ArrayList<>();
    final List<SigningIdentity> endorsers = new ArrayList<>();
    private final Map<List<Object>, Connection> connections = new HashMap<>();

    Proving() {
        Map<String, String> environment = new HashMap<>(OrderingService.several());
        environment.putAll(Map.of("LAB_GOSSIP", "false", "LAB_STOCK", "false", "LAB_LOGSPEC", "warning"));
        network = FabricNetwork.prepare("update-survival", environment);
        network.ordering().up();
        peers = List.of(network.peer0(), network.grapevine());
        admins.add(network.orderers().admin());
        for (LabPeer peer : List.of(network.peer0(), network.peer0OfOrg2())) {
            Organisation its = peer.organisation();
            admins.add(its.admin());
            users.addAll(List.of(its.admin(), its.identity(its.user("User1").resolve("msp"))));
            endorsers.add(its.identity(its.peer("peer0").resolve("msp")));
        }
        users.addAll(endorsers);
        users.add(admins.getFirst());
    }

    Connection atPeer(LabPeer peer, SigningIdentity identity) {
        return connect(peer.address(), peer.organisation(), identity);
    }

    List<Connection> atOrderers(SigningIdentity identity) {
        return network.ordering().names().stream()
                .map(name -> connect(network.ordering().address(name), network.orderers(), identity))
                .toList();
    }

    private Connection connect(String address, Organisation server, SigningIdentity identity) {
        return connections.computeIfAbsent(
                List.of(address, identity),
                _ -> Connection.open(address, identity, new TlsFiles(server.tlsAuthority(), null, null)));
    }

    /** Returns a file of each orderer, such as "tls/server.crt". */
    List<ByteString> ofOrderers(String pattern) {
        return IntStream.range(0, network.ordering().names().size())
                .mapToObj(number -> "orderer" + number + ".orderer.lab")
                .map(name -> Input.read(network.orderers()
                        .folder()
                        .resolve("orderers")
                        .resolve(name)
                        .resolve(pattern.replace("*", name))))
                .toList();
    }

    /** Starts all nodes anew, without the earlier channels. */
    void clear() {
        network.peer0().wipe();
        network.grapevine().wipe();
        network.ordering().names().forEach(network.ordering()::wipe);
        disconnect();
        network.ordering().up();
        peers.forEach(LabPeer::start);
    }

    void restartOrderers() {
        network.ordering().names().forEach(network.ordering()::stop);
        disconnect();
        network.ordering().up();
    }

    /** A Grapevine peer is not healthy while one of its channels is in maintenance mode. */
    void restartPeers() {
        peers.forEach(LabPeer::stop);
        disconnect();
        peers.forEach(LabPeer::start);
    }

    private void disconnect() {
        connections.values().forEach(Connection::close);
        connections.clear();
    }

    @Override
    public void close() {
        disconnect();
        network.close();
    }
}
