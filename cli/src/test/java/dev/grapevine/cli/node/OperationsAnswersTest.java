package dev.grapevine.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.grapevine.node.doctor.Finding;
import java.util.stream.Stream;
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

        assertThat(Stream.concat(answers.findings().stream().map(Finding::of), answers.refusals().stream()))
                .extracting(Finding::level, Finding::what)
                .containsExactly(
                        tuple(Finding.Level.WRONG, "channel lab halted"),
                        tuple(Finding.Level.NOTE, "rejected input since this peer started: expired-identity (12)"),
                        tuple(
                                Finding.Level.NOTE,
                                "messages that could not be sent since this peer started: unreachable (3)"));
    }

    @Test
    void takesTheFindingsOfTheStatusPageWithTheirSeverity() {
        String network = """
                {"health":[{"severity":"note","component":"channel lab","reason":"is catching up"}]}
                """;

        assertThat(new OperationsAnswers("{}", "", network).findings())
                .map(Finding::of)
                .containsExactly(Finding.note("channel lab is catching up", "", ""));
    }

    @Test
    void saysNothingOfAPeerThatIsWell() {
        assertThat(new OperationsAnswers("{\"status\":\"OK\"}", "", "404 page not found").findings())
                .isEmpty();
    }

    @Test
    void aStartIsOnlyANote() {
        String ready = """
                {"failed_checks":[{"component":"peer","reason":"is starting"}]}
                """;

        assertThat(new OperationsAnswers(ready, "", "").findings())
                .map(Finding::of)
                .extracting(Finding::level, Finding::what)
                .containsExactly(tuple(Finding.Level.NOTE, "peer is starting"));
    }
}
