package dev.grapevine.cli.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.grapevine.base.Printable;
import dev.grapevine.base.files.DurableDirectories;
import dev.grapevine.proto.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Where a command's result goes: text for people, one line of JSON for programs. */
public final class Output {
    private static final long PERIOD_MILLIS = 2_000;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(names = "--json", description = "Print one line of JSON instead of text.")
    private boolean json;

    /** Prints the result in the form that was asked for. */
    public void print(JsonNode forPrograms, String forPeople) {
        spec.commandLine().getOut().println(json ? Json.line(forPrograms) : Printable.lines(forPeople));
        spec.commandLine().getOut().flush();
    }

    public boolean isJson() {
        return json;
    }

    /** Writes bytes to stdout as they are. */
    public void write(ByteString bytes) {
        System.out.write(bytes.toByteArray(), 0, bytes.size());
        if (System.out.checkError()) {
            throw new CommandFailure("cannot write the result to stdout");
        }
    }

    /** Tells on stderr what the result lacks. */
    public void remark(String text) {
        spec.commandLine().getErr().println(Printable.lines(text));
        spec.commandLine().getErr().flush();
    }

    /** Runs a task. If the task takes longer than two seconds, each change of its progress is printed on stderr. */
    public <T> T during(Supplier<String> state, Supplier<T> task) {
        Timer ticker = new Timer("progress", true);
        TimerTask tick = new TimerTask() {
            private String said = "";

            @Override
            public void run() {
                String now = state.get();
                if (!now.equals(said)) {
                    said = now;
                    remark("grapevine: " + now);
                }
            }
        };
        ticker.schedule(tick, PERIOD_MILLIS, PERIOD_MILLIS);
        try {
            return task.get();
        } finally {
            ticker.cancel();
        }
    }

    /** Runs a task that has no result, and tells of its progress likewise. */
    public void during(Supplier<String> state, Runnable task) {
        during(state, () -> {
            task.run();
            return true;
        });
    }

    /** Runs a task that reports its own progress, and prints the progress as {@link #during} does. */
    public <T> T following(String initially, Function<Progress, T> task) {
        AtomicReference<String> state = new AtomicReference<>(initially);
        return during(
                state::get,
                () -> task.apply(new Progress() {
                    @Override
                    public void report(String status) {
                        state.set(status);
                    }

                    @Override
                    public void announce(String text) {
                        remark("grapevine: " + text);
                    }
                }));
    }

    /** Writes a serialised message into a file, and syncs it. */
    public static void save(MessageLite message, Path file) {
        try {
            DurableDirectories.syncTree(Files.write(file, message.toByteArray()));
        } catch (IOException e) {
            throw new CommandFailure("cannot write", file, e);
        }
    }
}
