package dev.grapevine.laboratory;

import dev.grapevine.cli.CommandRun;
import dev.grapevine.cli.client.ConnectionOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The part of docs/commands.md that follows from the commands themselves. */
final class CommandReference {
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

    /** Returns the page with fresh sections. It keeps the introduction, and each section from its example on. */
    static String updated(String page) {
        List<String> old = List.of(page.split("\n(?=## `)"));
        List<String> parts = new ArrayList<>(old.subList(0, 1));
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
