package dev.grapevine.cli.console;

import java.io.PrintWriter;
import java.util.List;

/** The top-level command, as a subcommand that runs other commands sees it. */
public interface Commands {
    /** Runs one command, which prints results and errors to {@code out}, and returns its exit code. */
    int execute(PrintWriter out, List<String> words);
}
