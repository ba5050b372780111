package dev.grapevine.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.devnet.DevCa;
import dev.grapevine.devnet.DevContract;
import dev.grapevine.devnet.DevNetwork;
import dev.grapevine.devnet.HeldBlock;
import dev.grapevine.devnet.SavedState;
import dev.grapevine.devnet.check.Finding;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.hyperledger.fabric.client.Contract;
import org.hyperledger.fabric.client.EndorseException;
import org.hyperledger.fabric.client.GatewayException;
import org.hyperledger.fabric.client.SubmittedTransaction;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("system")
@Tag("full")
class FabricNetworkTest {
    private static final List<String> OUTPUT = new CopyOnWriteArrayList<>();

    @RegisterExtension
    static final FabricNetwork FABRIC = FabricNetwork.of(DevNetwork.builder()
                    .channel("side", "Org2")
                    .user("alice", "Org2")
                    .enroll("bob@example.com", "Org1")
                    .contract(DevContract.ofClassPath("test", TestChaincode.class)
                            .withChannels("mychannel")
                            .withInitRequired()
                            .withFirstCall("setUp", "once")
                            .withCollections(Path.of("src/test/resources/collections.json")))
                    .output(OUTPUT::add))
            .failingOnFindings();

    private final Contract org1 = FABRIC.contract("test");
    private final Contract org2 = FABRIC.contract("test", "alice", "Org2");

    @Test
    void eachOrganisationSeesTheOthersCommitAtOnceAndEachTransactionIsOneLine() throws Exception {
        for (int round = 0; round < 10; round++) {
            org1.submitTransaction("swap", "line\nbreak", "v" + round);
            assertThat(org2.evaluateTransaction("get", "line\nbreak"))
                    .asString()
                    .isEqualTo("v" + round);
        }

        assertThat(OUTPUT)
                .filteredOn(line -> line.endsWith(":0 VALID test swap(line\\u000abreak, v1) -> v0"))
                .hasSize(1);
    }

    @Test
    void anEnrolledUserIsAMemberAndTheProfileNamesItsCa() throws Exception {
        FABRIC.contract("test", "bob@example.com", "Org1").submitTransaction("swap", "caller", "bob");

        DevCa ca = FABRIC.network().ca("Org1");
        assertThat(org2.evaluateTransaction("get", "caller")).asString().isEqualTo("bob");
        assertThat(ca.certificate().resolveSibling("../connection-org1.json"))
                .content()
                .contains(ca.url(), ca.name());
    }

    @Test
    void theFirstCallHasReachedInit() throws Exception {
        assertThat(org2.evaluateTransaction("get", "initialised")).asString().isEqualTo("setUp once");
    }

    @Test
    void aHeldBlockForcesAConflictThatIsExplained() throws Exception {
        SubmittedTransaction first;
        SubmittedTransaction second;
        try (HeldBlock block = FABRIC.network().holdBlock("mychannel")) {
            first = org1.newProposal("swap")
                    .addArguments("seat", "ann")
                    .build()
                    .endorse()
                    .submitAsync();
            second = org2.newProposal("swap")
                    .addArguments("seat", "bob")
                    .build()
                    .endorse()
                    .submitAsync();
            assertThat(org1.evaluateTransaction("get", "seat")).isEmpty();
        }

        assertThat(first.getStatus().isSuccessful()).isTrue();
        assertThat(second.getStatus().getCode()).isEqualTo(TxValidationCode.MVCC_READ_CONFLICT);
        String reason = FABRIC.network().explain(second.getTransactionId());
        assertThat(reason).contains("\"seat\"", "same block", first.getTransactionId());
        assertThat(OUTPUT).anyMatch(line -> line.endsWith(":1 MVCC_READ_CONFLICT test swap(seat, bob): " + reason));
    }

    @Test
    void aSavedStateReturnsWithItsPrivateDataAsOftenAsNeeded() throws Exception {
        org1.submitTransaction("putPrivate", "price", "saved");
        HeldBlock forgotten = FABRIC.network().holdBlock("mychannel");
        org1.newProposal("swap")
                .addArguments("colour", "saved")
                .build()
                .endorse()
                .submitAsync();
        SavedState saved = FABRIC.network().save();
        forgotten.close();

        for (int round = 0; round < 2; round++) {
            org1.submitTransaction("putPrivate", "price", "later");
            assertThat(org2.submitTransaction("swap", "colour", "later"))
                    .asString()
                    .isEqualTo("saved");
            FABRIC.network().restore(saved);
            assertThat(org2.evaluateTransaction("getPrivate", "price"))
                    .asString()
                    .isEqualTo("saved");
        }
    }

    @Test
    void organisationsThatDisagreeAreToldWhere() {
        assertThatThrownBy(() -> org1.submitTransaction("putOrganisation", "who"))
                .isInstanceOf(EndorseException.class);

        assertThat(OUTPUT)
                .contains(
                        "mychannel MISMATCH test putOrganisation(who): Org1 and Org2 differ in the writes of test (key \"who\": Org1MSP versus Org2MSP)");
    }

    @Test
    void aFailedProposalIsPrinted() {
        assertThatThrownBy(() -> org2.submitTransaction("fly")).isInstanceOf(EndorseException.class);

        assertThat(OUTPUT).contains("mychannel FAILED test fly() at Org2: unknown function fly");
    }

    @Test
    void aCrashedContractIsStartedAgain() throws Exception {
        assertThatThrownBy(() -> org1.submitTransaction("crash")).isInstanceOf(EndorseException.class);

        org1.submitTransaction("swap", "after", "crash");
        assertThat(OUTPUT).contains("test Org1 | the contract exited with status 7");
    }

    @Test
    void aRandomWriteOfOneEndorserFailsEachTestThatMakesItAndIsPrintedOnce() throws Exception {
        for (int round = 0; round < 2; round++) {
            SubmittedTransaction random = submitAtOrg1("putRandom");

            assertThatThrownBy(FabricNetworkTest::endATest)
                    .isInstanceOf(AssertionError.class)
                    .hasMessageContainingAll("mychannel NOT_DETERMINISTIC test putRandom: ", "the key \"alone\": ");
            assertThat(FABRIC.network().findings())
                    .extracting(Finding::transactionId)
                    .contains(random.getTransactionId());
        }
        submitAtOrg1("putOrganisation");
        endATest();

        assertThat(OUTPUT)
                .filteredOn(line -> line.contains("NOT_DETERMINISTIC test putRandom"))
                .hasSize(1);
        assertThat(OUTPUT).filteredOn(line -> line.endsWith("drawing a number")).hasSize(2);
    }

    @Test
    void aClockIsFoundAlthoughItCountsWholeSeconds() throws Exception {
        submitAtOrg1("putSecond");

        assertThatThrownBy(FabricNetworkTest::endATest).hasMessageContaining("NOT_DETERMINISTIC test putSecond");
    }

    @Test
    void aQueryThatWritesFailsTheTest() throws Exception {
        org2.evaluateTransaction("swap", "lost", "value");

        assertThatThrownBy(FabricNetworkTest::endATest).hasMessageContaining("WRITE_IN_QUERY test swap");
    }

    private SubmittedTransaction submitAtOrg1(String function) throws GatewayException {
        return org1.newProposal(function)
                .addArguments("alone")
                .setEndorsingOrganizations("Org1MSP")
                .build()
                .endorse()
                .submitAsync();
    }

    /** Does what JUnit does after a test. The context answers only the request for its ID. */
    private static void endATest() throws IOException {
        FABRIC.afterEach((ExtensionContext) Proxy.newProxyInstance(
                ExtensionContext.class.getClassLoader(),
                new Class<?>[] {ExtensionContext.class},
                (context, method, arguments) -> "another test"));
    }

    @Nested
    class InANestedClass {
        @Test
        void theSameNetworkHasItsFurtherChannelAndNoUnknownUsers() {
            assertThat(FABRIC.network().ledger("side", "Org2").height()).isEqualTo(1);
            assertThatThrownBy(() -> FABRIC.network().ledger("side", "Org1")).hasMessageContaining("not joined");
            assertThatThrownBy(() -> FABRIC.gateway("alice", "Org1"))
                    .hasMessageStartingWith("there is no user 'alice'");
        }
    }
}
