package dev.grapevine.cli.reads;

import com.google.common.base.Ascii;
import com.google.common.base.Strings;
import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Stores the healthy peer's answers, and compares the subject's outcomes with them. */
final class Oracle {
    private static final int SHOWN = 160;

    /** The answers at each height of the healthy peer, by the name of the read. */
    private final NavigableMap<Long, Map<String, List<String>>> answers = new TreeMap<>();

    private final List<String> violations = new ArrayList<>();

    /**
     * The refusals and answers that the subject may give at present.
     *
     * @param lacking the reads that need one of these may be refused
     * @param forbidden the reads that must be refused
     * @param lowest the lowest height that an answer may have
     * @param lowestState the lowest height that an answer from the state or the private data may have
     */
    record Rules(Set<Need> lacking, Predicate<Read> forbidden, long lowest, long lowestState) {
        Rules lackingAll() {
            return new Rules(EnumSet.allOf(Need.class), forbidden, lowest, lowestState);
        }

        Rules forbidding(Predicate<Read> reads) {
            return new Rules(lacking, reads, lowest, lowestState);
        }

        Rules from(long height) {
            return new Rules(lacking, forbidden, height, height);
        }
    }

    /** Stores a reading of the healthy peer, which must answer every read. */
    void learn(long height, Reading reading) {
        reading.outcomes().forEach((read, outcome) -> {
            List<String> right = read.expected().orElse(outcome.parts());
            if (outcome.end() != Outcome.End.ANSWERED) {
                report("healthy", read, "no answer: " + outcome.error());
            } else if (!outcome.agreesWith(right)) {
                report("healthy", read, "wrong answer: " + difference(outcome.parts(), right));
            }
            answers.computeIfAbsent(height, first -> new HashMap<>()).put(read.name(), right);
        });
    }

    void check(String situation, Reading reading, Rules rules) {
        reading.outcomes()
                .forEach((read, outcome) ->
                        violation(read, outcome, rules).ifPresent(text -> report(situation, read, text)));
    }

    List<String> violations() {
        return List.copyOf(violations);
    }

    private Optional<String> violation(Read read, Outcome outcome, Rules rules) {
        if (outcome.end() == Outcome.End.FAILED) {
            return Optional.of("internal error or hang: " + outcome.error());
        }
        if (rules.forbidden().test(read)
                && (outcome.end() == Outcome.End.ANSWERED || !outcome.parts().isEmpty())) {
            return Optional.of(
                    "answer despite the fork: " + excerpt(outcome.parts().toString(), 0));
        }
        List<List<String>> healthy = answersFrom(read.isOfState() ? rules.lowestState() : rules.lowest(), read);
        if (healthy.stream().noneMatch(outcome::agreesWith)) {
            String kind = answersFrom(0, read).stream().anyMatch(outcome::agreesWith) ? "outdated" : "wrong";
            return Optional.of(kind + " answer: " + difference(outcome.parts(), Iterables.getLast(healthy)));
        }
        if (outcome.end() == Outcome.End.REFUSED && Collections.disjoint(read.needs(), rules.lacking())) {
            return Optional.of("needless refusal: " + outcome.error());
        }
        return Optional.empty();
    }

    private List<List<String>> answersFrom(long height, Read read) {
        return answers.tailMap(height).values().stream()
                .flatMap(byName -> Stream.ofNullable(byName.get(read.name())))
                .toList();
    }

    private void report(String situation, Read read, String text) {
        violations.add(
                "[" + situation + "] " + read.name() + ": " + text.strip().replace('\n', ' '));
    }

    private static String difference(List<String> actual, List<String> healthy) {
        String ours = actual.toString();
        String theirs = healthy.toString();
        int from = Math.max(0, Strings.commonPrefix(ours, theirs).length() - SHOWN / 4);
        return excerpt(ours, from) + " instead of " + excerpt(theirs, from);
    }

    private static String excerpt(String text, int from) {
        return (from > 0 ? "..." : "") + Ascii.truncate(text.substring(from), SHOWN, "...");
    }
}
