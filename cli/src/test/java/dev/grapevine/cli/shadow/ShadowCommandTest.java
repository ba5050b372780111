package dev.grapevine.cli.shadow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.generate.BlockSigner;
import dev.grapevine.ledger.ChainSnapshot;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.RecordedChain;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.DefinitionChanges;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.store.StoreView.StateRecord;
import dev.grapevine.migration.takeover.GoBlockFile;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.RecordedNetwork;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockMetadataIndex;
import org.hyperledger.fabric.protos.common.ConfigEnvelope;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.peer.ChaincodeData;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A shadow reads the directory of a Go peer that has the recorded chain. */
@Tag("slow")
class ShadowCommandTest {
    private static final String CHANNEL = RecordedChain.CHANNEL.name();
    private static final List<Block> FIRST = RecordedChain.blocks().subList(0, 60);

    @TempDir
    private Path root;

    private Path goPeer() {
        return root.resolve("go");
    }

    private Path shadow() {
        return root.resolve("shadow");
    }

    private GoBlockFile store(List<Block> blocks) throws IOException {
        Files.createDirectories(goPeer().resolve("ledgersData/stateLeveldb"));
        GoBlockFile file = new GoBlockFile(goPeer(), CHANNEL, blocks.get(0));
        for (Block block : blocks.subList(1, blocks.size())) {
            file.write(block);
        }
        return file;
    }

    private CommandRun run(String... more) {
        return CommandRun.of(Stream.concat(
                        Stream.of(
                                "shadow",
                                "--dir=" + shadow(),
                                "--peer-dir=" + goPeer(),
                                "--once",
                                "--read-rate=0",
                                "--keep-free=0"),
                        Stream.of(more))
                .toArray(String[]::new));
    }

    private static JsonNode channel(CommandRun run) {
        return run.json().path("channels").path(0);
    }

    private static long transactions(List<Block> blocks) {
        return blocks.stream()
                .skip(1)
                .mapToLong(block -> block.getData().getDataCount())
                .sum();
    }

    private static List<Block> withMetadata(int number, BlockMetadataIndex slot, UnaryOperator<ByteString> change) {
        List<Block> blocks = new ArrayList<>(FIRST);
        Block.Builder block = blocks.get(number).toBuilder();
        block.getMetadataBuilder()
                .setMetadata(slot.getNumber(), change.apply(block.getMetadata().getMetadata(slot.getNumber())));
        blocks.set(number, block.build());
        return blocks;
    }

    private static Height firstWith(TxValidationCode code) {
        return FIRST.stream()
                .flatMap(block -> IntStream.range(0, block.getData().getDataCount())
                        .filter(index -> ClaimedVerdict.of(block).codes().byteAt(index) == code.getNumber())
                        .mapToObj(index -> new Height(block.getHeader().getNumber(), index)))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void resumesAndReportsInThreeFormsAndExplains() throws IOException {
        GoBlockFile file = store(FIRST.subList(0, 20));
        assertThat(run().out())
                .startsWith("This peer can switch to Grapevine. The state was not compared.\n")
                .contains("There is no difference in 19 blocks", "Endorsement was not compared");
        for (Block block : FIRST.subList(20, FIRST.size())) {
            file.write(block);
        }

        CommandRun run = run("--json");

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(channel(run).path("compared_blocks").asLong()).isEqualTo(59);
        assertThat(channel(run).path("compared_hashes").asLong()).isEqualTo(59);
        assertThat(channel(run).path("compared_transactions").asLong()).isEqualTo(transactions(FIRST));
        assertThat(channel(run).path("contention").path("keys")).isNotEmpty();
        assertThat(List.of("report.txt", "report.html"))
                .allSatisfy(name ->
                        assertThat(shadow().resolve(name)).content().contains("There is no difference in 59 blocks"));
        assertThat(new ObjectMapper().readTree(shadow().resolve("report.json").toFile()))
                .isEqualTo(run.json());
        assertThat(CommandRun.of(
                                "ledger",
                                "explain",
                                "--shadow=" + shadow(),
                                "-c",
                                CHANNEL,
                                firstWith(TxValidationCode.MVCC_READ_CONFLICT).toString())
                        .out())
                .contains("MVCC_READ_CONFLICT", "The transaction read the key");
    }

    @Test
    void aPlantedCodeIsReportedWithItsBlockInEveryLaterRun() throws IOException {
        Height conflict = firstWith(TxValidationCode.MVCC_READ_CONFLICT);
        List<Block> planted = withMetadata((int) conflict.block(), BlockMetadataIndex.TRANSACTIONS_FILTER, codes -> {
            byte[] changed = codes.toByteArray();
            changed[(int) conflict.transaction()] = TxValidationCode.BAD_RWSET_VALUE;
            return ByteString.copyFrom(changed);
        });
        store(planted);

        for (CommandRun run : List.of(run("--json"), run("--json"))) {
            JsonNode difference = channel(run).path("differences").path(0);
            assertThat(run.exitCode()).isEqualTo(1);
            assertThat(channel(run).path("height").asLong()).isEqualTo(60);
            assertThat(channel(run).path("different_blocks").asLong()).isEqualTo(1);
            assertThat(difference.path("texts").path(0).asText())
                    .contains(
                            "Transaction " + conflict,
                            "BAD_RWSET on the Go peer, and MVCC_READ_CONFLICT on Grapevine",
                            "read the key");
            assertThat(Block.parseFrom(
                            Files.readAllBytes(Path.of(difference.path("saved").asText()))))
                    .isEqualTo(planted.get((int) conflict.block()));
        }
    }

    @Test
    void theReportStaysSmallHoweverManyTransactionsDiffer() throws IOException {
        GoBlockFile file = store(FIRST.subList(0, 2));
        Envelope malformed = Envelope.newBuilder()
                .setPayload(ByteString.copyFromUtf8("malformed"))
                .build();
        byte[] codes = new byte[700];
        Arrays.fill(codes, (byte) TxValidationCode.BAD_RWSET_VALUE);
        for (int block = 0; block < 3; block++) {
            file.append(
                    file.next(Collections.nCopies(codes.length, malformed)),
                    ByteString.copyFrom(codes),
                    ByteString.EMPTY);
        }

        String report = run().out();

        assertThat(report.lines()
                        .filter(line -> line.startsWith("Transaction "))
                        .count())
                .isBetween(990L, 1000L);
        assertThat(report).contains("in 3 blocks", "402 further differences", "differences of the further blocks");
        assertThat(Files.readAllLines(shadow().resolve("differences/" + CHANNEL + "/4.txt")))
                .hasSize(701);
    }

    @Test
    void aSilentPeerDoesNotDelayAnAdoption() throws Exception {
        RecordedNetwork.unpack("go-peer/crypto.zip", root);
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            silent.setSoTimeout(60_000);
            FutureTask<CommandRun> running = new FutureTask<>(() -> CommandRun.of(
                    "shadow",
                    "--dir=" + shadow(),
                    "--peer=127.0.0.1:" + silent.getLocalPort(),
                    "--channel=first",
                    "--channel=second",
                    "--state-database=leveldb",
                    "--msp-id=Org1MSP",
                    "--msp-dir=" + root.resolve("crypto/peerOrganizations/org1.lab/peers/peer0.org1.lab/msp"),
                    "--keep-free=0",
                    "--once"));
            new Thread(running).start();
            try (Socket waiting = silent.accept()) {
                assertThat(waiting.getInputStream().read()).isNotNegative();
                Files.createFile(shadow().resolve("adopted"));

                assertThat(running.get(20, TimeUnit.SECONDS).err()).contains("a peer adopts the ledgers");
            }
        }
    }

    @Test
    void anotherUserDoesNotOpenAStoppedShadowsLedgers() throws IOException {
        assumeTrue(System.getProperty("user.name").equals("root"), "needs to give files away");
        store(FIRST.subList(0, 3));
        run();
        Files.setOwner(
                shadow().resolve("shadow"),
                root.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("12345"));
        File database = shadow().resolve("ledgers/" + CHANNEL + "/chain").toFile();
        String[] before = database.list();

        CommandRun run = CommandRun.of("ledger", "explain", "--shadow=" + shadow(), "-c", CHANNEL, "1:0");

        assertThat(database.list()).containsExactlyInAnyOrder(before);
        assertThat(run.err()).contains("run this command as the user 12345");
    }

    @Test
    void otherWritesShowInTheCommitHash() throws IOException {
        store(withMetadata(
                        9,
                        BlockMetadataIndex.COMMIT_HASH,
                        hash -> hash.substring(0, 2).concat(Sha256.of(hash)))
                .subList(0, 10));

        CommandRun run = run();

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.out()).contains("Block 9 differs", "The commit hash is");
    }

    @Test
    @Tag("full")
    void aChannelThatIsNoLongerFollowedKeepsItsDifferences() throws IOException {
        store(withMetadata(5, BlockMetadataIndex.SIGNATURES, signatures -> ByteString.EMPTY)
                .subList(0, 10));
        GoBlockFile unused = new GoBlockFile(goPeer(), "other", HandmadeChannel.genesisOf(new ChannelId("other")));
        run();

        CommandRun run = run("--channel=other");

        assertThat(run.out()).contains("Block 5 differs", "--channel does not name it");
        assertThat(run.exitCode()).isEqualTo(1);
        PrivateFiles.deleteTree(shadow().resolve("ledgers/" + CHANNEL));
        assertCannotSwitch(run("--channel=other"), "cannot follow channel " + CHANNEL + ": --channel does not name it");
        PrivateFiles.deleteTree(goPeer().resolve("ledgersData/chains/chains/" + CHANNEL));
        assertThat(run("--channel=other").exitCode()).isZero();
    }

    @Test
    void aBlockWithoutTheOrderersSignatureIsADifference() throws IOException {
        store(withMetadata(5, BlockMetadataIndex.SIGNATURES, signatures -> ByteString.EMPTY)
                .subList(0, 10));

        assertThat(run().out()).contains("differs from the Go peer in 1 block", "refuses the orderers' signatures");
    }

    @Test
    void blocksOfFabric1AreTakenOnTrustAndSaidToBe() {
        RecordedNetwork.unpack("go-peer/v2.5.16-upgraded.zip", goPeer());

        CommandRun run = run("--json", "--state-database=leveldb");

        assertThat(run.exitCode()).as(run.err()).isEqualTo(1);
        assertThat(run.json().path("obstacles"))
                .map(JsonNode::asText)
                .containsExactly("Grapevine cannot run channel lab: chaincode old uses the legacy lifecycle");
        assertThat(channel(run).path("trusted").path(0).path("reason").asText()).contains("older than V2_0");
        assertThat(channel(run).path("trusted").path(0).path("first_block").asLong())
                .isEqualTo(1);
    }

    private void assertCannotSwitch(CommandRun run, String reason) throws IOException {
        assertThat(run.out().lines().findFirst().orElse(run.err()))
                .startsWith("This peer cannot switch")
                .contains(reason);
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(shadow().resolve("report.html")).content().contains("class=\"bad\"");
        JsonNode json =
                new ObjectMapper().readTree(shadow().resolve("report.json").toFile());
        assertThat(json.path("can_switch").asBoolean(true)).isFalse();
        assertThat(json.path("obstacles").path(0).asText()).contains(reason);
    }

    /** Returns a genesis block of the channel {@code handmade}, with a change of its configuration. */
    private static Block genesisWith(Consumer<ConfigGroup.Builder> change) throws IOException {
        Block.Builder block = HandmadeChannel.genesisOf(HandmadeChannel.NAME).toBuilder();
        Envelope.Builder envelope = Envelope.parseFrom(block.getData().getData(0)).toBuilder();
        Payload.Builder payload = Payload.parseFrom(envelope.getPayload()).toBuilder();
        ConfigEnvelope.Builder config = ConfigEnvelope.parseFrom(payload.getData()).toBuilder();
        change.accept(config.getConfigBuilder().getChannelGroupBuilder());
        envelope.setPayload(
                payload.setData(config.build().toByteString()).build().toByteString());
        block.getDataBuilder().setData(0, envelope.build().toByteString());
        block.getHeaderBuilder().setDataHash(BlockHash.ofData(block.build()));
        return block.build();
    }

    /** The Go peer commits a block with one valid transaction. */
    private static void commit(GoBlockFile file, Envelope transaction) throws IOException {
        Block.Builder block = file.next(List.of(transaction)).toBuilder();
        block.setMetadata(new BlockSigner(HandmadeChannel.ORDERER)
                .sign(block.getHeader(), 0).toBuilder()
                        .setMetadata(BlockMetadataIndex.TRANSACTIONS_FILTER_VALUE, ByteString.copyFrom(new byte[1])));
        file.write(block.build());
    }

    private static void configure(GoBlockFile file, HandmadeChannel channel, Envelope configuration)
            throws IOException {
        channel.commit(configuration);
        commit(file, configuration);
    }

    @Test
    void aChannelThatGrapevineCannotRunIsNeverGreen() throws IOException {
        Files.createDirectories(goPeer().resolve("ledgersData/stateLeveldb"));
        HandmadeChannel channel = new HandmadeChannel();
        GoBlockFile file = new GoBlockFile(goPeer(), "handmade", channel.genesis());
        configure(file, channel, channel.applicationCapability("V1_3"));
        commit(
                file,
                channel.endorsed(
                        "lscc",
                        ChaincodeChanges.of("lscc")
                                .write(
                                        "old",
                                        ChaincodeData.newBuilder()
                                                .setVscc("vscc")
                                                .build()
                                                .toByteString())));
        assertCannotSwitch(run(), "cannot run channel handmade: the application capabilities are older than V2_0");

        configure(file, channel, channel.applicationCapability("V2_5"));
        assertCannotSwitch(run(), "chaincode old uses the legacy lifecycle");
        Path installed = Files.createFile(
                Files.createDirectory(goPeer().resolve("chaincodes")).resolve("old.1.0"));
        assertCannotSwitch(run(), "chaincode old uses the legacy lifecycle");

        Files.delete(installed);
        assertThat(run().out()).startsWith("This peer can switch");
    }

    @Test
    void blocksWithIdemixIdentitiesAreCompared() throws IOException {
        Files.createDirectories(goPeer().resolve("ledgersData/stateLeveldb"));
        HandmadeChannel channel = new HandmadeChannel();
        GoBlockFile file = new GoBlockFile(goPeer(), "handmade", channel.genesis());
        configure(file, channel, channel.idemixOrganisation());
        commit(
                file,
                channel.byIdemixClient(
                        DefinitionChanges.LIFECYCLE,
                        DefinitionChanges.define(
                                "shop",
                                1,
                                HandmadeChannel.MAJORITY.toByteString(),
                                CollectionConfigPackage.getDefaultInstance())));

        CommandRun run = run("--json");

        assertThat(run.exitCode()).as(run.out()).isZero();
        assertThat(channel(run).path("compared_blocks").asLong()).isEqualTo(2);
        assertThat(channel(run).path("trusted")).isEmpty();
    }

    @Test
    void aChannelWithoutAComparedBlockIsNeverGreen() throws IOException {
        new ChainSnapshot(FIRST.subList(0, 10)).writeIn(goPeer(), StateDatabase.LEVELDB);
        store(FIRST.subList(5, 10));

        assertCannotSwitch(run(), "no block of channel " + CHANNEL + " has been compared");
    }

    @Test
    void oneBadChannelDoesNotEndTheOthers() throws IOException {
        store(FIRST.subList(0, 5));
        GoBlockFile unused =
                new GoBlockFile(goPeer(), "handmade", genesisWith(root -> root.removeGroups("Application")));

        CommandRun unsupported = run();
        assertCannotSwitch(unsupported, "does not support the configuration in the genesis block");
        assertThat(unsupported.out()).contains("no difference in 4 blocks").doesNotContain("damaged");

        PrivateFiles.deleteTree(goPeer().resolve("ledgersData/chains/chains/handmade"));
        unused = new GoBlockFile(
                goPeer(),
                "handmade",
                genesisWith(root -> root.putGroups("Consortiums", ConfigGroup.getDefaultInstance())));
        assertThat(run().out()).startsWith("This peer can switch");

        Files.delete(shadow().resolve("ledgers/handmade/chain/CURRENT"));
        CommandRun damaged = run();
        assertCannotSwitch(damaged, "the shadow's own ledger is damaged");
        assertThat(damaged.out()).contains("no difference in 4 blocks");
    }

    @Test
    void theStateIsComparedWithEachSnapshotThatTheShadowPasses() throws IOException {
        GoBlockFile file = store(FIRST.subList(0, 20));
        Path damaged = new ChainSnapshot(FIRST.subList(0, 5)).writeIn(goPeer(), StateDatabase.LEVELDB);
        Files.write(damaged.resolve("public_state.data"), new byte[1]);
        assertThat(run().out()).contains("The state was not compared", "snapshot of block 4 cannot be compared");

        new ChainSnapshot(FIRST.subList(0, 20)).writeIn(goPeer(), StateDatabase.COUCHDB);
        assertThat(run().out())
                .startsWith("This peer can switch to Grapevine.\n")
                .contains("The state equals the Go peer's snapshot of block 19");

        ChainSnapshot wrong = new ChainSnapshot(FIRST.subList(0, 30));
        StateRecord planted = wrong.plantValue(row -> !row.space().isEmpty(), ByteString.copyFromUtf8("wrong"));
        wrong.writeIn(root, StateDatabase.LEVELDB);
        new ChainSnapshot(FIRST.subList(0, 35)).writeIn(root, StateDatabase.LEVELDB);
        for (Block block : FIRST.subList(20, 40)) {
            file.write(block);
        }
        for (CommandRun run : List.of(run("--peer-snapshots=" + root.resolve("snapshots")), run())) {
            assertCannotSwitch(run, "differs from the Go peer's snapshot of block 29");
            assertThat(run.out())
                    .contains(
                            "no difference in 39 blocks",
                            " in 1 of ",
                            planted.key().toStringUtf8());
        }
    }

    @Test
    void beginsWithASnapshot() throws IOException {
        Path snapshot = new ChainSnapshot(FIRST.subList(0, 10)).writeIn(root, StateDatabase.LEVELDB);
        store(FIRST.subList(10, 20));
        assertThat(run().out()).contains("cannot follow this channel", "--snapshot");

        CommandRun run = run("--snapshot=" + snapshot);

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.out()).contains("no difference in 10 blocks", "The state before block 10 was taken on trust");
    }

    @Test
    void aDamagedBlockAndAnotherChainAreFailuresAndNoAgreement() throws IOException {
        Block.Builder damaged = FIRST.get(5).toBuilder();
        damaged.getDataBuilder().setData(0, ByteString.copyFromUtf8("other"));
        store(FIRST.subList(0, 5)).write(damaged.build());
        CommandRun ofDamaged = run();
        PrivateFiles.deleteTree(goPeer());
        store(List.of(HandmadeChannel.genesisOf(RecordedChain.CHANNEL)));
        CommandRun ofOther = run();

        assertThat(List.of(ofDamaged.exitCode(), ofOther.exitCode())).containsOnly(1);
        assertThat(ofDamaged.out()).contains("no difference in 4 blocks", "block 5 is damaged");
        assertThat(ofOther.out()).contains("is not the one that the shadow has followed");
    }

    @Test
    void refusesWhatCouldHarmTheGoPeerOrMisleadItsOperator() throws IOException {
        store(FIRST.subList(0, 3));
        String source = "--peer-dir=" + goPeer();

        assertThat(CommandRun.of("shadow", "--dir=" + goPeer(), source).err()).contains("is not empty");
        assertThat(goPeer().toFile().list()).containsExactly("ledgersData");
        assertThat(CommandRun.of("shadow", "--dir=" + shadow(), source, "--keep-free=2000000000")
                        .err())
                .contains("MiB are free", "the chains need about 1 MiB more");
        assertThat(shadow().resolve("ledgers").resolve(CHANNEL.toString())).doesNotExist();
        assertThat(run("--msp-id=Org1MSP").exitCode()).isZero();
        assertThat(run("--state-database=couchdb").err()).contains("has validated for LEVELDB");
        assertThat(run("--msp-id=Org2MSP").err()).contains("has run for Org1MSP");
        assertThat(run("-c", "absent").out()).contains("has no channel absent");
        assertThat(CommandRun.of("shadow", "--dir=" + shadow()).exitCode()).isEqualTo(2);
    }

    @Test
    void thePageEscapesClientText() {
        Page page = new Page("title");
        page.paragraph("<script>\u001b");
        page.table(List.of(List.of("key"), List.of("</td><img src=x>")));

        assertThat(page.html())
                .contains("&lt;script&gt;\\u001b", "&lt;/td&gt;&lt;img")
                .doesNotContain("<script", "<img");
        assertThat(page.text()).doesNotContain("\u001b");
    }
}
