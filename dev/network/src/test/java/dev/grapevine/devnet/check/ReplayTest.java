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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.GetStateByRange;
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
                .join()
                .difference();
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

    private Replay.Outcome replayQuery(String before, String now) {
        Transcript querying = new Transcript(
                "assets",
                first.stream(),
                CALL,
                List.of(new Transcript.Exchange("assets", query(before), response(""))),
                result(""));
        return Replay.run(querying, /* isCallee= */ false, Messages.contract(received, query(now), FAILURE))
                .join();
    }

    @Test
    void theSameQueryWithAnotherTimeIsADifference() {
        assertThat(replayQuery("{due: 2026-01-02}", "{due: 2024-11-28}").difference())
                .hasValue("the rich queries differ (the text: {due: 2026-01-02} versus {due: 2024-11-28})");
    }

    @Test
    void aQueryInAnotherOrderOrForAnotherNameProvesNothing() {
        assertThat(List.of(
                        replayQuery("{a: 2026, b: 1}", "{b: 1, a: 2026}"),
                        replayQuery("{$in: [2025, 2026]}", "{$in: [2026, 2025]}"),
                        replayQuery("{id: asset1000}", "{id: asset1001}")))
                .containsOnly(Replay.Outcome.UNKNOWN);
    }

    @Test
    void anotherRangeIsADifference() {
        ChaincodeMessage range = Messages.of(
                ChaincodeMessage.Type.GET_STATE_BY_RANGE,
                GetStateByRange.newBuilder()
                        .setStartKey("a")
                        .setEndKey("b")
                        .build()
                        .toByteString());

        assertThat(replay(range, FAILURE)).hasValue("only the second read the range from \"a\" to \"b\"");
    }

    @Test
    void aCalledContractsResultMayDiffer() {
        ChaincodeStream spare = Messages.contract(received, get("a"), get("b"), put("c", "sum"), result("other"));

        assertThat(Replay.run(first, /* isCallee= */ true, spare).join().ending())
                .isEqualTo(Replay.Ending.SAME);
    }

    @Test
    void aTimeInWholeSecondsIsRecognised() {

        assertThat(SecondSimulations.showsTime(writing("Tue Dec 29 2026 12:28:39 GMT")))
                .isTrue();
        assertThat(SecondSimulations.showsTime(writing("{\"at\":1798547583}"))).isTrue();
        assertThat(SecondSimulations.showsTime(writing("{\"size\":150000000}"))).isFalse();
    }
}
