package dev.grapevine.laboratory.bench.network;

import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.OrdererClient;
import dev.grapevine.crypto.config.OrdererSection.BatchLimits;
import dev.grapevine.laboratory.bench.rig.Await;
import dev.grapevine.laboratory.bench.rig.Mode;
import dev.grapevine.laboratory.bench.rig.Network;
import dev.grapevine.laboratory.bench.rig.Orderers;
import dev.grapevine.laboratory.bench.rig.Peer;
import dev.grapevine.laboratory.bench.rig.Place;
import dev.grapevine.laboratory.bench.rig.RunOptions;
import dev.grapevine.laboratory.bench.rig.Testbed;
import dev.grapevine.laboratory.bench.rig.ValidChains;
import dev.grapevine.ledger.compose.DefinedChaincode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Envelope;

/** An orderer and a static leader at the near site, and at the far site that leader's follower and a lone peer that pulls for itself. */
final class DistantPeers implements AutoCloseable {
    static final int LEADER = 0;
    static final int FOLLOWER = 1;
    static final int LONE = 2;
    static final int PEERS = 3;

    /** The channels 1 to 10 have one transaction in each block. The channel 0 serves gateway clients. */
    static final int LAST_CHANNEL = 10;

    private static final BatchLimits SINGLE = new BatchLimits(1, 10 << 20, 10 << 20, Duration.ofSeconds(2));
    private static final int VALUES = 20;
    private static final int VALUE_BYTES = 100_000;

    private final ValidChains chain;
    private final Network network;
    private final Connection broadcasts;

    /** Starts the orderer, but no peer. */
    DistantPeers(Path directory, Testbed testbed, Mode mode, RunOptions programs) throws IOException {
        List<Place> places = new ArrayList<>();
        for (int peer = 0; peer < PEERS; peer++) {
            places.add(testbed.place(peer, 1, peer));
        }
        List<BatchLimits> channels = new ArrayList<>(List.of(Testbed.GATEWAY_BATCH));
        channels.addAll(Collections.nCopies(LAST_CHANNEL, SINGLE));
        Path keys = directory.resolve("keys");
        chain = Testbed.generate(keys, testbed.describe(keys, 1, PEERS), places, channels);
        network = new Network(chain, directory, programs.goOrderer());
        for (int peer = 0; peer < PEERS; peer++) {
            Map<String, String> settings = Map.of(
                    "CORE_PEER_GOSSIP_BOOTSTRAP",
                    places.get(peer == FOLLOWER ? LEADER : peer).endpoint().toString(),
                    "CORE_PEER_GOSSIP_USELEADERELECTION",
                    "false",
                    "CORE_PEER_GOSSIP_ORGLEADER",
                    String.valueOf(peer != FOLLOWER));
            network.addQuietGateway(places.get(peer), programs.program(mode), settings);
        }
        broadcasts = chain.connectToOrderer("User1");
    }

    Network network() {
        return network;
    }

    Peer start(int number) {
        Peer peer = network.peers().get(number);
        peer.start();
        return peer;
    }

    /** Has the chaincode's definition ordered, and returns transactions of 2 MB with random values for the next blocks. */
    List<Envelope> prepare(int channel, int blocks) {
        DefinedChaincode chaincode = chain.chaincode(ValidChains.channel(channel), chain.user("User1"));
        Orderers.orderFirst(broadcasts, chaincode.definition());
        return Stream.generate(() -> ValidChains.transaction(chaincode, VALUES, VALUE_BYTES))
                .limit(blocks)
                .toList();
    }

    /** Broadcasts transactions at an interval, and waits until the orderer has accepted them. */
    void order(List<Envelope> transactions, Duration interval) {
        try (OrdererClient client = new OrdererClient(broadcasts)) {
            long start = System.nanoTime();
            for (int sent = 0; sent < transactions.size(); sent++) {
                Await.moment(start + sent * interval.toNanos());
                client.submit(transactions.get(sent));
            }
            client.finish();
        }
    }

    @Override
    public void close() {
        broadcasts.close();
        network.close();
    }
}
