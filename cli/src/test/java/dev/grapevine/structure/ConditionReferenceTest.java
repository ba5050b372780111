package dev.grapevine.structure;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.lifecycle.Operation;
import dev.grapevine.ledger.lifecycle.Rule;
import dev.grapevine.proto.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the table in docs/ledger-care.md with the declarations of the conditions, and rewrites it with {@code -Dgenerate=true}. */
class ConditionReferenceTest {
    private static final String BEGIN =
            "<!-- The rest is generated from " + Condition.class.getName() + " by ConditionReferenceTest. -->\n";

    @Test
    void theManualIsUpToDate() throws IOException {
        Path file = Checkout.path("docs/ledger-care.md");
        String page = Files.readString(file);
        assertThat(page).contains(BEGIN);

        String heading = Stream.of(Operation.values())
                .map(Operation::label)
                .collect(joining(" | ", "\n| condition | the channel… | ", " |\n"));
        String rule = "|---".repeat(Operation.values().length + 2) + "|\n";
        String rows =
                Stream.of(Condition.values()).map(ConditionReferenceTest::row).collect(joining());
        KeyReferenceTest.assertGenerated(file, page.substring(0, page.indexOf(BEGIN)) + BEGIN + heading + rule + rows);
    }

    private static String row(Condition condition) {
        return Stream.of(Operation.values())
                .map(operation -> cell(condition.rule(operation)))
                .collect(joining(" | ", "| `" + condition.label() + "` | " + condition.phrase() + " | ", " |\n"));
    }

    private static String cell(Rule rule) {
        return switch (rule) {
            case YES -> "yes";
            case KEEPS_OLDER -> "**keeps older**";
            case LATER -> "**later**";
            case NO -> "**no**";
        };
    }
}
