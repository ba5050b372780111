package dev.grapevine.services.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.state.Height;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.ProposalResponsePayload;
import org.junit.jupiter.api.Test;

class ResultDifferenceTest {
    private static ByteString result(String event, ChaincodeChanges... changes) {
        ChaincodeAction action = ChaincodeAction.newBuilder()
                .setEvents(ByteString.copyFromUtf8(event))
                .setResults(ChaincodeChanges.together(changes).toByteString())
                .build();
        return ProposalResponsePayload.newBuilder()
                .setExtension(action.toByteString())
                .build()
                .toByteString();
    }

    private static ChaincodeChanges changes(long read, String written) {
        return ChaincodeChanges.of("assets").read("a", Height.ofBlock(read)).write("a", written);
    }

    @Test
    void theDetailsNameTheKeyAndShowWhereLongValuesPart() {
        String common = "x".repeat(1000);
        String context = "…" + "x".repeat(40);

        assertThat(ResultDifference.inDetail(
                        result("", changes(7, common + "1\n")), result("", changes(6, common + "2"))))
                .isEqualTo(
                        "the reads of assets (version of key \"a\": 7:0 versus 6:0), the writes of assets (key \"a\": "
                                + context + "1\\u000a versus " + context + "2)");
        assertThat(ResultDifference.inDetail(
                        result(""), result("", ChaincodeChanges.of("log").write("line", "{\"n\":1}"))))
                .isEqualTo("the writes of log (key \"line\": nothing versus {\"n\":1})");
    }

    @Test
    void comparesResultsWithManyShortKeys() {
        ChaincodeChanges one = changes(7, "blue");
        ChaincodeChanges other = changes(7, "red");
        for (int index = 0; index < 20_000; index++) {
            one.read("k" + index, Height.ofBlock(1)).write("k" + index, "1");
            other.read("k" + index, Height.ofBlock(1)).write("k" + index, "1");
        }

        assertThat(ResultDifference.between(result("", one), result("", other))).isEqualTo("the writes of assets");
    }

    @Test
    void tellsAPeerThatIsBehindFromAChaincodeThatRollsDice() {
        ByteString result = result("", changes(7, "blue"));

        assertThat(ResultDifference.between(result, result("", changes(6, "blue"))))
                .isEqualTo("the reads of assets");
        assertThat(ResultDifference.between(result, result("painted", changes(7, "red"))))
                .isEqualTo("the event, the writes of assets");
        assertThat(ResultDifference.between(
                        result,
                        result(
                                "",
                                changes(7, "blue"),
                                ChaincodeChanges.of("log").write("line", "1"))))
                .isEqualTo("the writes of log");
        assertThat(ResultDifference.between(result, ByteString.copyFromUtf8("no result")))
                .startsWith("one does not parse");
    }
}
