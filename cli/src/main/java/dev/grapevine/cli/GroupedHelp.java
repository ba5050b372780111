package dev.grapevine.cli;

import dev.grapevine.cli.client.CallerOptions;
import dev.grapevine.cli.client.ConnectionOptions;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpFactory;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Lays out the help: commands stand in groups, connection options stand apart, and each option shows one name. */
public final class GroupedHelp extends Help {
    /** This is a class and not a lambda, for the reason that {@link FailureReport} gives. */
    static final class Factory implements IHelpFactory {
        @Override
        public Help create(CommandSpec command, ColorScheme colors) {
            return new GroupedHelp(command, colors);
        }
    }

    private GroupedHelp(CommandSpec command, ColorScheme colors) {
        super(command, colors);
    }

    /** Returns an option as the help shows it. Names after its first long name are aliases, and end the description. */
    public static OptionSpec shown(OptionSpec option) {
        List<String> names = List.of(option.names());
        int firstAlias = names.get(0).startsWith("--") ? 1 : 2;
        if (names.size() <= firstAlias) {
            return option;
        }
        String aliases = String.join(", ", names.subList(firstAlias, names.size()));
        return option.toBuilder()
                .names(names.subList(0, firstAlias).toArray(new String[0]))
                .description(String.join(" ", option.description()) + " Alias: " + aliases + ".")
                .build();
    }

    @Override
    public String commandListHeading(Object... parameters) {
        return commandSpec().parent() == null ? "" : super.commandListHeading(parameters);
    }

    @Override
    public String commandList() {
        if (commandSpec().parent() != null) {
            return super.commandList();
        }
        StringBuilder text = new StringBuilder();
        for (CommandGroup group : CommandGroup.values()) {
            Map<String, Help> members = new LinkedHashMap<>();
            for (Class<?> command : group.commands()) {
                Help help = subcommands().get(Grapevine.name(command));
                if (help != null) {
                    members.put(Grapevine.name(command), help);
                }
            }
            if (!members.isEmpty()) {
                text.append(createHeading("%n%s:%n", group.heading())).append(commandList(members));
            }
        }
        return text.toString();
    }

    @Override
    public String optionList() {
        String own = optionListExcludingGroups(ownOptions(List.of()));
        List<OptionSpec> connection = connectionOptions();
        if (connection.isEmpty()) {
            return own;
        }
        return own
                + createHeading("%nConnection options:%n")
                + optionListExcludingGroups(connection, createDefaultLayout(), null, parameterLabelRenderer());
    }

    @Override
    protected Ansi.Text createDetailedSynopsisOptionsText(
            Collection<ArgSpec> done, Comparator<OptionSpec> order, boolean clusterFlags) {
        Ansi.Text own = createDetailedSynopsisOptionsText(done, ownOptions(done), order, clusterFlags);
        return connectionOptions().isEmpty() ? own : own.concat(" [CONNECTION_OPTIONS]");
    }

    private List<OptionSpec> ownOptions(Collection<ArgSpec> except) {
        return commandSpec().options().stream()
                .filter(option -> !option.hidden() && !isForConnection(option) && !except.contains(option))
                .map(GroupedHelp::shown)
                .toList();
    }

    private List<OptionSpec> connectionOptions() {
        return commandSpec().options().stream()
                .filter(GroupedHelp::isForConnection)
                .map(GroupedHelp::shown)
                .toList();
    }

    private static boolean isForConnection(OptionSpec option) {
        return option.userObject() instanceof Field field
                && (field.getDeclaringClass() == ConnectionOptions.class
                        || field.getDeclaringClass() == CallerOptions.class
                        || option.longestName().equals("--peer"));
    }
}
