package com.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import dev.grapevine.cluster.Cluster;
import dev.grapevine.devnet.DevContract;
import dev.grapevine.devnet.SavedState;
import dev.grapevine.junit.FabricNetwork;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.client.Contract;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** Runs in a directory that has the built example contract and the identities of two cluster members. */
class ApplicationTest {
    @RegisterExtension
    static final FabricNetwork FABRIC = FabricNetwork.of(DevContract.ofDirectory("claims", Path.of("contract")));

    @SpringBootApplication
    static class Application {
        @Bean
        Cluster web1() {
            return Cluster.of(Path.of("cluster/peers/web1"), "localhost:17946").start().join();
        }

        @Bean
        Cluster web2() {
            return Cluster.of(Path.of("cluster/peers/web2"), "localhost:17947").seeds("localhost:17946").start().join();
        }
    }

    @Test
    void twoMembersShareAValue() throws Exception {
        ByteString value = ByteString.copyFromUtf8(UUID.randomUUID().toString());
        try (ConfigurableApplicationContext context = SpringApplication.run(Application.class)) {
            Cluster web1 = context.getBean("web1", Cluster.class);
            web1.data().map("routes").put("billing", value, Duration.ofHours(1)).heldBy(2).get(2, TimeUnit.MINUTES);

            assertEquals(Optional.of(value), context.getBean("web2", Cluster.class).data().map("routes").get("billing"));
        }
    }

    @Test
    void theNetworkCommitsATransactionAndReturnsToASavedState() throws Exception {
        Contract claims = FABRIC.contract("claims");
        SavedState empty = FABRIC.network().save();
        claims.submitTransaction("claim", "moon", "alice");
        assertEquals("alice", new String(claims.evaluateTransaction("owner", "moon"), UTF_8));

        FABRIC.network().restore(empty);
        claims.submitTransaction("claim", "moon", "bob");
        assertEquals("bob", new String(claims.evaluateTransaction("owner", "moon"), UTF_8));
    }
}
