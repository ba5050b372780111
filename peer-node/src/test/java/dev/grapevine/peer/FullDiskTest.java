package dev.grapevine.peer;

import static dev.grapevine.node.Await.eventually;
import static dev.grapevine.proto.health.Provoked.assertRaised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.privatedata.Kept;
import dev.grapevine.ledger.privatedata.PrivateLedger;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.node.NodeResources;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.RecordedNetwork;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.health.Provokes;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWrite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The disk fails while a peer stores the private data of an endorsement, in a channel that gets no blocks. */
@Tag("system")
@EnabledOnOs(OS.LINUX)
class FullDiskTest {
    private static final ChannelId CHANNEL = new ChannelId("other");

    @TempDir
    private Path folder;

    private final List<Path> obstacles = new ArrayList<>();
    private int transactions;

    @AfterEach
    void freeTheDisk() throws IOException {
        for (Path obstacle : obstacles) {
            Files.deleteIfExists(obstacle);
        }
        obstacles.clear();
    }

    @Test
    @Provokes("unwritable")
    void thePeerIsUnhealthyAndRecoversWithoutABlock() throws IOException {
        RecordedNetwork.unpack("go-peer/crypto.zip", folder);
        RecordedNetwork.unpack("go-peer/v3.1.5.zip", folder.resolve("data"));
        Path msp = folder.resolve("crypto/peerOrganizations/org1.lab/peers/peer0.org1.lab/msp");
        PeerOptions options = PeerOptions.embedded(
                        msp, new MspId("Org1MSP"), TestNetwork.freeAddress(), folder.resolve("data"))
                .withoutTls();
        try (NodeResources resources = NodeResources.create(1, 2);
                GossipPeer peer = GossipPeer.create(options, resources, Meters.NONE)) {
            peer.start().join();
            RocksLedger ledger =
                    peer.parts().channels().open().find(CHANNEL).orElseThrow().ledger();
            PrivateLedger privateData = ledger.privateData().orElseThrow();
            eventually(() -> assertThat(folder.resolve("data/ledgers/other/transient-store-taken"))
                    .exists());
            fillTheDisk(privateData);

            assertThatThrownBy(() -> endorse(privateData, 10)).hasCauseInstanceOf(LedgerException.class);
            assertThat(peer.health().join().toString()).contains("channel other", "cannot be written");
            assertRaised("unwritable", peer.findings().join());

            freeTheDisk();
            eventually(() -> assertThat(peer.health().join().toString()).doesNotContain("cannot be written"));
            endorse(privateData, 10);
        }
    }

    /** A large write makes RocksDB begin a new log, which is /dev/full here. A sparse log leaves no room to reopen the database. */
    private void fillTheDisk(PrivateLedger privateData) throws IOException {
        Path chain = folder.resolve("data/ledgers/other/chain");
        for (int number = 2; number < 100; number++) {
            Path log = chain.resolve("%06d.log".formatted(number));
            if (Files.notExists(log)) {
                obstacles.add(Files.createSymbolicLink(log, Path.of("/dev/full")));
            }
        }
        obstacles.add(chain.resolve("999999.log"));
        try (RandomAccessFile sparse =
                new RandomAccessFile(chain.resolve("999999.log").toFile(), "rw")) {
            sparse.setLength(2 * Files.getFileStore(chain).getTotalSpace());
        }
        assertThatThrownBy(() -> {
                    endorse(privateData, 16 << 20);
                    endorse(privateData, 10);
                })
                .hasCauseInstanceOf(LedgerException.class);
    }

    private void endorse(PrivateLedger privateData, int bytes) {
        KVRWSet writes = KVRWSet.newBuilder()
                .addWrites(KVWrite.newBuilder().setKey("key").setValue(ByteString.copyFrom(new byte[bytes])))
                .build();
        PrivateWriteSet set = new PrivateWriteSet(
                ByteString.copyFromUtf8("transaction" + transactions++),
                new Space(ByteString.copyFromUtf8("basic"), ByteString.copyFromUtf8("prices")),
                writes.toByteString(),
                0,
                Optional.empty());
        CompletableFuture<Verdict<Kept>> kept = new CompletableFuture<>();
        privateData.keepEndorsed(set, (verdict, failure) -> {
            if (failure == null) {
                kept.complete(verdict);
            } else {
                kept.completeExceptionally(failure);
            }
        });
        assertThat(kept.join().isAccepted()).isTrue();
    }
}
