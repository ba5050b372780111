package dev.grapevine.laboratory;

import dev.grapevine.cli.CommandRun;
import dev.grapevine.cli.client.ConnectionOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The part of docs/reference/commands.md that follows from the commands themselves. */
final class CommandReference {
    /** The introduction explains these options, so the sections only name them. */
    static final List<String> SHARED_ROWS = List.of(
            "| `-c`, `--channel NAME` | The channel. Required. |\n",
            "| `-n`, `--chaincode NAME` | The chaincode that owns the keys. Required. |\n",
            "| `--json` | Print one line of JSON instead of text. |\n");

    private CommandReference() {}

    /** All commands that do something, in the order of the help. */
    static List<CommandSpec> commands() {
        List<CommandSpec> found = new ArrayList<>();
        collect(CommandRun.commandLine(), found);
        return found;
    }

    private static void collect(CommandLine command, List<CommandSpec> found) {
        if (command.getSubcommands().isEmpty() || command.getCommand() instanceof Callable<?>) {
            found.add(command.getCommandSpec());
        }
        command.getSubcommands().values().stream()
                .filter(each -> !(each.getCommand() instanceof CommandLine.HelpCommand))
                .forEach(each -> collect(each, found));
    }

    /** Returns the page with a fresh overview and sections. It keeps the introduction, and each section from its example on. */
    static String updated(String page) {
        List<String> old = List.of(page.split("\n(?=## `)"));
        List<String> parts = new ArrayList<>();
        parts.add(old.get(0).replaceFirst("\\| group \\|.*\n(\\|.*\n)+", Matcher.quoteReplacement(overview())));
        for (CommandSpec command : commands()) {
            String examples = old.stream()
                    .filter(part -> part.startsWith(heading(command)) && part.contains("```"))
                    .map(part -> part.substring(part.indexOf("```")))
                    .findFirst()
                    .orElse("");
            parts.add(section(command).stripTrailing() + "\n\n" + examples);
        }
        return String.join("\n", parts);
    }

    /** The table of the top-level commands, grouped as in the help. */
    static String overview() {
        List<CommandSpec> commands = commands();
        StringBuilder table = new StringBuilder("| group | commands |\n|---|---|\n");
        CommandRun.groups()
                .forEach((heading, names) -> table.append(names.stream()
                        .flatMap(name -> link(name, commands).stream())
                        .collect(Collectors.joining(", ", "| " + heading + " | ", " |\n"))));
        return table.toString();
    }

    /** A link to the first section of a top-level command. It is empty for {@code help}, which has no section. */
    private static Optional<String> link(String name, List<CommandSpec> commands) {
        return commands.stream()
                .map(CommandSpec::qualifiedName)
                .filter(command -> (command + " ").startsWith("grapevine " + name + " "))
                .findFirst()
                .map(command -> "[`" + name + "`](#" + command.replace(' ', '-') + ")");
    }

    static String heading(CommandSpec command) {
        return "## `" + command.qualifiedName() + "`\n";
    }

    /** The table of the options that every command which calls a node has. */
    static String callingOptions() {
        return table(callingRows());
    }

    /** The text of a command and the table of its own arguments. */
    static String section(CommandSpec command) {
        List<String> rows = rows(command);
        String text = String.join(" ", command.usageMessage().description());
        if (rows.containsAll(callingRows())) {
            rows.removeAll(callingRows());
            text += " [Calls a node](#calling-a-node).";
        }
        List<String> shared = SHARED_ROWS.stream().filter(rows::contains).toList();
        if (!shared.isEmpty()) {
            rows.removeAll(shared);
            text += shared.stream()
                    .map(row -> row.split("[ ,]", -1)[1])
                    .collect(Collectors.joining(" and ", " It takes ", "."));
        }
        return heading(command) + "\n" + text + "\n\n" + (rows.isEmpty() ? "" : table(rows));
    }

    private static List<String> callingRows() {
        return rows(CommandSpec.forAnnotatedObject(new ConnectionOptions()));
    }

    private static String table(List<String> rows) {
        return "| option | meaning |\n|---|---|\n" + String.join("", rows);
    }

    private static List<String> rows(CommandSpec command) {
        List<String> rows = new ArrayList<>();
        command.positionalParameters().forEach(parameter -> rows.add(row(parameter.paramLabel(), parameter)));
        for (OptionSpec option : command.options()) {
            if (!option.usageHelp() && !option.versionHelp()) {
                String names = String.join("`, `", option.names());
                String value = option.typeInfo().isBoolean() ? "" : " " + option.paramLabel();
                rows.add(row(names + value, option));
            }
        }
        return rows;
    }

    private static String row(String name, ArgSpec argument) {
        return "| `" + name.replace("|", "\\|") + "` | "
                + String.join(" ", argument.description()).replace("|", "\\|")
                + (argument.required() && argument.group() == null ? " Required. |\n" : " |\n");
    }
}
