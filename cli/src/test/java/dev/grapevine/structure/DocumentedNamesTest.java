package dev.grapevine.structure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Commands, options, keys, routes and metrics that a version has documented go on being documented. The help documents the commands, and other tests hold the manuals to the program.
 * A name leaves documented-names.txt only if CHANGELOG.md names its replacement.
 */
class DocumentedNamesTest {
    private static final Path DOCS = Path.of("../docs");
    private static final Pattern COMMAND = Pattern.compile("## `(.+)`");
    private static final Pattern OPTION = Pattern.compile("(?<![\\w-])--?[a-zA-Z][a-z-]*");
    /** A route, a metric, or a key. */
    private static final Pattern NAME =
            Pattern.compile("`((?:GET|PUT) /\\w*|[a-z]+(?:_[a-z]+)+|(?:peer|operations|metrics|ledger)(?:\\.\\w+)+)`");

    @Test
    void areStillThere() throws IOException {
        assertThat(documented()).containsAll(Files.readAllLines(Path.of("src/test/resources/documented-names.txt")));
    }

    private static Set<String> documented() throws IOException {
        Set<String> names = laboratoryCommands();
        addHelp(CommandRun.commandLine().getCommandSpec(), names);
        for (String page : List.of("reference/configuration.md", "reference/metrics.md", "operate/monitoring.md")) {
            for (String line : Files.readAllLines(DOCS.resolve(page))) {
                if (line.startsWith("| `") && !line.contains("` | ignored |")) {
                    NAME.matcher(firstCell(line)).results().forEach(name -> names.add(name.group(1)));
                }
            }
        }
        return names;
    }

    private static void addHelp(CommandSpec command, Set<String> names) {
        if (command.usageMessage().hidden()) {
            return;
        }
        names.add(command.qualifiedName());
        command.options().stream()
                .filter(option -> !option.hidden())
                .flatMap(option -> Stream.of(option.names()))
                .forEach(option -> names.add(command.qualifiedName() + " " + option));
        command.subcommands().values().forEach(each -> addHelp(each.getCommandSpec(), names));
    }

    /** The laboratory is not on this module's class path, so its page stands for its help. */
    private static Set<String> laboratoryCommands() throws IOException {
        Set<String> names = new TreeSet<>();
        List<List<String>> commonOptions = new ArrayList<>();
        String command = "";
        for (String line : Files.readAllLines(DOCS.resolveSibling("laboratory/commands.md"))) {
            Matcher heading = COMMAND.matcher(line);
            String prefix = command + " ";
            commonOptions.stream()
                    .filter(aliases -> line.matches(".* It (takes|requires) .*`(" + String.join("|", aliases) + ")`.*"))
                    .forEach(aliases -> aliases.forEach(option -> names.add(prefix + option)));
            if (heading.matches()) {
                command = heading.group(1);
                names.add(command);
            } else if (line.startsWith("| `-") && command.isEmpty()) {
                commonOptions.add(options(line).toList());
            } else if (line.startsWith("| `-")) {
                options(line).forEach(option -> names.add(prefix + option));
            }
        }
        return names;
    }

    private static Stream<String> options(String row) {
        return OPTION.matcher(firstCell(row)).results().map(MatchResult::group);
    }

    private static String firstCell(String row) {
        return row.substring(1, row.indexOf(" | "));
    }
}
