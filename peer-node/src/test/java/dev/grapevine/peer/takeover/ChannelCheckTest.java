package dev.grapevine.peer.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.google.protobuf.Message;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.snapshot.LastBlock;
import dev.grapevine.ledger.snapshot.SnapshotWriter;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.store.StoreView;
import dev.grapevine.migration.takeover.GoBlockFile;
import dev.grapevine.migration.takeover.GoPeerSurvey;
import dev.grapevine.node.doctor.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.LongAdder;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.ledger.rwset.NsReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.TxReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWrite;
import org.hyperledger.fabric.protos.peer.ChaincodeData;
import org.hyperledger.fabric.protos.peer.lifecycle.ChaincodeEndorsementInfo;
import org.hyperledger.fabric.protos.peer.lifecycle.ChaincodeValidationInfo;
import org.hyperledger.fabric.protos.peer.lifecycle.StateData;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The features of a Go peer's chain that stand in the way of a takeover. */
class ChannelCheckTest {
    @TempDir
    private Path data;

    private final HandmadeChannel channel = new HandmadeChannel();
    private GoBlockFile chain;

    @BeforeEach
    void join() throws IOException {
        chain = new GoBlockFile(data, "handmade", channel.genesis());
    }

    private List<String> findings() throws IOException {
        return new GoPeerSurvey(data, data.resolve("snapshots"))
                .channels((name, block) -> {}, bytes -> {}).stream()
                        .flatMap(survey -> new ChannelCheck(survey, data).run().stream())
                        .map(Finding::text)
                        .toList();
    }

    @Test
    void onlyBlocksThatCompressWellLowerTheEstimateOfSpace() throws IOException {
        long before = savedBytes();
        byte[] noise = new byte[100_000];
        new Random(1).nextBytes(noise);

        write("shop", ByteString.copyFromUtf8("random"), BytesValue.of(ByteString.copyFrom(noise)));
        assertThat(savedBytes()).isEqualTo(before);
        write("shop", ByteString.copyFromUtf8("zeros"), BytesValue.of(ByteString.copyFrom(new byte[100_000])));
        assertThat(savedBytes() - before).isBetween(90_000L, 105_000L);
    }

    private long savedBytes() throws IOException {
        LongAdder saved = new LongAdder();
        new GoPeerSurvey(data, data.resolve("snapshots")).channels((name, block) -> {}, saved::add);
        return saved.sum();
    }

    private void configure(Envelope transaction) throws IOException {
        channel.commit(transaction);
        chain.append(List.of(transaction));
    }

    private void require(String capability) throws IOException {
        configure(channel.applicationCapability(capability));
    }

    private void write(String namespace, ByteString key, Message value) throws IOException {
        KVRWSet writes = KVRWSet.newBuilder()
                .addWrites(KVWrite.newBuilder().setKeyBytes(key).setValue(value.toByteString()))
                .build();
        TxReadWriteSet results = TxReadWriteSet.newBuilder()
                .addNsRwset(NsReadWriteSet.newBuilder().setNamespace(namespace).setRwset(writes.toByteString()))
                .build();
        chain.append(List.of(channel.draft(namespace, results).endorsedBy(List.of(HandmadeChannel.PEER1))));
    }

    private void define(DefinitionKeys.Field field, Message info) throws IOException {
        write(
                "_lifecycle",
                DefinitionKeys.field("shop", field),
                StateData.newBuilder().setBytes(info.toByteString()).build());
    }

    private void validateWith(String plugin) throws IOException {
        define(
                DefinitionKeys.Field.VALIDATION_INFO,
                ChaincodeValidationInfo.newBuilder().setValidationPlugin(plugin).build());
    }

    @Test
    void idemixIsNoObstacle() throws IOException {
        configure(channel.idemixOrganisation());
        chain.append(List.of(channel.byIdemixClient("shop", ChaincodeChanges.of("shop"))));

        assertThat(findings()).singleElement().asString().startsWith("ok");
    }

    @Test
    void oldCapabilitiesMatterOnlyIfTransactionsWereCommittedUnderThem() throws IOException {
        require("V1_4_2");
        require("V2_5");
        assertThat(findings()).containsExactly("ok     channel handmade can be taken over at height 3");

        require("V1_4_2");
        validateWith("vscc");
        require("V2_5");
        assertThat(findings())
                .satisfiesExactly(
                        first -> assertThat(first)
                                .startsWith("note")
                                .contains("from block 4 on", "V2_0", "Go peer's validation codes"),
                        second -> assertThat(second).startsWith("ok"));
    }

    @Test
    void namesThePluginsOfDefinitions() throws IOException {
        validateWith("strict");
        define(
                DefinitionKeys.Field.ENDORSEMENT_INFO,
                ChaincodeEndorsementInfo.newBuilder()
                        .setEndorsementPlugin("ring")
                        .build());

        assertThat(findings())
                .satisfiesExactly(
                        first -> assertThat(first).contains("WRONG", "validation plugin strict", "Keep the Go peer"),
                        second -> assertThat(second).contains("WRONG", "endorsement plugin ring"));
    }

    @Test
    void aLegacyChaincodeIsAnObstacleWhileItIsInstalledAndNotDefinedAgain() throws IOException {
        write(
                "lscc",
                ByteString.copyFromUtf8("shop"),
                ChaincodeData.newBuilder().setName("shop").setVscc("vscc").build());
        assertThat(findings().get(0)).startsWith("note").contains("legacy lifecycle");

        Files.createFile(Files.createDirectory(data.resolve("chaincodes")).resolve("shop.1.0"));
        assertThat(findings()).singleElement().asString().contains("WRONG", "legacy lifecycle");

        validateWith("vscc");
        assertThat(findings()).singleElement().asString().startsWith("ok");
    }

    @Test
    void aChannelWithoutItsGenesisBlockNeedsASnapshotWhichIsReviewedToo() throws IOException {
        require("V1_4_2");
        Files.write(data.resolve("ledgersData/chains/chains/handmade/blockfile_000000"), new byte[0]);
        assertThat(findings()).singleElement().asString().contains("WRONG", "has no snapshot");

        try (StoreView state = channel.store().view()) {
            ByteString hash = ByteString.copyFrom(new byte[32]);
            SnapshotWriter.write(
                    data.resolve("snapshots/completed/handmade/1"),
                    HandmadeChannel.NAME,
                    new LastBlock(1, hash, hash),
                    state,
                    StateDatabase.LEVELDB,
                    FabricRules.ORIGINAL);
        }
        assertThat(findings()).singleElement().asString().contains("WRONG", "from block 2 on", "V2_0");
    }

    @Test
    void aDamagedBlockEndsOnlyTheCopy() throws IOException {
        validateWith("vscc");
        Path file = data.resolve("ledgersData/chains/chains/handmade/blockfile_000000");
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 20]++;
        Files.write(file, bytes);

        assertThat(findings().get(0)).startsWith("note").contains("block 1 is missing or damaged");
    }
}
