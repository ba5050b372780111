package dev.grapevine.cli.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads from one peer's log how long it suspected peers that were running, and how often it gave one up. */
final class SuspicionLog {
    private static final Pattern LINE =
            Pattern.compile("(\\S+) (\\S+) (?:INFO|DEBUG) .* - Peer (is suspected|refuted a suspicion|is offline):"
                    + " peer=([0-9a-f]{8}).*");

    private final Map<String, List<Run>> runs;
    private final Stalls stalls;
    private Duration longest = Duration.ZERO;
    private Duration longestInStalls = Duration.ZERO;
    private int givenUp;

    /** A time in which a peer ran: from its first answer until before it was told to end, or killed. */
    record Run(Instant from, Instant until) {
        boolean contains(Instant begin, Instant end) {
            return !begin.isBefore(from) && !end.isAfter(until);
        }
    }

    /** @param runs of every peer, by how logs name it */
    SuspicionLog(Path log, Map<String, List<Run>> runs, Stalls stalls) throws IOException {
        this.runs = runs;
        this.stalls = stalls;
        Map<String, Instant> suspected = new HashMap<>();
        for (String line : Files.readAllLines(log)) {
            if (line.contains(" listens on port ")) {
                suspected.clear(); // it was restarted
            }
            Matcher event = LINE.matcher(line);
            if (event.matches()) {
                Instant time = Instant.parse(event.group(1) + "T" + event.group(2) + "Z");
                String peer = event.group(4);
                Instant since = suspected.remove(peer);
                if (event.group(3).equals("is suspected")) {
                    suspected.put(peer, time);
                } else if (ran(peer, since == null ? time : since, time)) {
                    take(since == null ? time : since, time, event.group(3).equals("is offline"));
                }
            }
        }
        Instant now = Instant.now();
        suspected.forEach((peer, since) -> {
            if (ran(peer, since, now)) {
                take(since, now, false);
            }
        });
    }

    private boolean ran(String peer, Instant begin, Instant end) {
        return runs.getOrDefault(peer, List.of()).stream().anyMatch(run -> run.contains(begin, end));
    }

    private void take(Instant since, Instant until, boolean dead) {
        Duration suspicion = Duration.between(since, until);
        if (stalls.explain(since, until)) {
            longestInStalls = suspicion.compareTo(longestInStalls) > 0 ? suspicion : longestInStalls;
        } else {
            longest = suspicion.compareTo(longest) > 0 ? suspicion : longest;
            givenUp += dead ? 1 : 0;
        }
    }

    /** The longest time for which a peer that ran was suspected, while the machine had time for it. */
    Duration longest() {
        return longest;
    }

    /** The same while the machine had none. */
    Duration longestInStalls() {
        return longestInStalls;
    }

    /** How often one that ran was given up, while the machine had time for it. */
    int givenUp() {
        return givenUp;
    }
}
