package dev.grapevine.laboratory;

import dev.grapevine.cli.CommandRun;
import dev.grapevine.cli.client.ConnectionOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The pages that describe the commands, and the part of their text that follows from the commands themselves. The manual's page has the
 * commands' help only on the site. config/site compiles this class without the test libraries.
 */
enum CommandReference {
    MANUAL("docs/reference/commands.md"),
    LABORATORY("laboratory/commands.md");

    private static final String COMMON =
            "Many commands share the following options. A command's section names those that it takes, without describing them again:\n\n";
    private static final String CALLING = "## Calling a node\n";
    private static final String TABLE = "(\\|.*\n)+";
    private static final String REQUIRED = " Required. |\n";
    private static final Pattern LONG_NAME = Pattern.compile("--[a-z-]+");
    /** An option is explained in the introduction if this many commands of the page describe it alike. */
    private static final int COMMON_USES = 3;

    private static final List<CommandSpec> ALL_COMMANDS = allCommands();
    private static final List<String> CALLING_ROWS =
            List.copyOf(rows(CommandSpec.forAnnotatedObject(new ConnectionOptions())));

    private final String file;

    CommandReference(String file) {
        this.file = file;
    }

    /** Adds the help to the site's copy of the manual's page, whose path is the argument. */
    public static void main(String[] arguments) throws IOException {
        Path copy = Path.of(arguments[0]);
        Files.writeString(copy, forTheSite(Files.readString(copy)));
    }

    /** Returns the manual's page with the common options, and with each command's help above its example. */
    static String forTheSite(String page) {
        return MANUAL.withSections(page.replace(CALLING, MANUAL.commonOptions() + "\n" + CALLING), MANUAL::section);
    }

    /** The page's path in the checkout. */
    String file() {
        return file;
    }

    /** The page's commands that do something, in the order of the help. */
    List<CommandSpec> commands() {
        return ALL_COMMANDS.stream().filter(command -> pageOf(command) == this).toList();
    }

    private static CommandReference pageOf(CommandSpec command) {
        return command.userObject().getClass().getName().startsWith(CommandReference.class.getPackageName())
                ? LABORATORY
                : MANUAL;
    }

    /** The commands of both pages. */
    static List<CommandSpec> allCommands() {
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

    /** Returns the page with fresh tables and sections. It keeps the prose of the introduction, and each section from its example on. */
    String updated(String page) {
        return withSections(page, this == MANUAL ? CommandReference::heading : this::section);
    }

    private String withSections(String page, Function<CommandSpec, String> beginning) {
        List<String> old = List.of(page.split("\n(?=## `)"));
        List<String> parts = new ArrayList<>();
        parts.add(old.get(0)
                .replaceFirst("\\| command \\|.*\n" + TABLE, Matcher.quoteReplacement(overview()))
                .replaceFirst(COMMON + TABLE, Matcher.quoteReplacement(commonOptions())));
        for (CommandSpec command : commands()) {
            String examples = old.stream()
                    .filter(part -> part.startsWith(heading(command)) && part.contains("```"))
                    .map(part -> part.substring(part.indexOf("```")))
                    .findFirst()
                    .orElse("");
            parts.add(beginning.apply(command).stripTrailing() + "\n\n" + examples);
        }
        return String.join("\n", parts);
    }

    /** The table of all commands, with a row for each top-level command, grouped as in the help. */
    static String overview() {
        StringBuilder table = new StringBuilder("| command | purpose | subcommands |\n|---|---|---|\n");
        CommandRun.groups().forEach((heading, names) -> {
            table.append("| **" + heading + "** | | |\n");
            names.forEach(name -> table.append(overviewRow(name)));
        });
        return table.toString();
    }

    /** The row is empty for {@code help}, which has no section. */
    private static String overviewRow(String name) {
        List<CommandSpec> commands = ALL_COMMANDS.stream()
                .filter(command -> (command.qualifiedName() + " ").startsWith("grapevine " + name + " "))
                .toList();
        if (commands.isEmpty()) {
            return "";
        }
        CommandSpec top = commands.getFirst().root().subcommands().get(name).getCommandSpec();
        String subcommands = commands.stream()
                .filter(command -> !command.equals(top))
                .map(command -> link(
                        command.qualifiedName().substring(top.qualifiedName().length() + 1), command))
                .collect(Collectors.joining(", "));
        return "| %s | %s | %s |\n"
                .formatted(commands.contains(top) ? link(name, top) : '`' + name + '`', summary(top), subcommands);
    }

    /** The first sentence of the command's help. */
    private static String summary(CommandSpec command) {
        String[] header = command.usageMessage().header();
        String line = header.length > 0 ? header[0] : command.usageMessage().description()[0];
        return line.split("(?<=\\.) ", 2)[0];
    }

    private static String link(String text, CommandSpec command) {
        return "[`%s`](%s#%s)"
                .formatted(
                        text,
                        pageOf(command) == MANUAL ? "" : "../../" + LABORATORY.file,
                        command.qualifiedName().replace(' ', '-'));
    }

    static String heading(CommandSpec command) {
        return "## `" + command.qualifiedName() + "`\n";
    }

    /** The table of the options that every command which calls a node has. */
    static String callingOptions() {
        return table(CALLING_ROWS);
    }

    /** The table of the options that the page's sections only name. */
    String commonOptions() {
        return COMMON + table(commonRows());
    }

    /** If several descriptions of one name are frequent, only the most frequent is common, so that a name stands for one row. */
    private List<String> commonRows() {
        List<String> rows = commands().stream()
                .flatMap(command -> ownRows(command).stream())
                .filter(row -> row.startsWith("| `-"))
                .toList();
        Map<String, String> byName = new TreeMap<>();
        rows.stream()
                .filter(row -> Collections.frequency(rows, row) >= COMMON_USES)
                .sorted(Comparator.comparingInt(row -> -Collections.frequency(rows, row)))
                .forEach(row -> byName.putIfAbsent(longName(row), row));
        return List.copyOf(byName.values());
    }

    /** The text of a command and the table of its own arguments. */
    String section(CommandSpec command) {
        List<String> rows = ownRows(command);
        String text = String.join(" ", command.usageMessage().description());
        if (callsNode(command)) {
            text += " It connects to a running node with the [connection options](#calling-a-node).";
        }
        List<String> common = commonRows().stream().filter(rows::contains).toList();
        rows.removeAll(common);
        List<String> calling = CALLING_ROWS.stream().filter(rows::contains).toList();
        rows.removeAll(calling);
        text += naming(" It requires ", common.stream().filter(row -> row.endsWith(REQUIRED)))
                + naming(" It takes ", common.stream().filter(row -> !row.endsWith(REQUIRED)))
                + naming(" It takes the [connection options](#calling-a-node) ", calling.stream());
        return heading(command) + "\n" + text + "\n\n" + (rows.isEmpty() ? "" : table(rows));
    }

    private static String naming(String beginning, Stream<String> rows) {
        String names = rows.map(row -> "`" + longName(row) + "`").collect(Collectors.joining(", "));
        return names.isEmpty() ? "" : beginning + names.replaceFirst(",(?=[^,]*$)", " and") + ".";
    }

    private static String longName(String row) {
        return LONG_NAME.matcher(row).results().findFirst().orElseThrow().group();
    }

    private static boolean callsNode(CommandSpec command) {
        return rows(command).containsAll(CALLING_ROWS);
    }

    private static List<String> ownRows(CommandSpec command) {
        List<String> rows = rows(command);
        if (callsNode(command)) {
            rows.removeAll(CALLING_ROWS);
        }
        return rows;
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
                + (argument.required() && argument.group() == null ? REQUIRED : " |\n");
    }
}
