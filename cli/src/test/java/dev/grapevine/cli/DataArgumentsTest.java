package dev.grapevine.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class DataArgumentsTest {
    private static final CommandLine GRAPEVINE = Grapevine.newCommandLine();

    /** Returns the positional arguments that a command gets. */
    private static List<String> parse(String command, String... words) {
        List<String> all = new ArrayList<>(List.of(command.split(" ")));
        all.addAll(List.of(words));
        CommandLine.ParseResult result = GRAPEVINE.parseArgs(all.toArray(String[]::new));
        while (result.hasSubcommand()) {
            result = result.subcommand();
        }
        return result.matchedPositionalsSet().stream()
                .flatMap(parameter -> parameter.originalStringValues().stream())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "chaincode invoke -c lab -n shop put",
                "chaincode query -clab -n=shop get",
                "ledger get -c lab -n shop",
                "data put map key",
                "event publish name",
                "ask topic"
            })
    void everyCommandTakesKeysAndValuesAsTheyWereTyped(String command, @TempDir Path directory) throws IOException {
        String handle = "@" + Files.writeString(directory.resolve("maria"), "private-note");

        for (String value :
                List.of(handle, "@@x", "-----BEGIN KEY-----\nAA==", "-5", "-", "", "-high score", "${HOME}")) {
            assertThat(parse(command, value, "--json")).endsWith(value);
        }
        assertThat(parse(command, "--", "--json")).endsWith("--json");
        assertThat(parse(command, "--", "--")).endsWith("--");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--transiet=price=7", "--jsno", "-hello", "-none"})
    void whatMayBeAMisspeltOptionIsRefused(String word) {
        assertThatThrownBy(() -> parse("chaincode invoke -c lab -n shop put key", word))
                .hasMessageStartingWith("Unknown option: '" + word + "'. If it is an argument, put --");
    }
}
