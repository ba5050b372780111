package dev.grapevine.cli.chaincode;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static dev.grapevine.node.Await.eventually;
import static dev.grapevine.proto.health.Provoked.assertRaised;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.deploy.PackageFile;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.LifecycleClient;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.node.doctor.Finding;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.PrivateFiles;
import dev.grapevine.proto.health.Provokes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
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

        try (Connection admin = peer.connect()) {
            LifecycleClient lifecycle = new LifecycleClient(admin, ChaincodeNetwork.CHANNEL.name());
            ApproveChaincodeDefinitionForMyOrgArgs.Builder approval =
                    lifecycle.committed("shop").orElseThrow().toBuilder();
            approval.getSourceBuilder().setUnavailable(ChaincodeSource.Unavailable.getDefaultInstance());
            lifecycle.approve(approval.build());
        }
        awaitNoMissingPackage(peer);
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
