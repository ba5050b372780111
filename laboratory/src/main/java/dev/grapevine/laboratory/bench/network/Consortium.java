package dev.grapevine.laboratory.bench.network;

import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.laboratory.bench.rig.AsyncGateway;
import dev.grapevine.laboratory.bench.rig.LoadChaincode;
import dev.grapevine.laboratory.bench.rig.Mode;
import dev.grapevine.laboratory.bench.rig.Network;
import dev.grapevine.laboratory.bench.rig.Peer;
import dev.grapevine.laboratory.bench.rig.Place;
import dev.grapevine.laboratory.bench.rig.RunOptions;
import dev.grapevine.laboratory.bench.rig.Sites;
import dev.grapevine.laboratory.bench.rig.Testbed;
import dev.grapevine.laboratory.bench.rig.ValidChains;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Organisations whose peers are all gateways, on the loopback interface or at two sites. */
final class Consortium implements AutoCloseable {
    private static final int VALUE_BYTES = 250;

    private final Network network;
    private List<AsyncGateway> gateways = List.of();

    /** Starts the orderer and the chaincode service. The first peers of all organisations come before their second ones. */
    Consortium(Path directory, Testbed testbed, Mode mode, RunOptions programs, Schedule schedule) throws IOException {
        int organisations = schedule.organisations;
        List<Place> places = new ArrayList<>();
        for (int peer = 0; peer < schedule.peers(); peer++) {
            places.add(testbed.place(peer, peer % organisations + 1, peer / organisations));
        }
        Path keys = directory.resolve("keys");
        NetworkDescription described = testbed.describe(keys, organisations, schedule.peersPerOrganisation());
        // Go peers that dial each other at once across a line never meet, so the far organisations have no anchor
        // peers.
        for (Place anchor :
                places.subList(0, testbed.sites().isPresent() ? Sites.near(organisations) : organisations)) {
            described = described.withAnchorPeers(anchor.organisation(), anchor.endpoint());
        }
        ValidChains chain = Testbed.generate(keys, described, places, List.of(Testbed.GATEWAY_BATCH));
        network = new Network(chain, directory, programs.goOrderer());
        for (int peer = 0; peer < places.size(); peer++) {
            Place sibling = places.get((peer + organisations) % places.size());
            network.addQuietGateway(places.get(peer), programs.program(mode), schedule.variables(sibling));
        }
        network.serve(new LoadChaincode.Writes(1, VALUE_BYTES, VALUE_BYTES), testbed.driverHost());
    }

    /** Starts the peers and deploys the chaincode. */
    void deploy() {
        startPeers();
        network.peers().forEach(network::enter);
        network.define(
                network.chain().network().organisations().size(),
                network.peers().size() - 1);
        Network.awaitService(Workload.ASSETS, gateways, network.peers());
    }

    /** Restarts all peers, and returns the time from their start until a transaction has been committed through each. */
    Duration restart() {
        disconnect();
        network.peers().forEach(peer -> peer.process().stop());
        long start = System.nanoTime();
        startPeers();
        Network.awaitService(Workload.ASSETS, gateways, network.peers());
        return Duration.ofNanos(System.nanoTime() - start);
    }

    private void startPeers() {
        network.peers().forEach(Peer::start);
        network.peers().forEach(Peer::awaitPort);
        gateways = AsyncGateway.atEach(network.peers());
    }

    Network network() {
        return network;
    }

    List<AsyncGateway> gateways() {
        return gateways;
    }

    private void disconnect() {
        gateways.forEach(gateway -> gateway.connection().close());
        gateways = List.of();
    }

    @Override
    public void close() {
        disconnect();
        network.close();
    }
}
