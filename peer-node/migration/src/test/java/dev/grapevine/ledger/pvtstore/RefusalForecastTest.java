package dev.grapevine.ledger.pvtstore;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.ORG1;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.ORG2;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.SECRET;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.collection;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.set;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.Policies;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.migration.takeover.GoBlockFile;
import dev.grapevine.migration.takeover.GoDatabases;
import dev.grapevine.migration.takeover.GoPeerChains;
import dev.grapevine.migration.takeover.RefusalForecast;
import dev.grapevine.migration.takeover.RefusalForecast.Refusal;
import dev.grapevine.proto.MspId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The reads that will fail after a takeover are known from the Go peer's files. */
class RefusalForecastTest {
    private final Path folder;
    private final Map<ByteString, ByteString> privateRows = new HashMap<>();
    private final Map<ByteString, ByteString> definitions = new HashMap<>();
    private final Set<Long> invalid = new HashSet<>();
    private Block first = new HandmadeChannel().genesis();

    @AutoClose
    private final PrivateDataChannel channel;

    RefusalForecastTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        channel = new PrivateDataChannel(Files.createDirectory(folder.resolve("ours")), 1000);
        define(
                1,
                collection("ours", ORG1, ORG2),
                collection("theirs", ORG2),
                collection("short", ORG1).setBlockToLive(3));
    }

    private void define(long block, StaticCollectionConfig.Builder... collections) {
        definitions.put(
                copyFromUtf8("handmade\0slscc\0basic~collection").concat(ByteString.copyFrom(Keys.number(~block))),
                Policies.collections(collections).toByteString());
    }

    /** The key has the block number in reverse order, and the value is a bit set of one word with transaction 0. */
    private Height lacks(Height place, String keyFormat) {
        String key = "handmade\0" + String.format(keyFormat, "\7" + (char) (0xff - place.block()));
        privateRows.put(
                ByteString.copyFrom(key, StandardCharsets.ISO_8859_1),
                ByteString.fromHex("0000000000000001".repeat(2)));
        return place;
    }

    private List<Refusal> forecast() throws IOException {
        GoBlockFile chain = new GoBlockFile(folder, "handmade", first);
        for (long number = first.getHeader().getNumber() + 1; number <= channel.blocks.size(); number++) {
            byte code = (byte) (invalid.contains(number) ? TxValidationCode.MVCC_READ_CONFLICT_VALUE : 0);
            chain.append(
                    chain.next(List.of(channel.blocks.get((int) number - 1))),
                    ByteString.copyFrom(new byte[] {code}),
                    ByteString.EMPTY);
        }
        GoDatabases.writePrivateDataStore(folder, privateRows);
        GoDatabases.writeConfigHistory(folder, definitions);
        return RefusalForecast.of(new GoPeerChains(folder), HandmadeChannel.NAME, Optional.of(new MspId(ORG1)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\4%sbasic\0ours", "\10%sbasic\0ours", "\5basic\0ours\0%s"})
    void namesACollectionOnceWithItsFirstValidMissingWriteSet(String list) throws IOException {
        invalid.add(lacks(channel.writeWithout("ours", SECRET), list).block());
        Height place = lacks(channel.writeWithout("ours", SECRET), list);
        lacks(channel.writeWithout("ours", SECRET), list);

        assertThat(forecast()).singleElement().satisfies(refusal -> {
            assertThat(refusal.reads()).contains("basic/ours", "replays").endsWith("transaction " + place);
            assertThat(refusal.remedy()).contains("handmade/basic/ours in peer.gossip.pvtData.acceptLoss");
        });
    }

    @Test
    void namesNothingThatIsExpiredPurgedOrOfOtherOrganisations() throws IOException {
        Height expiring = lacks(channel.writeWithout("short", SECRET), "\4%sbasic\0short");
        lacks(channel.writeWithout("theirs", SECRET), "\5basic\0theirs\0%s");
        lacks(channel.writeWithout("ours", set("gone", "1")), "\4%sbasic\0ours");
        privateRows.put(
                copyFromUtf8("handmade\0ebasic\0ours\0").concat(Sha256.of(copyFromUtf8("gone"))),
                channel.purge("ours", "gone").toBytes());
        channel.passUntil(expiring.block() + 4);

        assertThat(forecast()).isEmpty();
    }

    @Test
    void namesTheQueriesOfACollectionThatTheOrganisationHasLeft() throws IOException {
        define(channel.write("ours", SECRET).block(), collection("ours", ORG2));
        lacks(channel.writeWithout("ours", SECRET), "\5basic\0ours\0%s");

        assertThat(forecast()).map(Refusal::reads).singleElement().asString().contains("no longer a member");
    }

    @Test
    void namesTheHistoryAndTheMissingValuesOfASnapshot() throws IOException {
        Height place = lacks(channel.writeWithout("ours", SECRET), "\4%sbasic\0ours");
        channel.passUntil(5);
        first = first.toBuilder()
                .setHeader(first.getHeader().toBuilder().setNumber(4))
                .build();

        assertThat(forecast())
                .satisfiesExactly(
                        history -> assertThat(history.key()).isEqualTo("ledger.history.acceptIncomplete"),
                        values -> assertThat(values.reads()).endsWith("transaction " + place));
    }
}
