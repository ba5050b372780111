package dev.grapevine.structure;

import static dev.grapevine.structure.SourceTree.read;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** An operator searches the manual for a message, so its tables must quote messages as the sources have them. */
class QuotedMessagesTest {
    private static final Path TOP = Path.of("..");
    private static final Pattern MESSAGE_TABLE = Pattern.compile("(?m)^\\| message \\|.*\n(?:\\|.*\n)+");
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    /** What stands for a value in a quotation, and the colon at which a message is composed of parts. */
    private static final Pattern VARIABLE_PART = Pattern.compile("…|\\b[A-Z]+\\b|: ");

    private static final Set<String> FROM_THE_JVM_OR_THE_SHIM = Set.of(
            "Terminating due to java.lang.OutOfMemoryError",
            "Task map missing entry",
            "Unsuccessful response received");

    @Test
    void everyMessageInTheManualIsInTheSources() {
        String sources = mainSources();

        List<String> phrases = Stream.of("docs/operate", "docs/reference")
                .flatMap(directory -> SourceTree.files(TOP.resolve(directory), ".md"))
                .flatMap(page -> MESSAGE_TABLE.matcher(read(page)).results())
                .flatMap(table -> table.group().lines())
                .flatMap(row -> CODE.matcher(row.split("\\|", -1)[1]).results())
                .map(code -> code.group(1))
                .filter(message -> !FROM_THE_JVM_OR_THE_SHIM.contains(message))
                .flatMap(VARIABLE_PART::splitAsStream)
                .map(String::strip)
                .toList();

        assertThat(phrases).isNotEmpty();
        assertThat(phrases.stream().filter(phrase -> !sources.contains(phrase))).isEmpty();
    }

    /** All main sources, with the string literals joined that continue on the next line. */
    private static String mainSources() {
        return SourceTree.javaFiles().stream()
                .filter(file -> file.toString().contains("/src/main/"))
                .map(file -> read(file).replaceAll("\"\\s*\\+ \"", ""))
                .collect(joining());
    }
}
