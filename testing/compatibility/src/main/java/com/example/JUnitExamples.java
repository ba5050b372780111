package com.example;

import dev.grapevine.devnet.DevContract;
import dev.grapevine.devnet.DevNetwork;
import dev.grapevine.devnet.DevUser;
import dev.grapevine.devnet.HeldBlock;
import dev.grapevine.devnet.SavedState;
import dev.grapevine.junit.FabricNetwork;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;
import org.hyperledger.fabric.client.Contract;
import org.hyperledger.fabric.client.SubmittedTransaction;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The Java blocks of junit.md. Spring is not on the class path, so its three types are declared here. */
abstract class JUnitExamples {
    @interface SpringBootTest {}

    @interface DynamicPropertySource {}

    interface DynamicPropertyRegistry {
        void add(String name, Supplier<Object> value);
    }

    @RegisterExtension
    static final FabricNetwork FABRIC = FabricNetwork.of(DevContract.ofClassPath("claims"));

    @SpringBootTest
    class ClaimServiceTest {
        @RegisterExtension
        static final FabricNetwork FABRIC =
                FabricNetwork.of(DevContract.ofDirectory("claims", Path.of("../contract"))).forWholeRun();

        @DynamicPropertySource
        static void fabricProperties(DynamicPropertyRegistry properties) {
            DevUser user = FABRIC.network().user("User1", "Org1");
            properties.add("fabric.peer", user::peerAddress);
            properties.add("fabric.msp-id", user::mspId);
            properties.add("fabric.tls-root", () -> user.tlsCa().toString());
            properties.add("fabric.certificate", () -> user.certificate().toString());
            properties.add("fabric.key", () -> user.privateKey().toString());
        }
    }

    void calls() throws Exception {
        Contract claims = FABRIC.contract("claims");    // as User1 of Org1, in mychannel
        claims.submitTransaction("claim", "moon", "alice");
        byte[] owner = claims.evaluateTransaction("owner", "moon");
    }

    void network() {
        FabricNetwork.of(DevNetwork.builder()
                .organisations("Org1", "Org2", "Org3")
                .channel("trade", "Org1", "Org3")
                .user("alice", "Org1", Map.of("role", "auditor"))
                .contract(DevContract.ofClassPath("claims").withPolicy("OR('Org1MSP.peer')")));
    }

    void findings() {
        FabricNetwork.of(DevContract.ofClassPath("claims")).failingOnFindings();
    }

    void conflict(Contract claims, SubmittedTransaction first, SubmittedTransaction second) throws Exception {
        try (HeldBlock block = FABRIC.network().holdBlock("mychannel")) {
            first = claims.newProposal("claim").addArguments("mars", "alice").build().endorse().submitAsync();
            second = claims.newProposal("claim").addArguments("mars", "bob").build().endorse().submitAsync();
        }
        String reason = FABRIC.network().explain(second.getTransactionId());    // names the key and the winner
    }

    void savedState() throws Exception {
        SavedState filled = FABRIC.network().save();    // in @BeforeAll, after the setup
        FABRIC.network().restore(filled);               // in @AfterEach
    }
}
