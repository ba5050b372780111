package dev.grapevine.laboratory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.proto.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;

/**
 * docs/reference/commands.md describes every command exactly as its help does, and has an example. With
 * {@code -Dgenerate=true}, the test first rewrites the overview, descriptions and tables, and sorts the sections.
 */
class CommandsDocumentTest {
    private static final Path PAGE = Checkout.path("docs/reference/commands.md");

    private final String document = read();

    @BeforeAll
    static void generate() throws IOException {
        if (Boolean.getBoolean("generate")) {
            Files.writeString(PAGE, CommandReference.updated(read()));
        }
    }

    private static String read() {
        try {
            return Files.readString(PAGE);
        } catch (IOException e) {
            throw new AssertionError("docs/reference/commands.md is missing", e);
        }
    }

    @Test
    void beginsWithTheGroupsOfTheHelp() {
        assertThat(document).contains(CommandReference.overview() + "\n");
    }

    @Test
    void describesEveryCommandAndOptionAsTheHelpDoes() {
        assertThat(document).contains(CommandReference.callingOptions(), String.join("", CommandReference.SHARED_ROWS));
        assertThat(CommandReference.commands())
                .allSatisfy(command -> assertThat(document).contains(CommandReference.section(command)));
    }

    @Test
    void describesNothingThatDoesNotExist() {
        List<String> headings = CommandReference.commands().stream()
                .map(CommandReference::heading)
                .map(String::strip)
                .toList();

        assertThat(document.lines().filter(line -> line.startsWith("## `"))).containsExactlyElementsOf(headings);
    }

    @Test
    void givesAnExampleOfEveryCommand() {
        for (CommandSpec command : CommandReference.commands()) {
            int start = document.indexOf(CommandReference.heading(command));
            int end = document.indexOf("\n## ", start);
            String section = document.substring(start, end < 0 ? document.length() : end);

            assertThat(section).contains("\n./" + command.qualifiedName());
        }
    }
}
