package dev.grapevine.cli.kubernetes;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.WrongUsage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Gives a peer's container its own identity out of a volume that has those of all peers. */
@Command(
        name = "mirror",
        description = {
            "Copy the named directories from a pod's projected volume to another volume.",
            "The Helm chart runs this command so that each peer sees only its own keys."
        },
        mixinStandardHelpOptions = true)
final class MirrorCommand implements Runnable {
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final Pattern NAME = Pattern.compile("\\w[\\w.-]*");

    @Parameters(paramLabel = "NAME", arity = "1..*", description = "The directories to copy.")
    private List<String> names = new ArrayList<>();

    @Option(names = "--input", paramLabel = "DIR", required = true, description = "The projected volume.")
    private Path volume = Path.of("");

    @Option(names = "--output", paramLabel = "DIR", required = true, description = "The volume that gets the copy.")
    private Path copy = Path.of("");

    @Option(names = "--watch", description = "Keep running, and copy each change.")
    private boolean watch;

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        for (String name : names) {
            if (!NAME.matcher(name).matches()) {
                throw new WrongUsage("'" + name + "' is not the name of a directory at the top of a volume");
            }
        }
        VolumeMirror mirror = new VolumeMirror(volume, copy, names);
        if (watch) {
            follow(mirror);
        } else {
            update(mirror);
        }
    }

    /** An exit would make the pod unready, although its peer still has a complete copy. */
    private void follow(VolumeMirror mirror) {
        while (!Thread.currentThread().isInterrupted()) {
            try {
                update(mirror);
            } catch (CommandFailure e) {
                spec.commandLine().getErr().println("Keeping the previous copy: " + e.getMessage());
            }
            Uninterruptibles.sleepUninterruptibly(INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void update(VolumeMirror mirror) {
        try {
            if (mirror.update()) {
                spec.commandLine().getOut().println("Copied " + String.join(", ", names));
            }
        } catch (IOException | UncheckedIOException e) {
            throw new CommandFailure("the volume " + volume + " cannot be copied to " + copy, e);
        }
    }
}
