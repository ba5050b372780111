package dev.grapevine.peer;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.generate.SignedEnvelope;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.data.Scope;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.access.KeyValue;
import dev.grapevine.ledger.access.PrivateKeyValue;
import dev.grapevine.ledger.backup.BackupDirectory;
import dev.grapevine.ledger.query.QueryExecution;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.storage.FileDataStorage;
import dev.grapevine.orderer.DevelopmentOrderer;
import dev.grapevine.orderer.OrdererServer;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.RecordedNetwork;
import dev.grapevine.proto.admin.VerifyRequest;
import dev.grapevine.services.ServedChannel;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockMetadataIndex;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.Metadata;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens folders that earlier versions have written, of a node and of the development orderer. */
@Tag("system")
class EarlierVersionsTest {
    @TempDir
    Path folder;

    private final NodeResources resources = NodeResources.create(2, 2);

    @ParameterizedTest
    @CsvSource({
        "2fb3ea50, third, 11, 55bbed075610990d74eca4b2e56646173fec7aa2a9693996f117fedaf0eb0075,"
                + " 09f969545f19df2acb5f94998e86eef4ad15547d293604199b3529ad40500f88",
        "260ac256, recorded, 10, 9a4486224cf421da8035669cfcf97e2afc5db2128c29d9fbfd610d6a605d43ab,"
                + " 5281ea1bd169d2a73544d34bf3cbd7bb16ac83b795db7db7532e29ffa3e79fc9",
        "4ffc1cf2, third, 17, 2806fc0242ad5b1f2c2615f6285f1c131930b81dde592f26520e2241931a12a2,"
                + " b38b8e24c6045c81e4696db41947bab415bfb7b2035cfbdd5f19b92a3880055b",
        "72075693, third, 10, 5170575f3b40ba9e34c9d492536b707071e9971e8157f4712f38d63edde746ff,"
                + " 7c1cff0284c1809207048417ef683c39b239622bd666f08c4d2c42e287c1fe1c",
        "129d1f18, third, 10, 5170575f3b40ba9e34c9d492536b707071e9971e8157f4712f38d63edde746ff,"
                + " 7c1cff0284c1809207048417ef683c39b239622bd666f08c4d2c42e287c1fe1c",
    })
    void haveAllThatWasStoredAndGoOn(String version, ChannelId channel, int height, String hash, String commitHash)
            throws Exception {
        RecordedNetwork.unpack("releases/" + version + ".zip", folder);
        try (resources;
                OrdererServer orderer = startOrderer();
                GossipPeer peer = GossipPeer.create(options("node", "Org1MSP"), resources, Meters.NONE)) {
            peer.start().join();

            assertThat(peer.channels()).containsExactly(channel);
            ByteString previous = ByteString.EMPTY;
            for (int number = 0; number < height; number++) {
                Block ordered = ordered(channel, number);
                Block stored = peer.block(channel, number).join().orElseThrow();
                assertThat(stored.getHeader()).isEqualTo(ordered.getHeader());
                assertThat(stored.getData()).isEqualTo(ordered.getData());
                assertThat(ordered.getHeader().getDataHash()).isEqualTo(BlockHash.ofData(stored));
                assertThat(ordered.getHeader().getPreviousHash()).isEqualTo(previous);
                previous = BlockHash.ofHeader(ordered.getHeader());
            }
            assertThat(Hex.of(previous)).isEqualTo(hash);
            eventually(() -> assertThat(commitHash(peer, channel, height - 1)).isEqualTo(commitHash));

            submit(channel, orderer.port());
            peer.addBlock(channel, height, ordered(channel, height).toByteString())
                    .join()
                    .value();

            eventually(() -> assertThat(commitHash(peer, channel, height)).hasSize(64));
            assertIntact(peer);
        }
    }

    private static void assertIntact(GossipPeer peer) throws IOException {
        VerifyRequest unlimited =
                VerifyRequest.newBuilder().setMebibytesPerSecond(0).build();
        assertThat(peer.admin().verify(unlimited, Progress.NONE).join().getLedgersList())
                .isNotEmpty()
                .allSatisfy(ledger -> assertThat(ledger.getDamageList()).isEmpty());
    }

    @Test
    @Tag("full")
    void getTheReasonsForInvalidTransactionsFromARebuild() throws Exception {
        RecordedNetwork.unpack("releases/26373a78.zip", folder);
        ChannelId channel = new ChannelId("third");
        try (resources;
                GossipPeer peer = GossipPeer.create(options("node", "Org1MSP"), resources, Meters.NONE)) {
            peer.start().join();
            Supplier<String> reason = () -> peer.ledger(channel)
                    .explain(new Height(10, 0))
                    .join()
                    .orElseThrow()
                    .reason();
            assertThat(peer.block(channel, 10).join().orElseThrow().getData())
                    .isEqualTo(ordered(channel, 10).getData());
            assertThat(reason.get()).startsWith("This peer has no record of the reason");

            peer.parts().channels().open().find(channel).orElseThrow().ledger().rebuild(0);

            eventually(() -> assertThat(reason.get()).startsWith("The data of the payload"));
        }
    }

    @Test
    void haveWhatIsInNoBlock() throws Exception {
        RecordedNetwork.unpack("releases/260ac256.zip", folder);
        assertThat(new FileDataStorage(folder.resolve("node/data")).loadVotes().getGivenList())
                .hasSize(1);

        try (resources;
                GossipPeer peer = GossipPeer.create(options("node", "Org1MSP"), resources, Meters.NONE)) {
            peer.start().join();

            eventually(() -> assertThat(peer.data(Scope.EVERYBODY).map("routes").get("billing"))
                    .contains(ByteString.copyFromUtf8("10.0.0.1:80")));
            ServedChannel channel =
                    peer.parts().channels().open().find("recorded").orElseThrow();
            assertThat(channel.ledger().snapshots().pending()).containsExactly(1000L);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"72075693", "0e6a277f", "129d1f18", "26373a78", "10fbe766", "ad889ee4"})
    @Tag("full")
    void havePrivateDataAndIndexes(String version) throws Exception {
        RecordedNetwork.unpack("releases/" + version + ".zip", folder);
        PeerOptions options = options("node", "Org1MSP").with("ledger.state.stateDatabase", StateDatabase.COUCHDB);
        try (resources;
                GossipPeer peer = GossipPeer.create(options, resources, Meters.NONE)) {
            peer.start().join();

            ServedChannel channel = peer.parts().channels().open().find("third").orElseThrow();
            ChannelLedger ledger = channel.readable();
            assertThat(ledger.query("notes", "{\"selector\":{\"n\":2}}", 10, "")
                            .join()
                            .results())
                    .map(KeyValue::key)
                    .containsExactly("a");
            // Its indexes have sort keys of an earlier version, and are built again.
            eventually(() -> assertThat(ledger.query("notes", "{\"selector\":{\"n\":2}}", 10, "")
                            .join()
                            .execution())
                    .extracting(QueryExecution::access, QueryExecution::results)
                    .containsExactly(QueryExecution.Access.INDEX, 1L));
            assertThat(channel.ledger().indexes().catalog().of("notes").indexes())
                    .hasSize(2);
            assertThat(ledger.getPrivate("notes", "prices", "a").join()).isPresent();
            assertThat(ledger.getPrivate("notes", "prices", "gone").join()).isEmpty();
            assertThat(channel.ledger().privateData().orElseThrow().missing(null, 10))
                    .map(set -> set.id().block())
                    .containsExactly(8L);
            assertThat(ledger.history("notes", "large", 10).join())
                    .map(change -> change.value().size())
                    .containsExactly(3000);
            assertIntact(peer);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "01b12758, false, 5602ddd8071280d0620e848464fcef1a53b9b0cbb971edba236a331c05f0f9e0",
        "01b12758, true, 5602ddd8071280d0620e848464fcef1a53b9b0cbb971edba236a331c05f0f9e0",
        "3b493863, true, b0a3de4cd6121ea2c9e146260f0391d30fc5a68efa999ee53de207fb0deb69b1",
        "7518f620, true, a274d36ce7c85352db086f0456e286fd6fc5fe3ebd07b75f52c3a9cd1393d60e",
    })
    @Tag("full")
    void havePrunedLedgersAndBackups(String version, boolean fromBackup, String hash) throws Exception {
        RecordedNetwork.unpack("releases/" + version + ".zip", folder);
        if (fromBackup) {
            Path old = Files.move(folder.resolve("node/data"), folder.resolve("old"));
            BackupDirectory backups = new BackupDirectory(old.resolve("backups"));
            StoppedPeer.restore(backups.root(), 1, folder.resolve("node/data"), Progress.NONE);
            Files.delete(LedgerFile.PRE_RESET_HEIGHT.in(folder.resolve("node/data"), new ChannelId("third")));
        }
        PeerOptions options = options("node", "Org1MSP").with("ledger.state.stateDatabase", StateDatabase.COUCHDB);
        try (resources;
                GossipPeer peer = GossipPeer.create(options, resources, Meters.NONE)) {
            peer.start().join();
            ServedChannel channel = peer.parts().channels().open().find("third").orElseThrow();
            ChannelLedger ledger = channel.readable();

            assertThat(channel.chain().first()).isEqualTo(14);
            assertThat(Hex.of(channel.chain().info().currentHash())).isEqualTo(hash);
            assertThat(commitHash(peer, channel.id(), 17)).hasSize(64);
            assertThat(ledger.getPrivate("notes", "prices", "a").join()).isPresent();
            assertThat(ledger.history("notes", "a", 10).join())
                    .map(change -> change.value().toStringUtf8())
                    .containsExactly("{\"n\":2}", "{\"n\":1}");
            assertIntact(peer);
        }
    }

    /** The expected values are those that the release has printed into the recording's {@code answers}. */
    @ParameterizedTest
    @CsvSource({"3b493863, 3.1.6", "7518f620, ''", "7518f620, 3.1.6"})
    void theLastReleasesOpenWholeAndGoOn(String version, String fabric) throws Exception {
        RecordedNetwork.unpack("releases/" + version + ".zip", folder);
        ChannelId channel = new ChannelId("third");
        PeerOptions options = options("node", "Org1MSP")
                .with("ledger.state.stateDatabase", "CouchDB")
                .with("ledger.fabricRelease", fabric);
        try (resources;
                OrdererServer orderer = startOrderer();
                GossipPeer peer = GossipPeer.create(options, resources, Meters.NONE)) {
            peer.start().join();
            ChannelLedger ledger = peer.ledger(channel);

            for (int number = 14; number < 18; number++) {
                Block stored = peer.block(channel, number).join().orElseThrow();
                assertThat(stored.getHeader())
                        .isEqualTo(ordered(channel, number).getHeader());
                assertThat(stored.getData()).isEqualTo(ordered(channel, number).getData());
            }
            assertThat(ledger.range("notes", "", "", 10).join())
                    .map(entry -> entry.key() + "=" + entry.value().toStringUtf8())
                    .containsExactly("a={\"n\":2}", "b=text", "c={\"n\":1}", "gone=secret");
            assertThat(ledger.rangePrivate("notes", "prices", "", "", 10).join())
                    .map(PrivateKeyValue::key)
                    .containsExactly("a", "b", "c");
            assertThat(ledger.history("notes", "a", 10).join())
                    .map(change -> change.value().toStringUtf8())
                    .containsExactly("{\"n\":2}", "{\"n\":1}");
            assertThat(ledger.query("notes", "{\"selector\":{\"n\":{\"$gt\":0}},\"sort\":[\"n\"]}", 10, "")
                            .join()
                            .results())
                    .map(KeyValue::key)
                    .containsExactly("c", "a");
            eventually(() -> assertThat(peer.data(Scope.organisation(new MspId("Org1MSP")))
                            .map("towns")
                            .get("ch"))
                    .contains(ByteString.copyFromUtf8("Zürich")));

            submit(channel, orderer.port());
            peer.addBlock(channel, 18, ordered(channel, 18).toByteString())
                    .join()
                    .value();

            eventually(() -> assertThat(commitHash(peer, channel, 18)).hasSize(64));
            assertIntact(peer);
        }
    }

    private OrdererServer startOrderer() throws IOException {
        SigningIdentity self =
                options("crypto/orderer", "OrdererMSP").nodeOptions().identity();
        return OrdererServer.start(
                DevelopmentOrderer.open(folder.resolve("orderer"), self, SignatureProvider.fastest()),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                Optional.empty(),
                resources);
    }

    /** Somebody who has a folder {@code msp} in this one; a peer that gets blocks only if it is handed them. */
    private PeerOptions options(String owner, String mspId) throws IOException {
        Path files = folder.resolve(owner);
        return PeerOptions.embedded(
                        files.resolve("msp"), new MspId(mspId), TestNetwork.freeAddress(), files.resolve("data"))
                .withoutTls()
                .with("peer.gossip.useLeaderElection", false);
    }

    private Block ordered(ChannelId channel, int number) throws IOException {
        return Block.parseFrom(Files.readAllBytes(folder.resolve("orderer/" + channel + "/" + number + ".block")));
    }

    private void submit(ChannelId channel, int port) throws IOException {
        ManagedChannel orderer = NettyChannelBuilder.forAddress(
                        InetAddress.getLoopbackAddress().getHostAddress(), port)
                .usePlaintext()
                .build();
        try {
            SigningIdentity administrator =
                    options("crypto/admin", "Org1MSP").nodeOptions().identity();
            TestNetwork.submit(
                    orderer,
                    SignedEnvelope.of(
                            channel,
                            HeaderType.ENDORSER_TRANSACTION,
                            ByteString.copyFromUtf8("one more, which is stored compressed".repeat(100)),
                            administrator));
        } finally {
            orderer.shutdownNow();
        }
    }

    /** Covers what was decided about all transactions up to that block; empty until they are validated. */
    private static String commitHash(GossipPeer peer, ChannelId channel, int number) throws IOException {
        Optional<Block> block = peer.block(channel, number).join();
        return block.isEmpty()
                ? ""
                : Hex.of(Metadata.parseFrom(block.get().getMetadata().getMetadata(BlockMetadataIndex.COMMIT_HASH_VALUE))
                        .getValue());
    }
}
