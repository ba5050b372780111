package dev.grapevine.laboratory.bench.availability;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One finished write, from its endorsement to its commit status. The times are those of {@link System#nanoTime}.
 *
 * @param function the chaincode's function, which says whether the write is public or private
 * @param peer the peer that got the last request; empty if no peer was ready for it
 */
record Call(String function, String peer, long start, long end, Optional<String> failure) {
    private static final Pattern IDENTIFIER = Pattern.compile("\\b[0-9a-f]{16,}\\b");
    private static final Pattern ADDRESS =
            Pattern.compile("(peer\\d\\.org\\d\\.test|\\d+(\\.\\d+){3})(:\\d+)?( of \\w+MSP)?");
    private static final Pattern DEADLINE = Pattern.compile("(?<=: DEADLINE_EXCEEDED);.*");
    private static final Pattern TIME = Pattern.compile("\\b\\d+(\\.\\d+)? ?(seconds|[mn]?s)\\b");

    boolean failed() {
        return failure.isPresent();
    }

    /** Returns the failure without the addresses, IDs and times in which failures of one cause differ. */
    String cause() {
        String text = IDENTIFIER.matcher(failure.orElseThrow()).replaceAll("ID");
        text = TIME.matcher(text).replaceAll("TIME");
        return DEADLINE.matcher(ADDRESS.matcher(text).replaceAll("HOST")).replaceFirst("");
    }

    /** Returns for how long calls have been started and have succeeded since a moment, or since the last failure if that is later. */
    static Duration quietTime(List<Call> calls, long since) {
        long from = calls.stream().filter(Call::failed).mapToLong(Call::end).reduce(since, Math::max);
        return Duration.ofNanos(calls.stream().mapToLong(Call::start).reduce(from, Math::max) - from);
    }
}
