package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.grapevine.devnet.DevContract;
import dev.grapevine.devnet.DevUser;
import dev.grapevine.junit.FabricNetwork;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Runs the manual's example. With this lifecycle, Spring builds the application before JUnit calls the extension. */
@SpringBootTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SpringContextTest {
    @RegisterExtension
    static final FabricNetwork FABRIC = FabricNetwork.of(DevContract.ofDirectory("claims", Path.of("contract"))).forWholeRun();

    @Configuration
    static class Empty {}

    @Value("${fabric.peer}")
    String peer;

    @DynamicPropertySource
    static void fabricProperties(DynamicPropertyRegistry properties) {
        DevUser user = FABRIC.network().user("User1", "Org1");
        properties.add("fabric.peer", user::peerAddress);
    }

    @Test
    void theApplicationGetsTheNetworkOfTheTest() {
        assertEquals(FABRIC.network().user("User1", "Org1").peerAddress(), peer);
    }

    @Test
    void thePeersLogOnlyErrors() {
        assertFalse(LoggerFactory.getLogger("dev.grapevine.peer").isWarnEnabled());
    }
}
