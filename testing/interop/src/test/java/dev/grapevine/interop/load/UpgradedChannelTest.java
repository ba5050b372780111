package dev.grapevine.interop.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.Grapevine;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.OrdererClient;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.generate.ConfigEdits;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.interop.chaincode.LegacyChaincode;
import dev.grapevine.interop.lab.ChannelAdministration;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.Figures;
import dev.grapevine.interop.lab.Genesis;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.ledger.BlockValidator;
import dev.grapevine.ledger.ChannelRules;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.TransactionDraft;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.store.MemoryStateStore;
import dev.grapevine.node.Await;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Test;

/**
 * A channel begins with the capability V1_4_2 and a chaincode of lscc, and is upgraded. Grapevine takes over a Go peer's directory and
 * then commits what the other Go peers commit. The run leaves the later blocks in {@code later-blocks.gz}, to be kept as test data.
 */
@FabricScenario
class UpgradedChannelTest {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final int FURTHER = 1000;
    private static final int IN_ROUND = 50;

    private final Random random = Seed.of("upgraded channel");
    private final MemoryStateStore state = new MemoryStateStore();
    private final List<Block> blocks = new ArrayList<>();

    @Test
    void isTakenOverAndGoesOnWithTheCommitHashesOfGoPeers() throws IOException {
        Map<String, String> environment = Map.of(
                "CORE_PEER_GOSSIP_PVTDATA_PULLRETRYTHRESHOLD", "0s",
                "CORE_PEER_GOSSIP_PVTDATA_RECONCILIATIONENABLED", "false");
        try (FabricNetwork network = FabricNetwork.prepare("upgraded-channel", environment)) {
            assumeFalse(network.isFabric3(), "only peers of v2.5 instantiate chaincode");
            Genesis.applicationCapability(network, "V1_4_2");
            network.up();
            try (LegacyChaincode legacy = new LegacyChaincode(network);
                    Connection connection =
                            network.ordering().connect(network.ordering().entrance());
                    OrdererClient orderer = new OrdererClient(connection)) {
                Members members = Members.of(network);
                Block genesis = network.peer1().block(0);
                ChannelConfig first = ChannelConfig.ofBlock(genesis, SignatureProvider.fastest())
                        .value();
                BlockValidator follower = new BlockValidator(state, StateDatabase.LEVELDB, new ChannelRules(first));

                legacy.deploy(1);
                legacy.invoke("keep", "early");
                for (int round = 0; round < 2; round++) {
                    for (int left = 10; left > 0; left--) {
                        orderer.submit(ofLegacy(members, "1"));
                    }
                    follow(network, follower, 13 + 10 * round);
                }
                legacy.deploy(2);
                legacy.invoke("keep", "late");
                long trusted = network.peer0().height();
                new ChannelAdministration(network).change(ConfigEdits.applicationCapability("V2_5"));
                FabricNetwork.awaitHeight(SOON, trusted + 1, network.goPeers());
                legacy.invoke("keep", "upgraded");

                int takenOver = (int) network.peer0().height();
                LabPeer grapevine = network.takeOver(network.peer0());
                Await.until(
                        SOON,
                        "the private data is imported",
                        () -> grapevine.log().says("importedCommitted=3 importedUncommitted=0 missing=0"));

                RandomTransactions load = new RandomTransactions(members, state, random);
                load.definitions().forEach(orderer::submit);
                int before = follow(network, follower, 29);
                for (int sent = IN_ROUND; sent <= FURTHER; sent += IN_ROUND) {
                    for (int left = IN_ROUND; left > 0; left--) {
                        orderer.submit(left % 5 == 0 ? ofLegacy(members, "2") : load.next());
                    }
                    follow(network, follower, before + sent);
                }
                orderer.finish();

                assertSameResults(network, grapevine);
                Await.until(SOON, "channel info names the trusted blocks and the peers that agree", () -> {
                    String info = info(grapevine);
                    return info.contains("7 of the blocks 1 to 7") && info.contains("Org2MSP agrees");
                });
                Figures.note("upgraded channel: channel info", info(grapevine));
                String snapshot = snapshot(network, network.peer1());
                assertThat(snapshot(network, grapevine)).isEqualTo(snapshot);
                Figures.note("upgraded channel: height at the takeover, snapshot hash", takenOver + " " + snapshot);
                save(blocks.subList(takenOver, blocks.size()), network.folder().resolve("later-blocks.gz"));
            }
        }
    }

    /** A write of the legacy chaincode. Some conflict, some delete, some are private, and some lack an endorsement. */
    private Envelope ofLegacy(Members members, String version) {
        String key = "key" + random.nextInt(8);
        ChaincodeChanges changes = ChaincodeChanges.of(LegacyChaincode.NAME)
                .read(key, state.version(Space.ofPublic(LegacyChaincode.NAME), ByteString.copyFromUtf8(key)));
        switch (random.nextInt(5)) {
            case 0 -> changes.delete(key);
            case 1 -> changes.writePrivate("org2", key, "price");
            default -> changes.write(key, "value " + random.nextInt());
        }
        TransactionDraft draft = new TransactionDraft(
                new ChannelId(FabricNetwork.CHANNEL),
                LegacyChaincode.NAME,
                members.creators().get(0),
                ByteString.copyFromUtf8("nonce " + random.nextLong()),
                ChaincodeChanges.together(changes));
        draft.action().getChaincodeIdBuilder().setVersion(random.nextInt(8) == 0 ? "0" : version);
        List<SigningIdentity> endorsers = List.of(members.peer1(), members.peer2());
        return draft.endorsedBy(random.nextInt(6) == 0 ? endorsers.subList(0, 1) : endorsers);
    }

    /** Reads a Go peer's blocks until the chain has so many transactions, and returns their number. */
    private int follow(FabricNetwork network, BlockValidator follower, int transactions) {
        Await.until(SOON, transactions + " transactions in the chain", () -> {
            for (long height = network.peer1().height(); blocks.size() < height; ) {
                Block block = network.peer1().block(blocks.size());
                follower.commit(follower.apply(block, ClaimedVerdict.of(block).codes(), true));
                blocks.add(block);
            }
            return transactions() >= transactions;
        });
        return transactions();
    }

    private int transactions() {
        return blocks.stream().mapToInt(block -> block.getData().getDataCount()).sum();
    }

    private void assertSameResults(FabricNetwork network, LabPeer grapevine) {
        FabricNetwork.awaitHeight(SOON, blocks.size(), List.of(grapevine, network.peer0OfOrg2()));
        Map<TxValidationCode, Integer> codes = new EnumMap<>(TxValidationCode.class);
        for (Block block : blocks.subList(1, blocks.size())) {
            long number = block.getHeader().getNumber();
            ClaimedVerdict expected = ClaimedVerdict.of(block);
            assertThat(expected.commitHash()).isNotEmpty();
            assertThat(ClaimedVerdict.of(grapevine.block(number)))
                    .as("block %d", number)
                    .isEqualTo(expected);
            expected.codes().forEach(code -> codes.merge(TxValidationCode.forNumber(code & 0xff), 1, Integer::sum));
        }
        Figures.note("upgraded channel: blocks and codes", blocks.size() + " " + codes);
    }

    private static String info(LabPeer peer) {
        StringWriter output = new StringWriter();
        Grapevine.run(
                new PrintWriter(output),
                List.of(
                        "channel",
                        "info",
                        "--channel=" + FabricNetwork.CHANNEL,
                        "--peer=" + peer.address(),
                        "--identity=" + peer.organisation().user("Admin"),
                        "--msp-id=" + peer.organisation().mspId().name()));
        return output.toString();
    }

    private String snapshot(FabricNetwork network, LabPeer peer) {
        return MixedLoadTest.snapshot(network, peer, blocks.size());
    }

    private static void save(List<Block> blocks, Path file) throws IOException {
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            for (Block block : blocks) {
                block.writeDelimitedTo(out);
            }
        }
    }
}
