package com.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.grapevine.devnet.DevContract;
import dev.grapevine.devnet.HeldBlock;
import dev.grapevine.devnet.SavedState;
import dev.grapevine.junit.FabricNetwork;
import org.hyperledger.fabric.client.Contract;
import org.hyperledger.fabric.client.EndorseException;
import org.hyperledger.fabric.client.SubmittedTransaction;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ClaimsTest {
    @RegisterExtension
    static final FabricNetwork FABRIC = FabricNetwork.of(DevContract.ofClassPath("claims"));

    private static SavedState empty;

    private final Contract alice = FABRIC.contract("claims", "User1", "Org1");
    private final Contract bob = FABRIC.contract("claims", "User1", "Org2");

    @BeforeAll
    static void save() throws Exception {
        empty = FABRIC.network().save();
    }

    @AfterEach
    void restore() throws Exception {
        FABRIC.network().restore(empty);
    }

    @Test
    void aClaimedNameIsRefusedToOthers() throws Exception {
        alice.submitTransaction("claim", "moon", "alice");

        EndorseException refusal = assertThrows(EndorseException.class, () -> bob.submitTransaction("claim", "moon", "bob"));
        assertTrue(refusal.getDetails().get(0).getMessage().contains("moon belongs to alice"));
    }

    @Test
    void theFirstOfTwoSimultaneousClaimsWins() throws Exception {
        SubmittedTransaction second;
        try (HeldBlock block = FABRIC.network().holdBlock("mychannel")) {
            alice.newProposal("claim").addArguments("moon", "alice").build().endorse().submitAsync();
            second = bob.newProposal("claim").addArguments("moon", "bob").build().endorse().submitAsync();
        }

        assertEquals(TxValidationCode.MVCC_READ_CONFLICT, second.getStatus().getCode());
        assertEquals("alice", new String(bob.evaluateTransaction("owner", "moon"), UTF_8));
    }
}
