package dev.grapevine.cli.chaincode;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static dev.grapevine.node.Await.eventually;
import static dev.grapevine.proto.health.Provoked.assertRaised;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.deploy.PackageFile;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.LifecycleClient;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.node.doctor.Finding;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Provokes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.hyperledger.fabric.protos.common.ConfigPolicy;
import org.hyperledger.fabric.protos.common.ImplicitMetaPolicy;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.ChaincodeSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksIterator;

/** Brings about the findings of a running peer's chaincodes. */
@Tag("system")
@Tag("full")
class ChaincodeFindingsTest {
    @AutoClose
    private final ChaincodeNetwork network;

    private final ChaincodeNetwork.Peer peer;
    private final int port = Ports.free();

    ChaincodeFindingsTest(@TempDir Path directory) throws IOException {
        network = new ChaincodeNetwork(directory, StateDatabase.COUCHDB);
        peer = network.org1;
        network.deploy("shop", Ports.free());
    }

    private void awaitFinding(String name, String... parts) {
        awaitFinding(peer, name, parts);
    }

    private static void awaitFinding(ChaincodeNetwork.Peer asked, String name, String... parts) {
        eventually(
                Duration.ofMinutes(1),
                () -> assertRaised(name, asked.running.findings().join(), parts));
    }

    /** Installs and approves another package as Fabric's tools do, which do not check its index. Returns the package id. */
    private String replacePackage(String index) {
        ByteString file = PackageFile.pack(Map.of(
                "metadata.json", copyFromUtf8("{\"type\": \"ccaas\", \"label\": \"other\"}"),
                "code.tar.gz",
                        PackageFile.pack(Map.of(
                                "connection.json",
                                        copyFromUtf8(
                                                "{\"address\": \"127.0.0.1:" + port + "\", \"dial_timeout\": \"10s\"}"),
                                "META-INF/statedb/couchdb/indexes/size.json", copyFromUtf8(index)))));
        String id = PackageId.of("other", file).text();
        try (Connection admin = peer.connect()) {
            LifecycleClient lifecycle = new LifecycleClient(admin, ChaincodeNetwork.CHANNEL.name());
            lifecycle.install(id, file);
            ApproveChaincodeDefinitionForMyOrgArgs.Builder approval =
                    lifecycle.committed("shop").orElseThrow().toBuilder();
            approval.getSourceBuilder().getLocalPackageBuilder().setPackageId(id);
            lifecycle.approve(approval.build());
        }
        return id;
    }

    @Test
    @Provokes({"chaincode_starting", "chaincode_failing"})
    void aServiceIsReportedUntilItHasConnected() throws Exception {
        String id;
        try (ServerSocket silent = new ServerSocket(port, 10, InetAddress.getLoopbackAddress())) {
            id = replacePackage("{\"index\": {\"fields\": [\"size\"]}}");
            awaitFinding("chaincode_starting", "is launching", id);
        }
        awaitFinding("chaincode_failing", "127.0.0.1:" + port, id);

        try (ScriptedChaincode service = new ScriptedChaincode(id, port)) {
            eventually(() -> assertThat(peer.running.findings().join())
                    .noneMatch(finding -> finding.component().equals("chaincode shop")));
        }
    }

    private static void awaitNoMissingPackage(ChaincodeNetwork.Peer asked) {
        eventually(() -> assertThat(asked.running.findings().join())
                .noneMatch(finding -> finding.name().equals("chaincode_not_installed")));
    }

    @Test
    @Provokes({"endorsers_offline", "chaincode_not_installed"})
    void aPackageIsMissedOnceNoPeerOfTheOrganisationHasIt() throws IOException {
        eventually(() -> assertThat(network.strict.announcedBy(network.org1)).contains("shop:1"));
        awaitNoMissingPackage(network.strict);
        peer.running.close();
        awaitFinding(network.strict, "endorsers_offline", "chaincode shop", "offline: peer0.org1");
        assertThat(network.strict.running.findings().join())
                .noneMatch(finding -> finding.name().equals("chaincode_not_installed"));

        PrivateFiles.deleteTree(peer.storage().resolve("lifecycle"));
        peer.start();
        eventually(() -> assertThat(peer.announcedBy(network.org2)).contains("shop:1"));

        awaitFinding("chaincode_not_installed", "chaincode shop in channel lab");
        awaitFinding(network.strict, "chaincode_not_installed", "chaincode shop");
        assertThat(peer.running.findings().join())
                .filteredOn(finding -> finding.name().equals("chaincode_not_installed"))
                .as("every call fails, so doctor must exit with 1")
                .allMatch(finding -> Finding.of(finding).level() == Finding.Level.WRONG);

        approveWithoutPackage("shop");
        awaitNoMissingPackage(peer);
    }

    /** Returns the names of the findings that the peer has for a chaincode. */
    private List<String> findingsOf(String chaincode) {
        return peer.running.findings().join().stream()
                .filter(finding -> finding.component().equals("chaincode " + chaincode))
                .map(HealthFinding::name)
                .toList();
    }

    private void approveWithoutPackage(String chaincode) {
        try (Connection admin = peer.connect()) {
            LifecycleClient lifecycle = new LifecycleClient(admin, ChaincodeNetwork.CHANNEL.name());
            ApproveChaincodeDefinitionForMyOrgArgs.Builder approval =
                    lifecycle.committed(chaincode).orElseThrow().toBuilder();
            approval.getSourceBuilder().setUnavailable(ChaincodeSource.Unavailable.getDefaultInstance());
            lifecycle.approve(approval.build());
        }
    }

    private void letOneOrganisationDecide() {
        ImplicitMetaPolicy any = ImplicitMetaPolicy.newBuilder()
                .setRule(ImplicitMetaPolicy.Rule.ANY)
                .setSubPolicy("Endorsement")
                .build();
        network.changeApplication(application -> {
            ConfigPolicy.Builder policy = application.getPoliciesOrThrow("LifecycleEndorsement").toBuilder();
            policy.getPolicyBuilder().setValue(any.toByteString());
            application.putPolicies("LifecycleEndorsement", policy.build());
        });
    }

    @Test
    @Provokes("chaincode_not_approved")
    void anOutvotedOrganisationIsToldAndApprovesWithItsPackage() {
        String id = network.deploy("depot", port);
        approveWithoutPackage("shop");
        letOneOrganisationDecide();
        eventually(() -> assertThat(network.org2.deploy("foreign", port).path("waiting_for"))
                .isEmpty());
        network.org2.deploy("shop", port, "-v", "2");
        network.org2.deploy("depot", port, "-v", "2");
        network.org2.deploy("depot", port, "-v", "3");

        awaitFinding("chaincode_not_approved", "chaincode depot in channel lab", "Org1MSP", "sequence 3");
        assertThat(findingsOf("shop")).as("the organisation has given it up").isEmpty();
        assertThat(findingsOf("foreign")).as("the organisation never ran it").isEmpty();

        CommandRun again = peer.run("deploy", "-n", "depot");
        assertThat(again.exitCode()).as(again.err()).isZero();
        assertThat(again.out()).contains("at sequence 3 in lab: approved", "version: 1.0 -> 3", id);
        eventually(() -> assertThat(findingsOf("depot")).doesNotContain("chaincode_not_approved"));
        eventually(() -> assertThat(peer.announcedBy(network.org2)).contains("depot:3"));
    }

    @Test
    void anUpdateWarnsOfTheChangesThatItTakesOverFromAnUnapprovedDefinition() {
        letOneOrganisationDecide();
        eventually(() -> assertThat(network.org2.deploy("foreign", port).path("waiting_for"))
                .isEmpty());
        network.org2.deploy("shop", port, "--policy", "OR('Org2MSP.peer')");
        awaitFinding("chaincode_not_approved", "chaincode shop");

        CommandRun update = peer.run("deploy", "-n", "shop", "-v", "2");

        assertThat(update.out()).contains("at sequence 3", "version: 1.0 -> 2");
        assertThat(update.err())
                .containsPattern("has not approved sequence 2, .*policy: .* -> .*Org2MSP.peer")
                .doesNotContain("version:");
        assertThat(peer.run("deploy", "-n", "shop", "-v", "3").err()).doesNotContain("has not approved");
    }

    @Test
    @Provokes("policy_unsatisfiable")
    void aPolicyThatNeedsARemovedOrganisationIsNamed() {
        String both = "AND('Org1MSP.peer', 'Org2MSP.peer')";
        network.deploy("depot", port, "--policy", both);
        network.deploy("retired", port, "--policy", both);
        approveWithoutPackage("retired");

        network.removeOrg2();

        awaitFinding(
                "policy_unsatisfiable",
                "chaincode depot in channel lab",
                both,
                "Org2MSP is not an organisation of the channel");
        assertThat(findingsOf("shop")).doesNotContain("policy_unsatisfiable");
        assertThat(findingsOf("retired")).isEmpty();
    }

    @Test
    @Provokes("indexes_invalid")
    void anInvalidIndexIsNamed() throws Exception {
        try (ScriptedChaincode service = new ScriptedChaincode(replacePackage("{\"index\": {\"field\": []}}"), port)) {
            awaitFinding("indexes_invalid", "size.json");
        }
    }

    @Test
    @Provokes("check_failed")
    void aDefinitionThatCannotBeReadIsReported() {
        peer.running.close();
        try (BlockStore store = BlockStore.open(
                ChaincodeNetwork.CHANNEL, LedgerFile.DATABASE.in(peer.storage(), ChaincodeNetwork.CHANNEL))) {
            store.write((tables, batch) -> {
                try (RocksIterator rows = tables.db().newIterator(tables.of(Table.STATE))) {
                    for (rows.seekToFirst(); rows.isValid(); rows.next()) {
                        if (ByteString.copyFrom(rows.key()).endsWith(copyFromUtf8("shop/EndorsementInfo"))) {
                            batch.put(tables.of(Table.STATE), rows.key(), new byte[] {-1});
                        }
                    }
                }
            });
            store.sync();
        }
        peer.start();

        awaitFinding("check_failed", "cannot check its chaincodes");
    }
}
