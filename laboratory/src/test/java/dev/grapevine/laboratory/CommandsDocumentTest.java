package dev.grapevine.laboratory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The site's docs/reference/commands.md or laboratory/commands.md describes each command exactly as its help does, and has an example. With
 * {@code -Dgenerate=true}, the test first rewrites the generated parts of both files, and sorts the sections.
 */
class CommandsDocumentTest {
    @BeforeAll
    static void generate() throws IOException {
        if (Boolean.getBoolean("generate")) {
            for (CommandReference page : CommandReference.values()) {
                Files.writeString(Checkout.path(page.file()), page.updated(read(page)));
            }
        }
    }

    @Test
    void beginsWithAllCommandsAndTheConnectionOptions() throws IOException {
        assertThat(read(CommandReference.MANUAL))
                .contains(CommandReference.overview() + "\n", CommandReference.callingOptions());
    }

    @ParameterizedTest
    @EnumSource
    void describesEveryCommandAndOptionAsTheHelpDoes(CommandReference page) throws IOException {
        String document = page == CommandReference.MANUAL ? CommandReference.forTheSite(read(page)) : read(page);
        assertThat(document).contains(page.commonOptions() + "\n");
        assertThat(page.commands())
                .isNotEmpty()
                .allSatisfy(command -> assertThat(document).contains(page.section(command)));
    }

    @ParameterizedTest
    @EnumSource
    void describesNothingThatDoesNotExist(CommandReference page) throws IOException {
        String document = read(page);
        List<String> headings = page.commands().stream()
                .map(CommandReference::heading)
                .map(String::strip)
                .toList();

        assertThat(document.lines().filter(line -> line.startsWith("## `"))).containsExactlyElementsOf(headings);
    }

    @ParameterizedTest
    @EnumSource
    void givesAnExampleOfEveryCommand(CommandReference page) throws IOException {
        String document = read(page);
        for (CommandSpec command : page.commands()) {
            int start = document.indexOf(CommandReference.heading(command));
            int end = document.indexOf("\n## ", start);
            String section = document.substring(start, end < 0 ? document.length() : end);

            assertThat(section).contains("\n./" + command.qualifiedName());
        }
    }

    @Test
    void theSiteKeepsEveryLineOfTheManualsPage() throws IOException {
        String page = read(CommandReference.MANUAL);

        assertThat(CommandReference.forTheSite(page).lines())
                .containsSubsequence(page.lines().toList());
    }

    private static String read(CommandReference page) throws IOException {
        return Files.readString(Checkout.path(page.file()));
    }
}
