package dev.grapevine.laboratory;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import picocli.CommandLine.Model.CommandSpec;

/**
 * docs/reference/commands.md or laboratory/commands.md describes each command exactly as its help does, and has an example. With
 * {@code -Dgenerate=true}, the test first rewrites the overview, descriptions and tables, and sorts the sections.
 */
class CommandsDocumentTest {
    @BeforeAll
    static void generate() throws IOException {
        if (Boolean.getBoolean("generate")) {
            for (CommandReference page : CommandReference.values()) {
                Files.writeString(page.path(), page.updated(Files.readString(page.path())));
            }
        }
    }

    @Test
    void beginsWithTheGroupsOfTheHelpAndTheConnectionOptions() throws IOException {
        assertThat(Files.readString(CommandReference.MANUAL.path()))
                .contains(CommandReference.overview() + "\n", CommandReference.callingOptions());
    }

    @ParameterizedTest
    @EnumSource
    void describesEveryCommandAndOptionAsTheHelpDoes(CommandReference page) throws IOException {
        String document = Files.readString(page.path());
        assertThat(document).contains(page.commonOptions() + "\n");
        assertThat(page.commands())
                .isNotEmpty()
                .allSatisfy(command -> assertThat(document).contains(page.section(command)));
    }

    @ParameterizedTest
    @EnumSource
    void describesNothingThatDoesNotExist(CommandReference page) throws IOException {
        String document = Files.readString(page.path());
        List<String> headings = page.commands().stream()
                .map(CommandReference::heading)
                .map(String::strip)
                .toList();

        assertThat(document.lines().filter(line -> line.startsWith("## `"))).containsExactlyElementsOf(headings);
    }

    @ParameterizedTest
    @EnumSource
    void givesAnExampleOfEveryCommand(CommandReference page) throws IOException {
        String document = Files.readString(page.path());
        for (CommandSpec command : page.commands()) {
            int start = document.indexOf(CommandReference.heading(command));
            int end = document.indexOf("\n## ", start);
            String section = document.substring(start, end < 0 ? document.length() : end);

            assertThat(section).contains("\n./" + command.qualifiedName());
        }
    }
}
