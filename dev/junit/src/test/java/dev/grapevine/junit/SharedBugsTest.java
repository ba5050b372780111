package dev.grapevine.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.devnet.DevContract;
import dev.grapevine.devnet.DevNetwork;
import dev.grapevine.devnet.check.Finding;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the checks under the default policy, where two endorsers agree on every result. */
@Tag("system")
@Tag("full")
class SharedBugsTest {
    @RegisterExtension
    static final FabricNetwork FABRIC = FabricNetwork.of(DevNetwork.builder()
            .contract(DevContract.ofClassPath("test", CheckedChaincode.class))
            .output(line -> {}));

    /** All tests then use the spares of Org1, and none profits from the time that the probe's start takes. */
    @BeforeAll
    static void startTheProbe() throws Exception {
        submitAtOrg1("cachedComputation");
        assertThat(findings("cachedComputation")).isEmpty();
    }

    private static byte[] submit(String function) throws Exception {
        return FABRIC.contract("test").submitTransaction(function, Instant.now().toString());
    }

    /** The transaction is invalid under the policy, but it is checked like any other. */
    private static void submitAtOrg1(String function) throws Exception {
        FABRIC.contract("test")
                .newProposal(function)
                .setEndorsingOrganizations("Org1MSP")
                .build()
                .endorse()
                .submitAsync()
                .getStatus();
    }

    private static List<Finding> findings(String function) throws IOException {
        return FABRIC.network().findings().stream()
                .filter(finding -> finding.function().equals(function))
                .toList();
    }

    @Test
    void aCounterIsFoundAtItsFirstCallAndTheChecksDoNotMoveIt() throws Exception {
        for (int order = 1; order <= 3; order++) {
            assertThat(submit("counter")).asString().isEqualTo("order" + order);
            assertThat(findings("counter"))
                    .singleElement()
                    .asString()
                    .contains("NOT_DETERMINISTIC", "\"order" + order, "a variable");
        }
    }

    @Test
    void aTimestampThatExpiresDuringTheChecksIsNoBug() throws Exception {
        submit("timestampThatExpires");

        assertThat(findings("timestampThatExpires")).isEmpty();
    }

    @Test
    void aClockThatIsNotSetBackIsFoundInTheNextSecond() throws Exception {
        // Two endorsers would disagree if a second ended between their calls.
        submitAtOrg1("libraryClock");

        assertThat(findings("libraryClock")).singleElement().asString().contains("NOT_DETERMINISTIC");
    }

    @ParameterizedTest
    @CsvSource({
        "counterAfterARead, NOT_DETERMINISTIC, 1 versus 2",
        "cachedState, NOT_DETERMINISTIC, only the first read the key \"rate\"",
        "onlyOnce, NOT_DETERMINISTIC, only the second failed",
        "date, NOT_DETERMINISTIC, with the clock set back",
        "clockInQuery, NOT_DETERMINISTIC, the rich queries differ",
        "clockInRange, NOT_DETERMINISTIC, only the second read the range",
        "writeBeforeQuery, WRITE_BEFORE_RICH_QUERY, the key \"first\"",
        "twoEvents, LOST_EVENT, the event \"Paid\""
    })
    void aBugIsFoundAtItsFirstCall(String function, String kind, String cause) throws Exception {
        submit(function);

        assertThat(findings(function)).singleElement().asString().contains(kind, cause);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "expiryFromTimestamp",
                "dateFromArgumentAndState",
                "timestampInQuery",
                "keyFromId",
                "cacheForTheTransaction",
                "cachedComputation",
                "clockAndCounterInTheLog",
                "checkedTimestamp",
                "refusalWithoutAnError",
                "countedEvents",
                "collectedEvents"
            })
    void aCorrectFunctionHasNoFinding(String function) throws Exception {
        submit(function);
        submit(function);

        assertThat(findings(function)).isEmpty();
    }
}
