package dev.grapevine.cli.ledger;

import static dev.grapevine.ledger.HandmadeChannel.ORDERER;
import static dev.grapevine.ledger.HandmadeChannel.OTHER_PEER1;
import static dev.grapevine.ledger.HandmadeChannel.PEER1;
import static dev.grapevine.ledger.HandmadeChannel.PEER2;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.VALID;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.script.Invocation;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.generate.BlockSigner;
import dev.grapevine.crypto.generate.ConfigChange;
import dev.grapevine.crypto.generate.ConfigEdits;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.common.BlockMetadata;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ConfigValue;
import org.hyperledger.fabric.protos.common.Consenter;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.IdentifierHeader;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.Metadata;
import org.hyperledger.fabric.protos.common.Orderers;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.hyperledger.fabric.protos.orderer.ConsensusType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exports, fetches and verifies a chain whose block 2 changes the batch size, and whose block 4 switches to BFT. */
@Tag("system")
class VerifiedExportTest {
    private static final List<SigningIdentity> CONSENTERS = List.of(ORDERER, PEER1, OTHER_PEER1, PEER2);

    private static MemberFiles reader;

    @TempDir
    Path directory;

    private final HandmadeChannel channel = new HandmadeChannel();
    private BlockServer peer;

    @BeforeAll
    static void makeAnIdentity(@TempDir Path keys) throws IOException {
        NetworkDescription network = NetworkDescription.local(keys.resolve("crypto"), 1, 1);
        network.generate();
        reader = network.user(1, "Admin");
    }

    @BeforeEach
    void start() throws IOException {
        peer = new BlockServer();
        peer.commit(List.of(VALID), channel.genesis().getData().getData(0));
        write();
        configure(ConfigEdits.batchCount(7));
        write();
        configure(switchToBft());
        peer.orderers = (header, lastConfig) -> signedByConsenters(3, header, lastConfig);
        write();
        write();
    }

    @AfterEach
    void stop() {
        peer.close();
    }

    private ByteString put(String value) {
        return channel.endorsed("shop", ChaincodeChanges.of("shop").write("a", value))
                .toByteString();
    }

    private void write() {
        peer.commit(List.of(VALID, VALID), put("1"), put("2"));
    }

    private void configure(UnaryOperator<ConfigGroup> change) {
        Envelope transaction = channel.configuration(change);
        channel.commit(transaction);
        peer.commit(List.of(VALID), transaction.toByteString());
    }

    private static UnaryOperator<ConfigGroup> switchToBft() {
        Orderers.Builder mapping = Orderers.newBuilder();
        List<MSPPrincipal> principals = new ArrayList<>();
        for (SigningIdentity consenter : CONSENTERS) {
            SerializedIdentity identity = Invocation.parse(consenter.serialized(), SerializedIdentity.parser());
            principals.add(MSPPrincipal.newBuilder()
                    .setPrincipalClassification(MSPPrincipal.Classification.IDENTITY)
                    .setPrincipal(consenter.serialized())
                    .build());
            mapping.addConsenterMapping(Consenter.newBuilder()
                    .setId(principals.size())
                    .setMspId(identity.getMspid())
                    .setIdentity(identity.getIdBytes()));
        }
        ConfigValue consenters = ConfigValue.newBuilder()
                .setModPolicy("Admins")
                .setValue(mapping.build().toByteString())
                .build();
        UnaryOperator<ConfigGroup> orderer = ConfigEdits.all(List.of(
                ConfigEdits.value(
                        "ConsensusType",
                        ConsensusType.parser(),
                        old -> old.toBuilder().setType("BFT").build()),
                group -> group.toBuilder().putValues("Orderers", consenters).build(),
                ConfigEdits.policy("BlockValidation", SignaturePolicy.outOf(3, principals))));
        return ConfigEdits.all(List.of(ConfigEdits.capability("V3_0"), ConfigEdits.in("Orderer", orderer)));
    }

    /** A BFT orderer names itself by its number. */
    private static BlockMetadata signedByConsenters(int count, BlockHeader header, long lastConfig) {
        BlockMetadata.Builder slots = new BlockSigner(ORDERER).sign(header, lastConfig).toBuilder();
        Metadata.Builder signatures = Invocation.parse(slots.getMetadata(0), Metadata.parser()).toBuilder()
                .clearSignatures();
        for (int id = 1; id <= count; id++) {
            ByteString name =
                    IdentifierHeader.newBuilder().setIdentifier(id).build().toByteString();
            signatures
                    .addSignaturesBuilder()
                    .setIdentifierHeader(name)
                    .setSignature(CONSENTERS
                            .get(id - 1)
                            .sign(signatures.getValue().concat(name).concat(BlockHash.headerBytes(header))));
        }
        return slots.setMetadata(0, signatures.build().toByteString()).build();
    }

    private void change(int number, Consumer<Block.Builder> edit) {
        Block.Builder block = peer.blocks.get(number).toBuilder();
        edit.accept(block);
        peer.blocks.set(number, block.build());
    }

    private void changeData(int number) {
        change(number, block -> block.getDataBuilder().setData(1, put("forged")));
    }

    private void changeDataAndHeader(int number) {
        changeData(number);
        change(number, block -> block.getHeaderBuilder().setDataHash(BlockHash.ofData(block.build())));
    }

    private void signAgain(int number, Function<BlockHeader, BlockMetadata> orderers) {
        change(
                number,
                block -> block.getMetadataBuilder()
                        .setMetadata(0, orderers.apply(block.getHeader()).getMetadata(0)));
    }

    private String save(Block block) throws IOException {
        return Files.write(Files.createTempFile(directory, "", ".block"), block.toByteArray())
                .toString();
    }

    private String file(int number) throws IOException {
        return save(peer.blocks.get(number));
    }

    private String trusting(int number) throws IOException {
        return "--trusted-block=" + file(number);
    }

    private CommandRun show(String... words) {
        return peer.run(
                reader,
                Stream.concat(Stream.of("ledger", "show", "--json"), Stream.of(words))
                        .toArray(String[]::new));
    }

    private CommandRun verify(int config, String... files) throws IOException {
        Stream<String> command = Stream.of("verify", "blocks", "-c", "handmade", "--config-block", file(config));
        return CommandRun.of(Stream.concat(command, Stream.of(files)).toArray(String[]::new));
    }

    private static Stream<Integer> blocksOf(CommandRun run) {
        return run.jsonLines().stream().map(line -> line.get("block").asInt()).distinct();
    }

    private static void assertPrints(CommandRun run, Integer... blocks) {
        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(blocksOf(run)).containsExactly(blocks);
    }

    private static void assertFails(CommandRun run, String cause, Integer... printed) {
        assertThat(run.exitCode()).as(run.err()).isEqualTo(1);
        assertThat(run.err()).contains("grapevine: " + cause);
        assertThat(blocksOf(run)).containsExactly(printed);
    }

    @Test
    void eachLineHasTheHashesOfItsBlock() {
        assertThat(show("--from=0").jsonLines()).hasSize(11).allSatisfy(line -> {
            BlockHeader header = peer.blocks.get(line.get("block").asInt()).getHeader();
            assertThat(line.path("block_hash").asText()).isEqualTo(Hex.of(BlockHash.ofHeader(header)));
            assertThat(line.path("previous_hash").asText()).isEqualTo(Hex.of(header.getPreviousHash()));
        });
    }

    @Test
    void changedDataIsNotShownInAnyForm() {
        changeData(6);
        String cause = "the data hash in the header of block 6 does not match its data";

        CommandRun export = show("--from=3");

        assertFails(export, cause, 3, 4, 5);
        assertThat(export.err()).contains("Resume with --from 6:0");
        assertFails(show("6:0"), cause);
        assertFails(
                show(TransactionParser.id(peer.blocks.get(6).getData().getData(0))
                        .toStringUtf8()),
                cause);
    }

    @Test
    void aTransactionCannotBeHiddenInItsNeighbour() {
        change(3, block -> {
            ByteString both = ByteString.copyFrom(block.getData().getDataList());
            block.getDataBuilder().clearData().addData(both);
            block.getMetadataBuilder().setMetadata(2, ByteString.copyFrom(new byte[1]));
        });

        assertFails(show("--from=2"), "block 3 is malformed: entry 0", 2);
    }

    @Test
    void aBlockThatWasChangedWithItsHeaderIsNotShown() {
        changeDataAndHeader(3);

        CommandRun export = show("--from=1");

        assertFails(export, "the previous hash in block 4 is not the hash of block 3", 1, 2);
        assertThat(export.err()).contains("Resume with --from 3:0");
    }

    @Test
    void onlySignaturesConfirmTheLastBlock() throws IOException {
        changeDataAndHeader(6);

        assertThat(peer.run(reader, "ledger", "show", "--from=5").err()).contains("No signature was checked");
        assertFails(show("--from=5", trusting(0)), "the orderers' signatures of block 6", 5);
        assertFails(show("6:1", trusting(0)), "the orderers' signatures of block 6");
    }

    @Test
    void signaturesAreCheckedUnderTheConfigurationInForce() throws IOException {
        assertPrints(show("--from=0", trusting(0)), 0, 1, 2, 3, 4, 5, 6);
        assertPrints(show("--from=4", trusting(0)), 4, 5, 6);
        assertPrints(show("--from=6:1", trusting(0)), 6);
        assertPrints(show("5:0", trusting(2)), 5);

        signAgain(6, header -> signedByConsenters(2, header, 4));
        assertFails(show("--from=4", trusting(0)), "the orderers' signatures of block 6", 4, 5);
        signAgain(4, header -> signedByConsenters(3, header, 4));
        assertFails(show("--from=3", trusting(0)), "the orderers' signatures of block 4", 3);
        assertFails(show("5:0", trusting(0)), "the orderers' signatures of block 4");
    }

    @Test
    void aBlockMustNameTheConfigurationUnderWhichItIsVerified() throws IOException {
        signAgain(6, header -> new BlockSigner(ORDERER).sign(header, 3));

        assertFails(show("6:0", trusting(0)), "block 6 names block 3 as its configuration");
    }

    @Test
    void anUpdateThatNobodyHasAuthorisedIsRefused() throws IOException {
        ConfigGroup wanted =
                ConfigEdits.batchCount(9).apply(channel.config().message().getChannelGroup());
        peer.commit(
                List.of(VALID),
                ConfigChange.between(channel.config(), wanted)
                        .transaction(ORDERER, List.of(PEER1))
                        .toByteString());

        assertFails(show("--from=6", trusting(4)), "the configuration in block 7 cannot follow", 6);
        assertThat(verify(4, file(5), file(6), file(7)).out()).contains("the configuration in block 7 cannot follow");
    }

    @Test
    void aPrunedPeerNeedsTheConfigurationThatPrecedesItsBlocks() throws IOException {
        peer.first = 4;

        assertPrints(show("--from=4", trusting(2)), 4, 5, 6);
        assertPrints(show("--from=5", trusting(2)), 5, 6);
        assertFails(show("--from=5", trusting(0)), "the peer does not serve block 3");
    }

    @Test
    void theTrustedBlockMustBeAConfigurationOfThisChain() throws IOException {
        Block other = HandmadeChannel.genesisOf(new ChannelId("other"));
        Block.Builder moved = peer.blocks.get(2).toBuilder();
        moved.getHeaderBuilder().setPreviousHash(ByteString.EMPTY);
        String fork = "--trusted-block=" + save(moved.build());

        assertFails(show("--from=2", fork), "the peer's block 2 is not the trusted block");
        assertFails(show("--from=3", fork), "the previous hash in block 3 is not the hash of block 2");
        assertFails(show("--from=1", trusting(2)), "block 1 precedes the trusted block 2");
        assertThat(show("--from=1", "--trusted-block=" + save(other)).err()).contains("belongs to channel other");
        assertThat(show("--from=1", trusting(1)).err()).contains("holds no configuration");
    }

    @Test
    void aFetchedRangeIsVerifiedAcrossTheSwitchInAnyOrder() throws IOException {
        Path blocks = directory.resolve("blocks");

        CommandRun fetch = peer.run(reader, "channel", "fetch", "oldest..newest", blocks.toString(), "--json");

        assertThat(fetch.json().get("last").asInt()).as(fetch.err()).isEqualTo(6);
        assertThat(blocks.resolve("5.block"))
                .hasBinaryContent(peer.blocks.get(5).toByteArray());
        CommandRun run = verify(
                0,
                Stream.of(6, 0, 1, 2, 3, 5, 4)
                        .map(number -> blocks.resolve(number + ".block").toString())
                        .toArray(String[]::new));
        assertThat(run.exitCode()).as(run.out()).isZero();
        assertThat(run.jsonLines())
                .map(line -> line.get("number") + " " + line.get("link").asText() + " " + line.get("signed_under"))
                .containsExactly(
                        "6 checked 4",
                        "0 none null",
                        "1 checked 0",
                        "2 checked 0",
                        "3 checked 2",
                        "5 checked 4",
                        "4 checked 2");
        assertThat(verify(2, file(4)).exitCode()).isZero();
    }

    @Test
    void aRangeThatCannotBeFetchedSaysWhy() {
        String blocks = directory.toString();
        peer.failingBlock = 3;

        assertThat(peer.run(reader, "channel", "fetch", "1..5", blocks).err()).contains("Resume with 3..5");
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("1.block", "2.block");
        assertThat(peer.run(reader, "channel", "fetch", "4..7", blocks).err()).contains("has no block 7 yet");
        assertThat(peer.run(reader, "channel", "fetch", "7..newest", blocks).err())
                .contains("has no block 7 yet");
        assertThat(Stream.of("2..1", "1..", "..1", "-1..2", "1..config", "1..2..3"))
                .allSatisfy(range -> assertThat(peer.run(reader, "channel", "fetch", range, blocks)
                                .exitCode())
                        .isEqualTo(2));
    }

    @Test
    void aGapAndADuplicateAreReportedAndAreNoFailure() throws IOException {
        CommandRun run = verify(2, file(6), file(4), file(4));

        assertThat(run.exitCode()).as(run.out()).isZero();
        assertThat(run.jsonLines()).map(line -> line.path("link").asText()).containsExactly("gap", "gap", "duplicate");
        assertThat(run.err()).contains("Gap: no verified block links block 4 to block 6");
    }

    @Test
    void signedBlocksOfTwoForksAreRefused() throws IOException {
        String genuine = file(5);
        changeDataAndHeader(5);
        signAgain(5, header -> signedByConsenters(3, header, 4));

        CommandRun linked = verify(4, file(5), file(6));
        CommandRun twice = verify(4, genuine, file(5));

        assertThat(List.of(linked, twice)).extracting(CommandRun::exitCode).containsOnly(1);
        assertThat(linked.jsonLines().get(1).get("reason").asText()).startsWith("wrong-previous-hash");
        assertThat(twice.jsonLines().get(1).get("reason").asText()).startsWith("conflicting-block");
    }
}
