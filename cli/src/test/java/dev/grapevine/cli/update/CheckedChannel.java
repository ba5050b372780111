package dev.grapevine.cli.update;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.SignedUpdate;
import dev.grapevine.crypto.generate.BftEdits;
import dev.grapevine.crypto.generate.ChangingOrganisation;
import dev.grapevine.crypto.generate.ChannelProfile;
import dev.grapevine.crypto.generate.ConfigChange;
import dev.grapevine.crypto.generate.ConfigEdits;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockData;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ConfigValue;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.orderer.etcdraft.ConfigMetadata;
import org.hyperledger.fabric.protos.orderer.etcdraft.Consenter;
import org.hyperledger.fabric.protos.orderer.etcdraft.Options;
import org.hyperledger.fabric.protos.peer.AnchorPeer;
import org.hyperledger.fabric.protos.peer.AnchorPeers;
import org.junit.jupiter.api.io.TempDir;

/** A channel of two organisations, whose configuration the command reads from a file. */
abstract class CheckedChannel {
    static final ChangingOrganisation ORG1 = new ChangingOrganisation("Org1");
    static final ChangingOrganisation ORG2 = new ChangingOrganisation("Org2");
    static final ChangingOrganisation ORG3 = new ChangingOrganisation("Org3");
    static final ChangingOrganisation ORDERERS = new ChangingOrganisation("Orderer");
    static final SigningIdentity ADMIN1 = ORG1.signer(ORG1.admin());
    static final SigningIdentity ADMIN2 = ORG2.signer(ORG2.admin());
    static final List<String> HOSTS = List.of("orderer0", "orderer1", "orderer2", "orderer3");
    static final List<IssuedCertificate> NODES = HOSTS.stream()
            .map(host -> ORDERERS.material().authority().issueIdentity(host, NodeRole.ORDERER))
            .toList();
    static final Block GENESIS = genesis();

    @TempDir
    Path folder;

    Block block = GENESIS;
    private final List<String> options = new ArrayList<>();

    private static Block genesis() {
        ConfigMetadata raft = ConfigMetadata.newBuilder()
                .addConsenters(consenter(ORDERERS, "orderer0"))
                .setOptions(Options.newBuilder()
                        .setTickInterval("500ms")
                        .setElectionTick(10)
                        .setHeartbeatTick(1)
                        .setMaxInflightBlocks(5))
                .build();
        return GenesisBlock.of(ChannelProfile.of(
                        new ChannelId("trade"),
                        List.of(ORG1.profile(), ORG2.profile()),
                        List.of(ChannelProfile.Organisation.ofOrderers(
                                "OrdererOrg", ORDERERS.profile().msp(), "orderer0:7050")),
                        Instant.EPOCH)
                .withConsensusMetadata(raft.toByteString()));
    }

    static Consenter consenter(ChangingOrganisation issuer, String host) {
        ByteString pem =
                issuer.material().tlsAuthority().issueTls(host, List.of(host)).pem();
        return Consenter.newBuilder()
                .setHost(host)
                .setPort(7050)
                .setClientTlsCert(pem)
                .setServerTlsCert(pem)
                .build();
    }

    ConfigChange change(UnaryOperator<ConfigGroup> edit) {
        ChannelConfig config =
                ChannelConfig.ofBlock(block, SignatureProvider.bouncyCastle()).value();
        return ConfigChange.between(config, edit.apply(config.message().getChannelGroup()));
    }

    void commit(UnaryOperator<ConfigGroup> edit) {
        commit(edit, ADMIN1, ADMIN2);
    }

    void commit(UnaryOperator<ConfigGroup> edit, SigningIdentity... signers) {
        Envelope transaction = change(edit).transaction(ORDERERS.signer(ORDERERS.peer()), List.of(signers));
        block = block.toBuilder()
                .setData(BlockData.newBuilder().addData(transaction.toByteString()))
                .build();
    }

    ByteString unsigned(UnaryOperator<ConfigGroup> edit) {
        return SignedUpdate.read(change(edit).signedBy(List.of(ADMIN1)))
                .value()
                .update()
                .toByteString();
    }

    ByteString signed(UnaryOperator<ConfigGroup> edit, SigningIdentity... signers) {
        return change(edit).signedBy(List.of(signers)).toByteString();
    }

    /** Gives the channel four Raft consenters with their endpoints, and the capability V3_0. */
    void commitFourOrderers() {
        commit(ConfigEdits.all(List.of(
                ConfigEdits.capability("V3_0"),
                ConfigEdits.raft(
                        raft -> HOSTS.stream().skip(1).forEach(host -> raft.addConsenters(consenter(ORDERERS, host)))),
                ConfigEdits.ordererEndpoints(
                        HOSTS.stream().map(host -> host + ":7050").toArray(String[]::new)))));
    }

    static UnaryOperator<ConfigGroup> switchToBft() {
        return BftEdits.switchFromRaft(
                ORDERERS.mspId(), NODES.stream().map(IssuedCertificate::pem).toList());
    }

    static UnaryOperator<ConfigGroup> anchor(String host, int port) {
        AnchorPeers anchors = AnchorPeers.newBuilder()
                .addAnchorPeers(AnchorPeer.newBuilder().setHost(host).setPort(port))
                .build();
        return ORG1.edits(group -> group.toBuilder()
                .putValues(
                        "AnchorPeers",
                        ConfigValue.newBuilder()
                                .setModPolicy("Admins")
                                .setValue(anchors.toByteString())
                                .build())
                .build());
    }

    void name(ChangingOrganisation organisation, IssuedCertificate member) throws IOException {
        Path file = Files.write(
                folder.resolve(options.size() + ".pem"), member.pem().toByteArray());
        options.add("--certificate=" + organisation.mspId() + "=" + file);
    }

    CommandRun check(ByteString update, String... more) throws IOException {
        Path file = Files.write(folder.resolve("update.pb"), update.toByteArray());
        Path config = Files.write(folder.resolve("config.block"), block.toByteArray());
        List<String> command = List.of("channel", "check-update", file.toString(), "--config-block=" + config);
        return CommandRun.of(
                Stream.of(command, options, List.of(more)).flatMap(List::stream).toArray(String[]::new));
    }

    String assertResult(String result, ByteString update) throws IOException {
        CommandRun run = check(update);
        assertThat(run.out().lines().reduce((first, last) -> last).orElse(run.err()))
                .as(run.out())
                .startsWith(result);
        assertThat(run.exitCode()).isEqualTo(Map.of("OK", 0, "UNCERTAIN", 3).getOrDefault(result, 1));
        return run.out();
    }

    void assertHarm(String text, UnaryOperator<ConfigGroup> edit) throws IOException {
        assertThat(assertResult("HARMFUL", unsigned(edit))).contains(text);
    }

    void assertOk(UnaryOperator<ConfigGroup> edit) throws IOException {
        assertResult("OK", unsigned(edit));
    }

    void assertUncertain(String text, UnaryOperator<ConfigGroup> edit) throws IOException {
        assertThat(assertResult("UNCERTAIN", unsigned(edit))).contains(text).doesNotContain("can still be changed");
    }

    void assertLocked(String text, UnaryOperator<ConfigGroup> edit) throws IOException {
        assertThat(assertResult("HARMFUL", unsigned(edit))).contains(text, "The channel is LOCKED");
    }

    void assertRefused(String text, UnaryOperator<ConfigGroup> edit) throws IOException {
        assertThat(assertResult("INVALID", unsigned(edit))).contains(text);
    }
}
