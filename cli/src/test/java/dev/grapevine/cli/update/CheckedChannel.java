package dev.grapevine.cli.update;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.SignedUpdate;
import dev.grapevine.crypto.generate.ChangingOrganisation;
import dev.grapevine.crypto.generate.ChannelProfile;
import dev.grapevine.crypto.generate.ConfigChange;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockData;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.orderer.etcdraft.ConfigMetadata;
import org.hyperledger.fabric.protos.orderer.etcdraft.Consenter;
import org.hyperledger.fabric.protos.orderer.etcdraft.Options;
import org.junit.jupiter.api.io.TempDir;

/** A channel of two organisations, whose configuration the command reads from a file. */
abstract class CheckedChannel {
    static final ChangingOrganisation ORG1 = new ChangingOrganisation("Org1");
    static final ChangingOrganisation ORG2 = new ChangingOrganisation("Org2");
    static final ChangingOrganisation ORG3 = new ChangingOrganisation("Org3");
    static final ChangingOrganisation ORDERERS = new ChangingOrganisation("Orderer");
    static final SigningIdentity ADMIN1 = ORG1.signer(ORG1.admin());
    static final SigningIdentity ADMIN2 = ORG2.signer(ORG2.admin());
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

    private ConfigChange change(UnaryOperator<ConfigGroup> edit) {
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
        assertThat(run.exitCode()).isEqualTo(result.equals("OK") ? 0 : 1);
        return run.out();
    }

    void assertHarm(String text, UnaryOperator<ConfigGroup> edit) throws IOException {
        assertThat(assertResult("HARMFUL", unsigned(edit))).contains(text);
    }

    void assertRefused(String text, UnaryOperator<ConfigGroup> edit) throws IOException {
        assertThat(assertResult("INVALID", unsigned(edit))).contains(text);
    }
}
