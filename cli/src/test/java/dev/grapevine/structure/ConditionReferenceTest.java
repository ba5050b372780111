package dev.grapevine.structure;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import dev.grapevine.base.Checkout;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.lifecycle.Operation;
import dev.grapevine.ledger.lifecycle.Rule;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the table in docs/reference/conditions.md with the declarations of the conditions, and rewrites it with {@code -Dgenerate=true}. */
class ConditionReferenceTest {
    private static final String BEGIN =
            "<!-- The rest is generated from " + Condition.class.getName() + " by ConditionReferenceTest. -->\n";

    @Test
    void theManualIsUpToDate() throws IOException {
        String heading = Stream.of(Operation.values())
                .map(Operation::label)
                .collect(joining(" | ", "\n| condition | the channel… | ", " |\n"));
        String rule = "|---".repeat(Operation.values().length + 2) + "|\n";
        Map<String, List<Condition>> byRules = Stream.of(Condition.values())
                .collect(groupingBy(ConditionReferenceTest::rules, LinkedHashMap::new, toList()));
        String rows = byRules.values().stream().map(ConditionReferenceTest::row).collect(joining());
        GeneratedText.assertRest(Checkout.path("docs/reference/conditions.md"), BEGIN, heading + rule + rows);
    }

    /** Conditions with equal rules share a row. */
    private static String row(List<Condition> conditions) {
        return conditions.stream().map(Condition::label).collect(joining("`, `", "| `", "` | "))
                + conditions.stream().map(Condition::phrase).collect(joining("; "))
                + rules(conditions.get(0));
    }

    private static String rules(Condition condition) {
        return Stream.of(Operation.values())
                .map(operation -> cell(condition.rule(operation)))
                .collect(joining(" | ", " | ", " |\n"));
    }

    private static String cell(Rule rule) {
        return switch (rule) {
            case YES -> "yes";
            case KEEPS_OLDER -> "**keeps older**";
            case IF_VALIDATED -> "**if validated**";
            case IF_ACCEPTED -> "**if accepted**";
            case LATER -> "**later**";
            case NO -> "**no**";
        };
    }
}
