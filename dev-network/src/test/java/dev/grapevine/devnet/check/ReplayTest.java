package dev.grapevine.devnet.check;

import static dev.grapevine.devnet.check.Messages.CALL;
import static dev.grapevine.devnet.check.Messages.FAILURE;
import static dev.grapevine.devnet.check.Messages.get;
import static dev.grapevine.devnet.check.Messages.put;
import static dev.grapevine.devnet.check.Messages.query;
import static dev.grapevine.devnet.check.Messages.response;
import static dev.grapevine.devnet.check.Messages.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.chaincode.conversation.ChaincodeStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.junit.jupiter.api.Test;

class ReplayTest {
    private final List<ChaincodeMessage> received = new ArrayList<>();
    private final Transcript first = writing("sum");

    private static Transcript writing(String value) {
        return new Transcript(
                "assets",
                Messages.contract(new ArrayList<>()),
                CALL,
                List.of(
                        new Transcript.Exchange("assets", get("a"), response("1")),
                        new Transcript.Exchange("assets", get("b"), response("2")),
                        new Transcript.Exchange("assets", put("c", value), response(""))),
                result("done"));
    }

    private Optional<String> replay(ChaincodeMessage... script) {
        return Replay.run(first, /* isCallee= */ false, Messages.contract(received, script))
                .join();
    }

    @Test
    void anotherOrderOfRequestsGetsTheRecordedValuesAndMakesNoDifference() {
        assertThat(replay(get("b"), put("c", "draft"), get("a"), get("b"), put("c", "sum"), result("done")))
                .isEmpty();

        assertThat(received)
                .containsExactly(CALL, response("2"), response(""), response("1"), response("2"), response(""));
    }

    @Test
    void eachDifferenceIsNamed() {
        assertThat(replay(get("a"), get("b"), put("c", "other"), result("done")))
                .hasValue("the writes differ (the key \"c\": sum versus other)");
        assertThat(replay(get("a"), get("b"), put("c", "sum"), result("other")))
                .hasValue("the results differ (the return value: done versus other)");
        assertThat(replay(get("a"), put("c", "sum"), result("done"))).hasValue("only the first read the key \"b\"");
        assertThat(replay(get("z"), FAILURE)).hasValue("only the second read the key \"z\"");
        assertThat(replay(get("a"), FAILURE)).hasValue("only the second failed (refused)");
    }

    @Test
    void aQueryWithoutARecordedResponseProvesNothing() {
        assertThat(replay(query("{}"), get("z"), put("c", "other"), result("other")))
                .isEmpty();
    }

    @Test
    void aCalledContractsResultMayDiffer() {
        ChaincodeStream spare = Messages.contract(received, get("a"), get("b"), put("c", "sum"), result("other"));

        assertThat(Replay.run(first, /* isCallee= */ true, spare).join()).isEmpty();
    }

    @Test
    void aTimeInWholeSecondsIsRecognised() {
        Instant now = Instant.ofEpochSecond(1_798_547_584);

        assertThat(SecondSimulations.showsTime(writing("Tue Dec 29 2026 12:28:39 GMT"), now))
                .isTrue();
        assertThat(SecondSimulations.showsTime(writing("{\"at\":1798547583}"), now))
                .isTrue();
        assertThat(SecondSimulations.showsTime(writing("{\"size\":1500000000}"), now))
                .isFalse();
    }
}
