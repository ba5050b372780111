package dev.grapevine.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.devnet.DevContract;
import dev.grapevine.devnet.DevNetwork;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.CountDownLatch;
import org.hyperledger.fabric.client.Contract;
import org.hyperledger.fabric.client.EndorseException;
import org.hyperledger.fabric.metrics.Metrics;
import org.hyperledger.fabric.shim.ChaincodeServerProperties;
import org.hyperledger.fabric.shim.NettyChaincodeServer;
import org.hyperledger.fabric.traces.Traces;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs contracts whose own {@code main} starts a chaincode server. */
@Tag("system")
@Tag("full")
class ServiceContractTest {
    private static final String ADDRESS = "CHAINCODE_SERVER_ADDRESS";

    private final Gateways gateways = new Gateways();

    static final class OnlyListens {
        private OnlyListens() {}

        public static void main(String[] arguments) throws IOException, InterruptedException {
            URI address = URI.create("grpc://" + System.getenv(ADDRESS));
            ChaincodeServerProperties properties = new ChaincodeServerProperties();
            properties.setServerAddress(new InetSocketAddress(address.getHost(), address.getPort()));
            TestChaincode chaincode = new TestChaincode("service");
            chaincode.processEnvironmentOptions();
            Metrics.initialize(chaincode.getChaincodeConfig());
            Traces.initialize(chaincode.getChaincodeConfig());
            new NettyChaincodeServer(chaincode, properties).start();
        }
    }

    static final class ListensOnlyWithKeys {
        private ListensOnlyWithKeys() {}

        public static void main(String[] arguments) {
            if (System.getenv(ADDRESS) != null) {
                throw new IllegalStateException("the service has no TLS key");
            }
            new TestChaincode("client").start(arguments);
        }
    }

    /** The first process that binds such an address keeps it, and the others fail. */
    static final class ListensAtItsOwnAddress {
        private ListensAtItsOwnAddress() {}

        public static void main(String[] arguments) throws InterruptedException {
            if (System.getenv(ADDRESS) == null) {
                new TestChaincode("client").start(arguments);
            } else if ("Org1MSP".equals(System.getenv("CORE_PEER_LOCALMSPID"))) {
                new CountDownLatch(1).await();
            }
        }
    }

    static final class Broken {
        private Broken() {}

        public static void main(String[] arguments) {
            System.err.println(System.getenv(ADDRESS) == null ? "no address" : "no database");
        }
    }

    @AfterEach
    void disconnect() {
        gateways.close();
    }

    private static DevNetwork start(Class<?> main) throws IOException {
        return start(main, "Org1");
    }

    private static DevNetwork start(Class<?> main, String... organisations) throws IOException {
        return DevNetwork.builder()
                .organisations(organisations)
                .contract(DevContract.ofClassPath("test", main))
                .output(line -> {})
                .start();
    }

    private Contract contractOf(DevNetwork network) {
        return gateways.of(network.user("User1", "Org1"))
                .getNetwork("mychannel")
                .getContract("test");
    }

    @Test
    void aServiceIsCalledCheckedAndRestartedAfterACrash() throws Exception {
        try (DevNetwork network = start(OnlyListens.class)) {
            Contract contract = contractOf(network);
            contract.submitTransaction("swap", "key", "value");
            contract.submitTransaction("putRandom", "number");
            assertThat(network.findings()).singleElement().asString().contains("NOT_DETERMINISTIC");

            assertThatThrownBy(() -> contract.submitTransaction("crash")).isInstanceOf(EndorseException.class);
            assertThat(contract.evaluateTransaction("get", "key")).asString().isEqualTo("value");
        }
        assertThat(ProcessHandle.current().descendants()).isEmpty();
    }

    @Test
    void aContractThatCannotListenStillDials() throws Exception {
        try (DevNetwork network = start(ListensOnlyWithKeys.class)) {
            assertThat(contractOf(network).evaluateTransaction("version"))
                    .asString()
                    .isEqualTo("client");
        }
    }

    @Test
    void aContractThatListensElsewhereStillDials() throws Exception {
        try (DevNetwork network = start(ListensAtItsOwnAddress.class, "Org1", "Org2")) {
            assertThat(contractOf(network).evaluateTransaction("version"))
                    .asString()
                    .isEqualTo("client");
        }
    }

    @Test
    void aBrokenServiceFailsWithItsOwnErrorAndNotForLackOfAnAddress() {
        assertThatThrownBy(() -> start(Broken.class))
                .hasMessageContaining("no database")
                .hasMessageNotContaining("no address");
    }
}
