package dev.grapevine.structure;

import dev.grapevine.base.Checkout;
import dev.grapevine.ledger.lifecycle.ActiveCondition;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the table in docs/reference/findings.md with the declarations, and rewrites it with {@code -Dgenerate=true}. */
class FindingReferenceTest {
    private static final String BEGIN =
            "<!-- The rest is generated from Problem and Condition by FindingReferenceTest. -->\n";

    @Test
    void theManualIsUpToDate() throws IOException {
        Stream<String> problems = Stream.of(Problem.values()).map(problem -> row(problem.of("", ""), problem.cause()));
        Stream<String> conditions = Stream.of(Condition.values())
                .flatMap(condition -> new ActiveCondition(new ChannelId("any"), condition, "", false)
                        .toFinding().map(finding -> row(finding, "The channel " + condition.phrase() + ".")).stream());
        String heading = "\n| finding | severity | ready | cause | what to do |\n|---|---|---|---|---|\n";

        GeneratedText.assertRest(
                Checkout.path("docs/reference/findings.md"),
                BEGIN,
                Stream.concat(problems, conditions).sorted().collect(Collectors.joining("", heading, "")));
    }

    private static String row(HealthFinding finding, String cause) {
        String remedy = finding.remedy().replaceAll("(?<!\\w)'([^']+)'", "`$1`");
        return "| "
                + String.join(
                        " | ",
                        '`' + finding.name() + '`',
                        finding.severity().label(),
                        finding.unready() ? "**no**" : "yes",
                        cause,
                        remedy)
                + " |\n";
    }
}
