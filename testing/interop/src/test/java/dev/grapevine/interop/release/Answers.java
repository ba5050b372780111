package dev.grapevine.interop.release;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** What one release has answered. The file has a line for each question, with a tab before the answer. */
final class Answers {
    private static final String NOT_ASKED = "not asked: ";

    /** Marks a question whose answer covers all earlier blocks of its chain. */
    private static final String CUMULATIVE = " (so far)";

    private final Map<String, String> answers = new LinkedHashMap<>();

    /**
     * The result of a comparison.
     *
     * @param open the questions that have not been compared, by the reason
     * @param lost how many of those the earlier release had answered
     */
    record Comparison(int unchanged, List<String> changed, Map<String, List<String>> open, int lost) {}

    /** @param question begins with its chain or file and a colon */
    void put(String question, String answer) {
        answers.put(oneLine(question), oneLine(answer));
    }

    /** Adds a commit hash or the like, which says nothing once an earlier answer of its chain has changed. */
    void putCumulative(String question, String answer) {
        put(question + CUMULATIVE, answer);
    }

    void notAsked(String question, String reason) {
        put(question, NOT_ASKED + reason);
    }

    private static String oneLine(String text) {
        return text.replaceAll("[^ -~]", "?");
    }

    Comparison since(Answers earlier) {
        Set<String> questions = new LinkedHashSet<>(answers.keySet());
        questions.addAll(earlier.answers.keySet());
        List<String> changed = new ArrayList<>();
        Map<String, List<String>> open = new TreeMap<>();
        Set<String> parted = new HashSet<>();
        int unchanged = 0;
        int lost = 0;
        for (String question : questions) {
            String now = answers.getOrDefault(question, NOT_ASKED + "this run has not reached it");
            String before = earlier.answers.getOrDefault(question, NOT_ASKED);
            String chain = question.substring(0, question.indexOf(':'));
            String reason = "";
            if (now.startsWith(NOT_ASKED)) {
                reason = now.substring(NOT_ASKED.length());
                lost += before.startsWith(NOT_ASKED) ? 0 : 1;
            } else if (before.startsWith(NOT_ASKED)) {
                reason = "the earlier release has no recorded answer";
            } else if (now.equals(before)) {
                unchanged++;
            } else if (question.endsWith(CUMULATIVE) && parted.contains(chain)) {
                reason = "the hash covers an earlier block whose answer has changed";
            } else {
                parted.add(chain);
                changed.add(question + "\n    before: " + before + "\n    now:    " + now);
            }
            if (!reason.isEmpty()) {
                open.computeIfAbsent(reason, _ -> new ArrayList<>()).add(question);
            }
        }
        return new Comparison(unchanged, changed, open, lost);
    }

    /** A missing file has no answers. */
    static Answers read(Path file) throws IOException {
        Answers read = new Answers();
        if (Files.exists(file)) {
            try (InputStream bytes = new GZIPInputStream(Files.newInputStream(file))) {
                new String(bytes.readAllBytes(), StandardCharsets.US_ASCII)
                        .lines()
                        .map(line -> line.split("\t", 2))
                        .forEach(columns -> read.put(columns[0], columns[1]));
            }
        }
        return read;
    }

    void write(Path file) throws IOException {
        try (OutputStream bytes = new GZIPOutputStream(Files.newOutputStream(file))) {
            for (Map.Entry<String, String> each : answers.entrySet()) {
                bytes.write((each.getKey() + "\t" + each.getValue() + "\n").getBytes(StandardCharsets.US_ASCII));
            }
        }
    }
}
