package dev.grapevine.cli.verify;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.base.Printable;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Json;
import dev.grapevine.proto.Rejection;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The findings of one run: printed as they come, and counted for the exit code. A mixin of the commands. */
@Command
final class Findings {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    private boolean allGood = true;

    /** Checks a file and prints the line about it: {@code file}, {@code ok}, {@code reason}. */
    void ofFile(Path file, Function<Path, Optional<Rejection>> check) {
        Optional<Rejection> why = refusal(() -> check.apply(file));
        ObjectNode line = Json.object().put("file", file.toString());
        print(line, "ok", why);
    }

    /** Prints a line whose verdict is called {@code verdict}; the reason is empty if nothing was found wrong. */
    void print(ObjectNode line, String verdict, Optional<Rejection> why) {
        line.put(verdict, why.isEmpty());
        line.put("reason", why.map(Findings::text).orElse(""));
        allGood &= why.isEmpty();
        spec.commandLine().getOut().println(Json.line(line));
        spec.commandLine().getOut().flush();
    }

    /** Tells on stderr what was not checked. */
    void remark(String text) {
        spec.commandLine().getErr().println(Printable.lines(text));
        spec.commandLine().getErr().flush();
    }

    /** Returns the reason for a refusal; input that cannot be read counts as refused. */
    static Optional<Rejection> refusal(Supplier<Optional<Rejection>> check) {
        try {
            return check.get();
        } catch (CommandFailure unreadable) {
            return Optional.of(new Rejection("unreadable", String.valueOf(unreadable.getMessage())));
        }
    }

    private static String text(Rejection why) {
        return why.reason() + ": " + why.detail();
    }

    int exitCode() {
        return allGood ? 0 : 1;
    }
}
