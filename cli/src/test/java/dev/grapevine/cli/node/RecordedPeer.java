package dev.grapevine.cli.node;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.server.Ports;
import dev.grapevine.peer.GossipPeer;
import dev.grapevine.peer.PeerOptions;
import dev.grapevine.peer.config.PeerConfiguration;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.RecordedNetwork;
import dev.grapevine.proto.admin.ChannelCondition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The {@code core.yaml}, keys and data directory of a recorded Go peer with 31 blocks of {@code lab} and 4 of {@code other}. */
record RecordedPeer(Path directory) {
    static final ChannelId LAB = new ChannelId("lab");

    private static final String ORGANISATION = "crypto/peerOrganizations/org1.lab";

    static RecordedPeer unpack(Path directory) throws IOException {
        RecordedPeer peer = new RecordedPeer(directory);
        RecordedNetwork.unpack("go-peer/crypto.zip", directory);
        RecordedNetwork.unpack("go-peer/v3.1.5.zip", peer.data());
        Files.writeString(peer.coreYaml(), """
            peer:
              address: 127.0.0.1:%1$d
              listenAddress: 127.0.0.1:%1$d
              localMspId: Org1MSP
              mspConfigPath: %3$s/peers/peer0.org1.lab/msp
              fileSystemPath: data
              tls: {enabled: false}
              readiness: {ignoreChannels: []}
            operations: {listenAddress: 127.0.0.1:%2$d}
            ledger: {backups: {rootDir: vault}}
            """.formatted(Ports.free(), Ports.free(), ORGANISATION));
        return peer;
    }

    Path data() {
        return directory.resolve("data");
    }

    Path coreYaml() {
        return directory.resolve("core.yaml");
    }

    PeerConfiguration configuration() {
        return NodeCommand.read(coreYaml(), Map.of());
    }

    /** Starts the peer without an operations endpoint. */
    GossipPeer begin(NodeResources resources) throws IOException {
        GossipPeer peer = GossipPeer.create(PeerOptions.of(configuration()), resources, Meters.NONE);
        peer.start().join();
        return peer;
    }

    /** Starts the peer, and waits until it has finished the takeover. */
    GossipPeer start(NodeResources resources) throws IOException {
        GossipPeer peer = begin(resources);
        List<String> passing = Stream.of(Condition.VALIDATING, Condition.SCANNING, Condition.IMPORTING)
                .map(Condition::label)
                .toList();
        for (ChannelId channel : peer.channels()) {
            eventually(() -> assertThat(peer.admin().status(channel).join().getConditionsList())
                    .map(ChannelCondition::getName)
                    .doesNotContainAnyElementsOf(passing));
        }
        return peer;
    }

    /** Runs a command on the running peer as its administrator. */
    CommandRun call(String... command) {
        return CommandRun.of(Stream.concat(
                        Stream.of(command),
                        Stream.of(
                                "--peer="
                                        + configuration()
                                                .node()
                                                .settings()
                                                .discovery()
                                                .get(MembershipKeys.ENDPOINT),
                                "--msp-id=Org1MSP",
                                "--msp-dir=" + directory.resolve(ORGANISATION + "/users/Admin@org1.lab/msp")))
                .toArray(String[]::new));
    }
}
