package dev.grapevine.ledger.pvtstore;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.SECRET;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.set;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.space;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.takeover.GoDatabases;
import dev.grapevine.ledger.takeover.HandBack;
import dev.grapevine.ledger.takeover.HandBack.Obstacle;
import dev.grapevine.ledger.takeover.HandBack.Omission;
import dev.grapevine.ledger.takeover.HandBack.Summary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stopped peer adds its private data to the transient store of the Go peer that it has replaced. */
class HandBackTest {
    @TempDir
    Path folder;

    private final List<Omission> omissions = new ArrayList<>();
    private PrivateDataChannel channel;
    private Path store;

    @BeforeEach
    void open() throws IOException {
        channel = new PrivateDataChannel(Files.createDirectories(folder.resolve("ledgers/handmade")), 1000);
        store = Files.createDirectories(folder.resolve("transientstore"));
        Files.writeString(store.resolve("CURRENT"), "MANIFEST-000007\n");
        Files.setPosixFilePermissions(store.resolve("CURRENT"), PosixFilePermissions.fromString("rw-r-----"));
        GoDatabases.writeManifest(store.resolve("MANIFEST-000007"), 1L << 40);
    }

    @AfterEach
    void close() {
        channel.close();
    }

    @Test
    void addsOneLogWithTheWriteSetsThatTheGoPeerNeedsAndRepeatsNothing() throws IOException {
        goPeerStoppedAfter(channel.write("ours", SECRET).block(), Map.of());
        KVRWSet large = set("k2", "v".repeat(100_000));
        Height place = channel.write("ours", large);
        channel.push("peer0", "ahead", "ours", SECRET.toByteString(), 300);
        Files.writeString(store.resolve("grapevine-unfinished"), "left by a kill");

        assertThat(handBack()).isEqualTo(new Summary(place.block(), 1, 1, 0, 0, 0, 0));
        assertThat(handBack()).isEqualTo(new Summary(place.block(), 0, 0, 2, 0, 0, 0));

        List<PrivateWriteSet> sets = GoDatabases.uncommitted(folder, HandmadeChannel.NAME);
        assertThat(sets).hasSize(2);
        assertThat(sets.get(0).writes()).isEqualTo(large.toByteString());
        assertThat(sets.get(0).height()).isEqualTo(place.block());
        assertThat(sets.get(0).definition().orElseThrow().getMemberOnlyRead()).isTrue();
        assertThat(sets.get(1))
                .isEqualTo(new PrivateWriteSet(
                        copyFromUtf8("ahead"), space("ours"), SECRET.toByteString(), 300, Optional.empty()));
        assertThat(store.toFile().list()).containsExactlyInAnyOrder("CURRENT", "MANIFEST-000007", "000008.log");
        assertThat(Files.getPosixFilePermissions(store.resolve("000008.log")))
                .isEqualTo(PosixFilePermissions.fromString("rw-r-----"));
        assertThat(GoDatabases.firstSequence(store)).isGreaterThan(1L << 40);
    }

    @Test
    void handsBackNothingThatIsPurgedOrExpiredAndNamesWhatItLeaves() throws IOException {
        Height late = channel.write("ours", set("k0", "late"));
        // The key has the block number in reverse order, and the value is a bit set of one word with transaction 0.
        ByteString missing = copyFromUtf8("handmade\0\4\7")
                .concat(ByteString.copyFrom(new byte[] {(byte) ~late.block()}))
                .concat(copyFromUtf8("basic\0ours"));
        goPeerStoppedAfter(late.block(), Map.of(missing, ByteString.fromHex("0000000000000001".repeat(2))));
        channel.write("short", SECRET);
        Height partly = channel.write("ours", set("k1", "purged", "k2", "current", "k3", "old"));
        channel.push("pending", "ours", SECRET.toByteString());
        channel.purge("ours", "k1");
        channel.write("ours", set("k3", "new"));
        channel.writeWithout("ours", set("k4", "missing"));

        assertThat(handBack()).isEqualTo(new Summary(late.block() + 1, 1, 0, 0, 0, 2, 1));

        assertThat(GoDatabases.uncommitted(folder, HandmadeChannel.NAME))
                .extracting(PrivateWriteSet::writes)
                .containsExactly(set("k3", "new").toByteString());
        assertThat(omissions)
                .containsExactly(
                        new Omission(new SetId(late, space("ours")), Obstacle.ALREADY_COMMITTED, 1),
                        new Omission(new SetId(partly, space("ours")), Obstacle.PARTLY_PURGED, 1));
    }

    @Test
    void findsTheTransactionsOfPrunedBlocksButNotOfRemovedOnes() throws IOException {
        PrivateDataChannel.Proposed first =
                channel.propose(PrivateDataChannel.basic().writePrivate("ours", SECRET));
        channel.push(first.id(), "ours", SECRET.toByteString());
        Height pruned = channel.commit(first);
        channel.passUntil(pruned.block() + 1);
        Height removed = channel.write("ours", set("k2", "removed"));
        channel.rollBack(removed.block());
        channel.chain.prune(
                channel.chain.lastBlock(pruned.block()), Optional.of(channel.chain.load(0)), (open, batch) -> {});

        assertThat(handBack()).isEqualTo(new Summary(0, 1, 0, 0, 1, 0, 0));

        assertThat(GoDatabases.uncommitted(folder, HandmadeChannel.NAME))
                .extracting(PrivateWriteSet::transaction)
                .containsExactly(copyFromUtf8(first.id()));
        assertThat(omissions).containsExactly(new Omission(new SetId(removed, space("ours")), Obstacle.NO_BLOCK, 1));
    }

    @Test
    void refusesADirectoryWithoutAGoPeer() {
        assertThatThrownBy(() -> new HandBack(folder.resolve("ledgers")))
                .hasMessageStartingWith("there is no transient store of a Go peer in");
    }

    private void goPeerStoppedAfter(long block, Map<ByteString, ByteString> more) throws IOException {
        Map<ByteString, ByteString> rows = new HashMap<>(more);
        rows.put(copyFromUtf8("handmade\0\1"), ByteString.copyFrom(new byte[] {(byte) block}));
        GoDatabases.writePrivateDataStore(folder, rows);
    }

    private Summary handBack() throws IOException {
        channel.close();
        HandBack handBack = new HandBack(folder);
        assertThat(handBack.channels()).containsExactly(HandmadeChannel.NAME);
        return handBack.run(HandmadeChannel.NAME, omissions::add);
    }
}
