package dev.grapevine.laboratory;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.GroupedHelp;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Holds the options of all commands to the same rules. */
class CommandRulesTest {
    private static final List<CommandSpec> COMMANDS = CommandReference.allCommands();
    private static final List<OptionSpec> OPTIONS =
            COMMANDS.stream().flatMap(command -> command.options().stream()).toList();
    private static final Pattern ABOUT_TIME = Pattern.compile(
            "--\\S*(time|duration|interval|delay|wait|ttl|seconds|millis)|DURATION|SECONDS|MILLIS|TIME|[Hh]ow long");

    @Test
    void aNameTakesTheSameKindOfValueEverywhere() {
        Map<String, Set<String>> labels =
                OPTIONS.stream().collect(groupingBy(CommandRulesTest::name, mapping(CommandRulesTest::label, toSet())));

        // These are general words, whose object follows from the command.
        assertThat(labels.keySet())
                .filteredOn(name -> labels.get(name).size() > 1)
                .containsExactlyInAnyOrder("--from", "--keep", "--only", "--output", "--policy", "--private", "--rate");
    }

    @Test
    void anAliasIsNotTheNameOfSuchAnOptionElsewhere() {
        Set<String> aliases = OPTIONS.stream()
                .flatMap(option -> List.of(option.names()).stream()
                        .filter(name -> name.startsWith("--") && !name.equals(name(option)))
                        .map(alias -> alias + " " + label(option)))
                .collect(toSet());

        assertThat(aliases).contains("--name NAME", "--wait DURATION");
        assertThat(OPTIONS).map(option -> name(option) + " " + label(option)).doesNotContainAnyElementsOf(aliases);
    }

    @Test
    void channelsAndChaincodesHaveTheirShortNamesEverywhere() {
        Map.of("--channel", "-c", "--chaincode", "-n")
                .forEach((name, letter) -> assertThat(OPTIONS)
                        .filteredOn(option -> name(option).equals(name))
                        .extracting(OptionSpec::shortestName)
                        .containsOnly(letter));
    }

    @Test
    void everyTimeIsADuration() {
        List<OptionSpec> times = OPTIONS.stream()
                .filter(option -> !option.typeInfo().isBoolean())
                .filter(option -> option.type() == Duration.class
                        || ABOUT_TIME
                                .matcher(name(option) + " " + label(option) + " "
                                        + option.description()[0].replace("--", ""))
                                .find())
                .toList();

        assertThat(times).extracting(OptionSpec::paramLabel).containsOnly("DURATION");
        // These two replace a key of the scenario, whose reader parses the Go duration.
        assertThat(times)
                .filteredOn(option -> option.type() != Duration.class)
                .map(option -> option.command().name() + " " + name(option))
                .containsExactly("simulate --duration", "sweep --duration");
    }

    @Test
    void theHelpShowsEveryOptionAndSetsTheConnectionApart() {
        for (CommandSpec command : COMMANDS) {
            String help = command.commandLine().getUsageMessage(Ansi.OFF);

            assertThat(help)
                    .contains(command.options().stream()
                            .map(CommandRulesTest::name)
                            .toList());
            if (command.options().stream().anyMatch(option -> name(option).equals("--peer"))) {
                assertThat(help)
                        .containsOnlyOnce("--peer=")
                        .containsSubsequence("--json ", "Connection options:", "--peer=", "--tls-key=");
            }
        }
    }

    private static String name(OptionSpec option) {
        return GroupedHelp.shown(option).longestName();
    }

    private static String label(OptionSpec option) {
        return option.typeInfo().isBoolean() ? "" : option.paramLabel();
    }
}
