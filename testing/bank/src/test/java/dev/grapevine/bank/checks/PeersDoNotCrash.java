package dev.grapevine.bank.checks;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/** No peer exits unless the test kills it, and no peer logs an exception that only a bug can cause. */
public final class PeersDoNotCrash implements Check {
    private static final Pattern BUG = Pattern.compile("\\b(NullPointer|ClassCast|ConcurrentModification|NoSuchElement"
            + "|\\w*IndexOutOfBounds|Arithmetic)Exception|\\b(Assertion|OutOfMemory|StackOverflow)Error");

    /** A line of a peer's log that names an exception or an error. */
    public record Logged(String peer, String line) {}

    /** An exit that the test did not cause. */
    public record Exited(String peer, int exitCode) {}

    @Override
    public Stream<String> violations(Journal journal, Chain chain) {
        return Stream.concat(
                journal.all(Exited.class).stream()
                        .map(exit -> exit.peer() + " has exited with code " + exit.exitCode()),
                journal.all(Logged.class).stream()
                        .filter(logged -> BUG.matcher(logged.line()).find())
                        .map(logged -> logged.peer() + " has logged a bug: " + logged.line()));
    }
}
