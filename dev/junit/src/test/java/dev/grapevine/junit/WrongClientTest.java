package dev.grapevine.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.devnet.DevCa;
import dev.grapevine.devnet.DevNetwork;
import dev.grapevine.devnet.DevUser;
import dev.grapevine.devnet.layout.Layout;
import dev.grapevine.node.server.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.hyperledger.fabric.client.GatewayException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Connects with wrong settings. The instance uses the network before JUnit has called the extension, as a Spring application does. */
@Tag("system")
@Tag("full")
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WrongClientTest {
    private static final BlockingQueue<String> OUTPUT = new LinkedBlockingQueue<>();

    @RegisterExtension
    static final FabricNetwork FABRIC = FabricNetwork.of(DevNetwork.builder().output(OUTPUT::add));

    private final DevUser user = FABRIC.network().user("User1", "Org1");
    private final DevUser other = FABRIC.network().user("User1", "Org2");

    private void query(String mspId, Path certificate, Path key, Path root) throws GatewayException {
        query(new DevUser(mspId, certificate, key, user.peerAddress(), root));
    }

    private static void query(DevUser caller) throws GatewayException {
        Gateways gateways = new Gateways();
        try {
            gateways.of(caller)
                    .getNetwork("mychannel")
                    .getContract("qscc")
                    .evaluateTransaction("GetChainInfo", "mychannel");
        } finally {
            gateways.close();
        }
    }

    private static String lineWith(String text) throws InterruptedException {
        String line = OUTPUT.take();
        return line.contains(text) ? line : lineWith(text);
    }

    @Test
    void aWrongRootIsNamedByThePeerAndTheCa() throws Exception {
        assertThatThrownBy(() -> query(user.mspId(), user.certificate(), user.privateKey(), other.tlsCa()))
                .isInstanceOf(GatewayException.class);
        assertThat(lineWith("peer0.org1.example.com FAILED a handshake"))
                .contains("the TLS certificate; it must trust " + user.tlsCa());

        DevCa ca = FABRIC.network().ca("Org1");
        assertThatThrownBy(() -> URI.create(ca.url()).toURL().openStream().close())
                .isInstanceOf(IOException.class);
        assertThat(lineWith("ca-org1 FAILED a handshake"))
                .contains("the TLS certificate; it must trust " + ca.certificate());
    }

    @Test
    void aClientWithoutTlsIsNamed() throws Exception {
        Organisation orderer = FABRIC.network().layout().orderer();
        try (Socket client =
                new Socket(InetAddress.getLoopbackAddress(), orderer.endpoint().port())) {
            client.getOutputStream().write("PRI * HTTP/2.0\r\n".getBytes(StandardCharsets.UTF_8));

            assertThat(lineWith("does not use TLS"))
                    .startsWith("orderer FAILED")
                    .contains(orderer.tlsCa().toString());
        }
    }

    @Test
    void aWrongKeyOrMspIdIsNamed() throws Exception {
        assertThatThrownBy(() -> query(user.mspId(), user.certificate(), other.privateKey(), user.tlsCa()))
                .isInstanceOf(GatewayException.class);
        assertThat(lineWith("does not match its certificate")).contains("sign with " + user.privateKey());
        assertThat(OUTPUT).noneMatch(line -> line.contains("does not match its certificate"));

        assertThatThrownBy(() -> query("Org1", user.certificate(), user.privateKey(), user.tlsCa()))
                .isInstanceOf(GatewayException.class);
        assertThat(lineWith("the MSP ID 'Org1'")).endsWith("belongs to Org1MSP");
    }

    @Test
    void anOlderDirectoryKeepsItsTwoRootsAndItsUsersAreForeignHere(@TempDir Path directory) throws Exception {
        Layout layout = FABRIC.network().layout();
        for (Organisation each : List.of(layout.orderer(), layout.organisation("Org1"))) {
            Path keys = directory.resolve(layout.root().relativize(each.directory()));
            each.generateInto(keys);
            Files.createFile(keys.resolve(".grapevine"));
        }
        try (DevNetwork older = DevNetwork.builder()
                .organisations("Org1")
                .directory(directory)
                .port(Ports.freeRun(5))
                .start()) {
            DevUser foreign = older.user("User1", "Org1");
            query(foreign);
            assertThat(Files.mismatch(foreign.tlsCa(), older.ca("Org1").certificate()))
                    .isNotNegative();
            assertThat(foreign.tlsCa().resolveSibling("../msp/tlscacerts/ca.crt"))
                    .hasSameTextualContentAs(foreign.tlsCa());

            assertThatThrownBy(() -> query(user.mspId(), foreign.certificate(), foreign.privateKey(), user.tlsCa()))
                    .isInstanceOf(GatewayException.class);
            assertThat(lineWith("another CA has issued"))
                    .endsWith(user.certificate().toString());
        }
    }
}
