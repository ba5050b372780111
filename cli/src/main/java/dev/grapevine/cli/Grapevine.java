package dev.grapevine.cli;

import dev.grapevine.cli.console.ArgumentText;
import dev.grapevine.cli.console.BuildVersion;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Commands;
import dev.grapevine.cli.console.DurationText;
import dev.grapevine.cli.console.Laboratory;
import dev.grapevine.cli.node.PeerProgram;
import dev.grapevine.cli.user.PeerUser;
import dev.grapevine.node.operations.BuildName;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The command and its sub-commands. */
@Command(
        name = "grapevine",
        description = "A Hyperledger Fabric peer in Java, built around its gossip service.",
        mixinStandardHelpOptions = true,
        versionProvider = BuildVersion.class)
public final class Grapevine implements Commands {
    private static final List<Class<?>> COMMANDS = Stream.of(CommandGroup.values())
            .flatMap(group -> group.commands().stream())
            .toList();

    @Command(
            name = "version",
            description = "Print the version, the commit and its date, the format and the protocol revision.",
            mixinStandardHelpOptions = true)
    static final class Version implements Runnable {
        @Spec
        private CommandSpec spec;

        @Override
        public void run() {
            spec.commandLine().getOut().println("grapevine " + BuildName.current());
            spec.commandLine().getOut().flush();
        }
    }

    @Command(
            name = "completion",
            description = "Print a completion script for bash and zsh.",
            mixinStandardHelpOptions = true)
    static final class Completion implements Runnable {
        @Spec
        private CommandSpec spec;

        @Override
        public void run() {
            spec.commandLine().getOut().print(AutoComplete.bash(spec.root().name(), newCommandLine()));
            spec.commandLine().getOut().flush();
        }
    }

    public static void main(String[] words) {
        // The small image's commands are scripts whose interpreter is Java, so Linux adds the script's path.
        boolean isScript = words.length > 0 && words[0].equals("/usr/local/bin/grapevine");
        String[] arguments = isScript ? Arrays.copyOfRange(words, 1, words.length) : words;
        HeapGrowth.watch();
        PeerUser.allowChange();
        if ("".equals(System.getProperty("http.nonProxyHosts"))) {
            // With any other value, the JDK keeps the loopback interface away from a proxy.
            System.setProperty("http.nonProxyHosts", "localhost");
        }
        // bin/peer puts this word before its own arguments.
        if (arguments.length > 0 && List.of("peer", "/usr/local/bin/peer").contains(arguments[0])) {
            System.exit(PeerProgram.execute(
                    List.of(arguments).subList(1, arguments.length), writer(System.out), writer(System.err)));
        }
        try {
            System.exit(Laboratory.mustBeLoadedFor(List.of(arguments)) ? Laboratory.run(arguments) : run(arguments));
        } catch (CommandFailure e) {
            System.err.println("grapevine: " + e.getMessage());
            System.exit(CommandLine.ExitCode.SOFTWARE);
        }
    }

    private static PrintWriter writer(PrintStream stream) {
        return new PrintWriter(stream, true, StandardCharsets.UTF_8);
    }

    /** Runs one command; gives its exit code. */
    public static int run(String... arguments) {
        String[] words = asOption(arguments);
        return commandLineFor(List.of(words)).execute(words);
    }

    /** Runs one command, which prints results and errors to {@code out}; gives its exit code. */
    public static int run(PrintWriter out, List<String> words) {
        return commandLineFor(words).setOut(out).setErr(out).execute(words.toArray(String[]::new));
    }

    @Override
    public int execute(PrintWriter out, List<String> words) {
        return run(out, words);
    }

    /** {@code help channel join} is {@code channel join --help}; picocli's own command knows one word only, and rejects further words. */
    static String[] asOption(String... arguments) {
        if (arguments.length <= 2 || !arguments[0].equals("help")) {
            return arguments;
        }
        List<String> words = List.of(arguments).subList(1, arguments.length);
        return isCommand(words)
                ? Stream.concat(words.stream(), Stream.of("--help")).toArray(String[]::new)
                : new String[] {"help", String.join(" ", words)};
    }

    private static boolean isCommand(List<String> words) {
        CommandLine command = commandLineFor(words);
        for (String word : words) {
            command = command == null ? null : command.getSubcommands().get(word);
        }
        return command != null;
    }

    /** All commands with all their options. */
    static CommandLine newCommandLine() {
        return with(COMMANDS.stream().map(type -> parser(type)));
    }

    /**
     * A parser with no more commands than the arguments need, since reading a command's options takes longer than most commands run. Commands
     * that the arguments do not name get only a name and a description.
     */
    static CommandLine commandLineFor(List<String> words) {
        return with(COMMANDS.stream()
                .filter(type -> words.indexOf(name(type)) == 0 && type != CommandLine.HelpCommand.class)
                .findFirst()
                .map(type -> Stream.of(called(type, words)))
                .orElseGet(() ->
                        COMMANDS.stream().map(type -> words.contains(name(type)) ? parser(type) : outline(type))));
    }

    /** If the second word names a subcommand, the other subcommands are left out. */
    private static CommandLine called(Class<?> type, List<String> words) {
        return Stream.of(type.getAnnotation(Command.class).subcommands())
                .filter(part -> words.indexOf(name(part)) == 1)
                .findFirst()
                .map(part -> outline(type).addSubcommand(parser(part)))
                .or(() -> calledMethod(type, words)
                        .map(method -> outline(type, CommandSpec.wrapWithoutInspection(type))
                                .addSubcommand(new CommandLine(method))))
                .orElseGet(() -> parser(type));
    }

    /** A subcommand that is a method can be read alone, unless picocli must fill fields of its class. */
    private static Optional<Method> calledMethod(Class<?> type, List<String> words) {
        if (!Stream.of(type.getDeclaredFields()).allMatch(field -> Modifier.isStatic(field.getModifiers()))) {
            return Optional.empty();
        }
        return CommandLine.getCommandMethods(type, null).stream()
                .filter(method ->
                        words.indexOf(method.getAnnotation(Command.class).name()) == 1)
                .findFirst();
    }

    /** Returns the parser of a command and its subcommands, with the laboratory's commands in place of their placeholders if it is loaded. */
    private static CommandLine parser(Class<?> type) {
        CommandLine command = new CommandLine(Laboratory.implementation(type).orElse(type));
        for (Class<?> part : type.getAnnotation(Command.class).subcommands()) {
            Laboratory.implementation(part).ifPresent(loaded -> {
                command.getCommandSpec().removeSubcommand(name(part));
                command.addSubcommand(new CommandLine(loaded));
            });
        }
        return command;
    }

    static String name(Class<?> type) {
        return type.getAnnotation(Command.class).name();
    }

    private static CommandLine with(Stream<CommandLine> commands) {
        CommandLine command = new CommandLine(new Grapevine());
        commands.forEachOrdered(one -> command.addSubcommand(one));
        FailureReport failures = new FailureReport();
        command.registerConverter(String.class, new ArgumentText())
                .registerConverter(Duration.class, new DurationText())
                .setHelpFactory(new GroupedHelp.Factory())
                .setExpandAtFiles(false)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExecutionExceptionHandler(failures)
                .setParameterExceptionHandler(failures);
        configure(command);
        return command;
    }

    private static CommandLine outline(Class<?> type) {
        return outline(type, CommandSpec.create());
    }

    private static CommandLine outline(Class<?> type, CommandSpec outline) {
        Command declared = type.getAnnotation(Command.class);
        outline.name(declared.name());
        outline.usageMessage().header(declared.header()).description(declared.description());
        return new CommandLine(outline);
    }

    /** Every command reports the version of the whole, and takes its arguments as data. */
    private static void configure(CommandLine command) {
        command.getCommandSpec().versionProvider(new BuildVersion());
        if (command.getSubcommands().isEmpty()
                && !command.getCommandSpec().positionalParameters().isEmpty()) {
            command.getCommandSpec().preprocessor(new DataArguments());
        }
        command.getSubcommands().values().forEach(Grapevine::configure);
    }
}
