package dev.grapevine.peer;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.pvtstore.ChannelPrivateData;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.node.NodeResources;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.RecordedNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockMetadataIndex;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A peer is started with the identity and the folder of a Go peer. */
@Tag("system")
class GoPeerFolderTest {
    private static final ChannelId LAB = new ChannelId("lab");
    private static final ChannelId OTHER = new ChannelId("other");

    @TempDir
    private Path folder;

    private final NodeResources resources = NodeResources.create(1, 2);

    @AfterEach
    void close() {
        resources.close();
    }

    private Path data() {
        return folder.resolve("data");
    }

    private void unpack(String release) {
        RecordedNetwork.unpack("go-peer/crypto.zip", folder);
        RecordedNetwork.unpack("go-peer/" + release + ".zip", data());
    }

    private GossipPeer start() throws IOException {
        return start(options());
    }

    private PeerOptions options() throws IOException {
        Path msp = folder.resolve("crypto/peerOrganizations/org1.lab/peers/peer0.org1.lab/msp");
        return PeerOptions.embedded(msp, new MspId("Org1MSP"), TestNetwork.freeAddress(), data())
                .withoutTls();
    }

    private GossipPeer start(PeerOptions options) {
        GossipPeer peer = GossipPeer.create(options, resources, Meters.NONE);
        peer.start().join();
        return peer;
    }

    /** The commit hash is the last thing in a record, so the file ends with that of the last block. */
    private void assertJudgedAsByTheGoPeer(GossipPeer peer, ChannelId channel, long last, String headerHash) {
        ByteString file =
                RecordedNetwork.bytes(data().resolve("ledgersData/chains/chains/" + channel + "/blockfile_000000"));
        eventually(() -> {
            Block block = peer.block(channel, last).join().orElseThrow();
            ByteString commitHash = block.getMetadata().getMetadata(BlockMetadataIndex.COMMIT_HASH_VALUE);
            assertThat(Hex.of(BlockHash.ofHeader(block.getHeader()))).isEqualTo(headerHash);
            assertThat(commitHash).isNotEmpty().isEqualTo(file.substring(file.size() - commitHash.size()));
        });
    }

    private Map<Path, ByteString> contents() throws IOException {
        try (Stream<Path> files = Files.walk(data())) {
            return files.filter(Files::isRegularFile).collect(Collectors.toMap(file -> file, RecordedNetwork::bytes));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"v2.5.16", "v3.1.5"})
    void hasItsChannelsWithItsVerdictsAndChangesNoneOfItsFiles(String release) throws IOException {
        unpack(release);
        Map<Path, ByteString> before = contents();

        try (GossipPeer peer = start()) {
            assertThat(peer.channels()).containsExactly(LAB, OTHER);
            assertJudgedAsByTheGoPeer(
                    peer, LAB, 30, "68d1c6798be185460d1be79f3c8634b6dcb548439bdbfd74be734f1567504c22");
            assertJudgedAsByTheGoPeer(
                    peer, OTHER, 3, "4b75a195c58fd46fa8a197f6356f55866bea37600e4ad2e8418fe78a4ba32501");
        }

        assertThat(contents()).containsAllEntriesOf(before);
    }

    /** The Go peer's organisation has approved chaincodes, which is private data that no other peer here could give. */
    @ParameterizedTest
    @ValueSource(strings = {"transientstore", "ledgersData/pvtdataStore"})
    void hasItsPrivateDataFromEitherOfItsStores(String emptied) throws IOException {
        unpack("v3.1.5");
        Files.move(data().resolve(emptied), folder.resolve("aside"));
        ByteString approvedPackage = DefinitionKeys.packageId("prog#1");

        try (GossipPeer peer = start()) {
            ChannelPrivateData privateData = peer.parts()
                    .channels()
                    .open()
                    .find(LAB)
                    .orElseThrow()
                    .ledger()
                    .privateData()
                    .orElseThrow();

            eventually(() -> {
                assertThat(privateData.value(
                                new Space(
                                        ByteString.copyFromUtf8("_lifecycle"),
                                        ByteString.copyFromUtf8("_implicit_org_Org1MSP")),
                                approvedPackage))
                        .hasValueSatisfying(entry ->
                                assertThat(entry.value().toStringUtf8()).contains("prog_1:"));
                assertThat(privateData.missingCounts()).isEmpty();
            });
        }
    }

    /** Leaves a directory that only the Go peer has used. */
    private PeerOptions configuredToJoinOther() throws IOException {
        unpack("v3.1.5");
        Path genesis = folder.resolve("other.block");
        try (GossipPeer peer = start()) {
            Files.write(genesis, peer.block(OTHER, 0).join().orElseThrow().toByteArray());
        }
        Files.move(data(), folder.resolve("aside"));
        unpack("v3.1.5");
        return options().with("peer.setup.channels", genesis);
    }

    @Test
    @Tag("full")
    void setupLeavesAChannelPaused() throws IOException {
        PeerOptions options = configuredToJoinOther();
        RecordedNetwork.unpack("go-peer/v3.1.5-restarted.zip", data());
        Files.delete(data().resolve("ledgersData/ledgerProvider/000001.log"));

        try (GossipPeer peer = start(options)) {
            assertThat(peer.channels()).containsExactly(LAB);
            assertThat(peer.readiness().join().toString()).doesNotContain("channel other");
        }
    }

    @Test
    @Tag("full")
    void setupDoesNotHideAFailedTakeover() throws IOException {
        PeerOptions options = configuredToJoinOther();
        Files.write(data().resolve("ledgersData/chains/chains/other/blockfile_000000"), new byte[0]);

        try (GossipPeer peer = start(options)) {
            assertThat(peer.channels()).containsExactly(LAB);
            assertThat(peer.health().join().toString()).contains("cannot be taken over");
        }
    }

    @Test
    void isNotHealthyWithoutAChannelThatCannotBeTakenOverUntilThatIsLeft() throws IOException {
        unpack("v3.1.5");
        Files.write(data().resolve("ledgersData/chains/chains/other/blockfile_000000"), new byte[0]);

        try (GossipPeer peer = start()) {
            assertThat(peer.health().join().toString()).contains("channel other", "cannot be taken over");

            peer.leave(OTHER).join().value();

            assertThat(peer.health().join().toString()).doesNotContain("channel other");
        }
    }
}
