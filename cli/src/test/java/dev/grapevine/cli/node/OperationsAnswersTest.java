package dev.grapevine.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.grapevine.node.doctor.Finding;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OperationsAnswersTest {
    @Test
    void tellsOfChecksThatFailAndOfWhatWasRefusedOrNotSent() {
        OperationsAnswers answers = new OperationsAnswers("""
            {"status":"Service Unavailable","failed_checks":[{"component":"channel lab","reason":"halted"}]}\
            """, """
                # TYPE gossip_rejected counter
                gossip_rejected{reason="expired-identity"} 12
                gossip_rejected{reason="own-identity"} 4
                gossip_comm_dropped{reason="unreachable"} 3
                gossip_comm_messages_sent 7
                """, "");

        assertThat(answers.findings(Set.of()))
                .extracting(Finding::level, Finding::what)
                .containsExactly(
                        tuple(Finding.Level.WRONG, "channel lab halted"),
                        tuple(Finding.Level.NOTE, "rejected input since this peer started: expired-identity (12)"),
                        tuple(
                                Finding.Level.NOTE,
                                "messages that could not be sent since this peer started: unreachable (3)"));
    }

    @Test
    void tellsOfAChannelWhoseLargestBlocksNeedALargerHeap() {
        String network = """
                {"channels":[{"name":"small","heap_need":""},{"name":"lab","heap_need":"needs -Xmx512m"}]}
                """;

        assertThat(new OperationsAnswers("{}", "", network).findings(Set.of()))
                .extracting(Finding::level, Finding::what)
                .containsExactly(
                        tuple(Finding.Level.NOTE, "channel lab would halt at its largest blocks: needs -Xmx512m"));
    }

    @Test
    void tellsOfPrivateDataThatHasBeenMissingForTenMinutes() {
        String network = """
    {"channels":[{"name":"lab","missing_private_data":[
    {"chaincode":"basic","collection":"fresh","sets":1,"age_seconds":599},
    {"chaincode":"basic","collection":"ours","sets":3,"age_seconds":660,"oldest_block":7,"asked":"a:1: no data"}]}]}
    """;

        assertThat(new OperationsAnswers("{}", "", network).findings(Set.of()))
                .extracting(Finding::level, Finding::what)
                .containsExactly(
                        tuple(
                                Finding.Level.WRONG,
                                "channel lab lacks private data of collection ours of basic: 3 missing, the oldest for 11 minutes; for block 7: a:1: no data"));
    }

    @Test
    void saysNothingOfAPeerThatIsWell() {
        assertThat(new OperationsAnswers("{\"status\":\"OK\"}", "", "404 page not found").findings(Set.of()))
                .isEmpty();
    }
}
