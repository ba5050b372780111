package dev.grapevine.cli.chaincode;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.ChildJvm;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.deploy.PackageFile;
import dev.grapevine.cli.Grapevine;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.LifecycleClient;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.cli.demo.NodeProcess;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.RecordedNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A peer's process whose heap has no room for even one copy of a package. */
@Tag("system")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("full")
class LargePackageTest {
    private static final int HEAP_MIB = 48;

    @TempDir
    private Path folder;

    @Test
    void aPackageIsInstalledAndNoOtherRequestOfItsSizeExhaustsTheHeap() throws IOException {
        RecordedNetwork.unpack("go-peer/crypto.zip", folder);
        String address = "127.0.0.1:" + Ports.free();
        Path log = folder.resolve("peer.log");
        NodeProcess peer = peer(address, log);
        peer.start();
        try (Connection admin = Connection.open(address, admin(), new TlsFiles(null, null, null))) {
            ByteString file = largePackage();
            String id = PackageId.of("large", file).text();
            eventually(() -> assertThat(log).content().contains("Node started"));
            LifecycleClient lifecycle = new LifecycleClient(admin, "");

            assertThat(lifecycle.install(id, file)).isTrue();

            assertThat(folder.resolve("data/lifecycle/chaincodes/" + id.replace(':', '.') + ".tar.gz"))
                    .hasSize(file.size());
            assertThatThrownBy(() -> lifecycle.installedPackage(id)).hasMessageContaining("a sixth of its heap");
            assertThatThrownBy(() -> new PeerClient(admin).join(file))
                    .hasStackTraceContaining("peer.limits.incompleteRequestBytes");
            assertThatThrownBy(() -> lifecycle.approval("x".repeat(file.size()), 1))
                    .as("a refusal does not mean that there is no approval")
                    .hasMessageContaining("RESOURCE_EXHAUSTED");
            eventually(() -> assertThat(folder.resolve("data/spool")).isEmptyDirectory());
            assertThat(lifecycle.installed()).containsExactly(id);
            assertThat(log)
                    .content()
                    .contains("builder=plain reason=" + folder.resolve("bin/detect") + " is not executable");
        } finally {
            peer.kill();
        }
    }

    private SigningIdentity admin() {
        return new MemberFiles(
                        new MspId("Org1MSP"), folder.resolve("crypto/peerOrganizations/org1.lab/users/Admin@org1.lab"))
                .identity();
    }

    private NodeProcess peer(String address, Path log) throws IOException {
        Files.writeString(Files.createDirectory(folder.resolve("bin")).resolve("detect"), "#!/bin/sh");
        Path config = Files.writeString(folder.resolve("core.yaml"), """
            peer:
              address: %1$s
              listenAddress: %1$s
              localMspId: Org1MSP
              mspConfigPath: crypto/peerOrganizations/org1.lab/peers/peer0.org1.lab/msp
              fileSystemPath: data
              tls: {enabled: false}
            operations: {listenAddress: "127.0.0.1:0"}
            chaincode: {externalBuilders: [{name: plain, path: "%2$s"}]}
            """.formatted(address, folder));
        List<String> command = ChildJvm.of(Grapevine.class)
                .logging()
                .options("-Xmx" + HEAP_MIB + "m", "-XX:+ExitOnOutOfMemoryError")
                .command("node", "start", "--config", config.toString());
        return new NodeProcess("peer", command, Map.of(), log);
    }

    private static ByteString largePackage() {
        byte[] jar = new byte[HEAP_MIB << 20];
        new Random(1).nextBytes(jar);
        return PackageFile.pack(Map.of(
                "metadata.json",
                ByteString.copyFromUtf8("{\"type\": \"ccaas\", \"label\": \"large\"}"),
                "code.tar.gz",
                PackageFile.pack(Map.of(
                        "connection.json", ByteString.copyFromUtf8("{\"address\": \"127.0.0.1:1\"}"),
                        "lib.jar", ByteString.copyFrom(jar)))));
    }
}
