package dev.grapevine.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/** One run of the command in this JVM, with what it printed. */
public record CommandRun(int exitCode, String out, String err) {
    public static CommandRun of(String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        CommandLine command = Grapevine.commandLineFor(List.of(arguments))
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err));
        int exitCode = command.execute(arguments);
        return new CommandRun(exitCode, out.toString(), err.toString());
    }

    /** Returns the parser of all commands. */
    public static CommandLine commandLine() {
        return Grapevine.newCommandLine();
    }

    /** The names of the top-level commands under each heading of the help. */
    public static Map<String, List<String>> groups() {
        Map<String, List<String>> groups = new LinkedHashMap<>();
        for (CommandGroup group : CommandGroup.values()) {
            groups.put(
                    group.heading(),
                    group.commands().stream().map(Grapevine::name).toList());
        }
        return groups;
    }

    /** Throws if the command would not take these arguments; runs nothing. */
    public static void parse(List<String> arguments) {
        Grapevine.newCommandLine().parseArgs(arguments.toArray(String[]::new));
    }

    /** Parses each line of the output as a JSON object. */
    public List<ObjectNode> jsonLines() {
        return out.lines()
                .map(line -> (ObjectNode) new CommandRun(exitCode, line, err).json())
                .toList();
    }

    /** Parses the output as JSON. */
    public JsonNode json() {
        try {
            return new ObjectMapper().readTree(out);
        } catch (IOException e) {
            throw new UncheckedIOException("not JSON: " + out + err, e);
        }
    }
}
