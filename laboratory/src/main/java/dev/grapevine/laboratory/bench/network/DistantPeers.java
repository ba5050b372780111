package dev.grapevine.laboratory.bench.network;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.OrdererClient;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.cli.console.Input;
import dev.grapevine.crypto.config.OrdererSection.BatchLimits;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.laboratory.bench.MeasuredPeer;
import dev.grapevine.laboratory.bench.ValidChains;
import dev.grapevine.laboratory.bench.processes.Await;
import dev.grapevine.laboratory.bench.processes.Mode;
import dev.grapevine.laboratory.bench.processes.Orderers;
import dev.grapevine.laboratory.bench.processes.RunOptions;
import dev.grapevine.laboratory.bench.processes.Sites;
import dev.grapevine.laboratory.bench.processes.Testbed;
import dev.grapevine.laboratory.bench.processes.Traffic;
import dev.grapevine.ledger.compose.DefinedChaincode;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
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
    private final List<GatewayPeer> peers = new ArrayList<>();
    private final Orderers.Running orderer;
    private final Connection broadcasts;

    /** Starts the orderer, but no peer. */
    DistantPeers(Path directory, Sites sites, Mode mode, RunOptions programs) throws IOException {
        Endpoint ordering = new Endpoint(Sites.ORDERER, Ports.free());
        Path keys = directory.resolve("keys");
        NetworkDescription network = NetworkDescription.local(keys, 1, PEERS).withOrderers(ordering);
        network.generate();
        chain = new ValidChains(keys, network);
        ByteString raft = Testbed.raft(ordering, Testbed.certify(network.orderer(), ordering.host()));
        for (int number = 0; number <= LAST_CHANNEL; number++) {
            ChannelId channel = ValidChains.channel(number);
            var profile = network.profile(channel)
                    .withConsensusMetadata(raft)
                    .withBatch(number == 0 ? Consortium.BATCH : SINGLE);
            Files.write(chain.genesis(channel), GenesisBlock.of(profile).toByteArray());
        }
        for (int peer = 0; peer < PEERS; peer++) {
            MeasuredPeer.Place bootstrap = sites.namespaces().place(peer == FOLLOWER ? LEADER : peer);
            Map<String, String> settings = Map.of(
                    "CORE_PEER_GOSSIP_BOOTSTRAP",
                    bootstrap.host() + ":" + bootstrap.port(),
                    "CORE_PEER_GOSSIP_USELEADERELECTION",
                    "false",
                    "CORE_PEER_GOSSIP_ORGLEADER",
                    String.valueOf(peer != FOLLOWER));
            peers.add(new GatewayPeer(
                    chain,
                    1,
                    sites.namespaces().place(peer),
                    sites.namespaces().inside(peer, List.of()),
                    mode,
                    programs.goPeer(),
                    settings));
        }
        orderer = Orderers.start(programs.goOrderer(), chain, ordering, directory.resolve("orderer"));
        broadcasts = Connection.open(
                ordering.toString(),
                chain.user("User1"),
                new TlsFiles(network.orderer().tlsCa(), null, null));
    }

    ValidChains chain() {
        return chain;
    }

    GatewayPeer start(int peer) {
        peers.get(peer).process().start();
        return peers.get(peer);
    }

    void join(GatewayPeer peer, int channel) {
        peer.awaitPort();
        try (Connection admin = peer.connectAsAdmin()) {
            new PeerClient(admin).join(Input.read(chain.genesis(ValidChains.channel(channel))));
        }
    }

    /** Has the chaincode's definition ordered, and returns transactions of 2 MB with random values for the next blocks. */
    List<Envelope> prepare(int channel, int blocks) {
        DefinedChaincode chaincode = chain.chaincode(ValidChains.channel(channel), chain.user("User1"));
        Traffic.orderFirst(broadcasts, chaincode.definition());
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
        peers.forEach(peer -> peer.process().stop());
        broadcasts.close();
        orderer.close();
    }
}
