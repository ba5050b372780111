package dev.grapevine.cli.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.crypto.generate.ChannelProfile;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.generate.OrganisationMaterial;
import dev.grapevine.crypto.generate.OrganisationSpec;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.ledger.ReleaseChains;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockData;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.common.BlockMetadata;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplayCommandTest {
    private static final Instant NOW = Instant.parse("2026-12-17T00:00:00Z");

    @TempDir
    Path folder;

    /** A genesis block and one with an entry that is no transaction, for which a peer claims a code. */
    @BeforeEach
    void writeBlocks() throws IOException {
        write(genesis());
        write(second((byte) 2));
    }

    private void write(Block block) throws IOException {
        Files.write(folder.resolve(block.getHeader().getNumber() + ".block"), block.toByteArray());
    }

    private static Block genesis() {
        Random random = new Random(1);
        OrganisationMaterial peers = OrganisationMaterial.generate(
                OrganisationSpec.peers("Org1", "org1.example", 1), Validity.startingNow(NOW), random);
        OrganisationMaterial orderers = OrganisationMaterial.generate(
                OrganisationSpec.orderers("Orderer", "orderer.example", 1), Validity.startingNow(NOW), random);
        return GenesisBlock.of(ChannelProfile.of(
                new ChannelId("lab"),
                List.of(ChannelProfile.Organisation.ofPeers("Org1", peers.mspConfig(peers.customaryMspId()))),
                List.of(ChannelProfile.Organisation.ofOrderers(
                        "Orderer", orderers.mspConfig(orderers.customaryMspId()), "orderer:7050")),
                NOW));
    }

    private static Block second(byte claimed) {
        ByteString noPayload = ByteString.copyFromUtf8("\n\u0001\u0001");
        return Block.newBuilder()
                .setHeader(BlockHeader.newBuilder().setNumber(1))
                .setData(BlockData.newBuilder().addData(noPayload))
                .setMetadata(BlockMetadata.newBuilder()
                        .addMetadata(ByteString.EMPTY)
                        .addMetadata(ByteString.EMPTY)
                        .addMetadata(ByteString.copyFrom(new byte[] {claimed})))
                .build();
    }

    private CommandRun replay(String... options) {
        String[] arguments = new String[options.length + 3];
        arguments[0] = "ledger";
        arguments[1] = "replay";
        arguments[2] = folder.toString();
        System.arraycopy(options, 0, arguments, 3, options.length);
        return CommandRun.of(arguments);
    }

    @Test
    void printsCodesAndCommitHashOfEveryBlock() throws IOException {
        CommandRun run = replay("--json");

        assertThat(run.err()).isEmpty();
        assertThat(run.exitCode()).isZero();
        List<String> lines = run.out().lines().toList();
        assertThat(lines).hasSize(2);
        assertThat(lines.get(0)).isEqualTo("{\"number\":0,\"codes\":[0],\"commit_hash\":\"\"}");
        JsonNode second = new ObjectMapper().readTree(lines.get(1));
        assertThat(second.get("codes").get(0).asInt()).isEqualTo(2);
        assertThat(second.get("commit_hash").asText()).hasSize(64);
    }

    private void writeDisputedChain() throws IOException {
        for (Block block : ReleaseChains.disputed()) {
            write(block);
        }
    }

    @Test
    void saysThatNoTransactionIsDisputed() {
        assertThat(replay().out()).contains("no transaction is disputed among Fabric's releases up to v3.1.6");
    }

    @Test
    void listsTheDisputedTransactions() throws IOException {
        writeDisputedChain();

        CommandRun run = replay("--fabric-release", "v3.1.6");

        assertThat(run.exitCode()).isZero();
        assertThat(run.out()).contains("disputed: transaction 4:0 (", "Fabric's releases disagree on 4 blocks");
        assertThat(replay("--fabric-release", "3.1.6", "--json")
                        .out()
                        .lines()
                        .toList()
                        .get(4))
                .contains(
                        "\"disputed\":[{\"transaction\":0,",
                        "\"3.1.5\":\"VALID\"",
                        "\"3.1.6\":\"ENDORSEMENT_POLICY_FAILURE\"");
    }

    @Test
    void stopsBeforeADisputedTransactionWithoutARelease() throws IOException {
        writeDisputedChain();

        CommandRun run = replay();

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("Fabric's releases disagree: transaction 4:0", "--fabric-release");
    }

    @Test
    void refusesAVagueReleaseAndWarnsOfAnUnknownOne() {
        assertThat(replay("--fabric-release", "3.1").exitCode()).isEqualTo(2);
        assertThat(replay("--fabric-release", "9.0.0").err()).startsWith("Fabric 9.0.0 is newer");
    }

    @Test
    void failsWhereAPeerClaimsAnotherCode() throws IOException {
        write(second((byte) 0));

        CommandRun run = replay();

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("block 1: transaction 0 has code 2, not 0");
        assertThat(run.out()).contains("2 blocks, 1 differences", "1 BAD_PAYLOAD");
    }

    @Test
    void writesASnapshotOfWhatPeersWithLevelDbHold() {
        Path snapshot = folder.resolve("snapshot");

        assertThat(replay("--snapshot", snapshot.toString()).exitCode()).isZero();
        assertThat(snapshot.resolve("_snapshot_signable_metadata.json")).exists();
    }

    @Test
    void readsAZippedDirectoryAndRefusesToChooseAmongSeveral() throws IOException {
        assertThat(replayZipOf("blocks/", "__MACOSX/blocks/").out()).contains("2 blocks, no differences");
        assertThat(replayZipOf("backup\\blocks\\").out()).contains("2 blocks, no differences");
        assertThat(replayZipOf("a/", "b/").err()).contains("has blocks in several directories: a/, b/");
    }

    private CommandRun replayZipOf(String... directories) throws IOException {
        Path file = folder.resolve("blocks.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (String directory : directories) {
                for (String name : List.of("0.block", "1.block")) {
                    zip.putNextEntry(new ZipEntry(directory + (directory.startsWith("__MACOSX") ? "._" : "") + name));
                    Files.copy(folder.resolve(name), zip);
                }
            }
        }
        return CommandRun.of("ledger", "replay", file.toString());
    }

    @Test
    void saysWhereAChainHasNoBeginning() throws IOException {
        Files.delete(folder.resolve("0.block"));

        CommandRun run = replay();

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("there is no 0.block");
    }

    @Test
    void saysWhichBlockIsMissingBeforeOthers() throws IOException {
        Files.copy(folder.resolve("1.block"), folder.resolve("3.block"));

        CommandRun run = replay("--snapshot", folder.resolve("snapshot").toString());

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("there is no 2.block");
        assertThat(folder.resolve("snapshot")).doesNotExist();
    }
}
