package dev.grapevine.chaincode.launch;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Remembers the start of a chaincode's last crash report and the end of its output. A long stack trace hides its cause from a plain tail. */
public final class CrashOutput {
    /** The first lines of the reports of Go, Node.js and Java. */
    private static final Pattern REPORT =
            Pattern.compile("panic: |fatal error: |FATAL ERROR: |Exception in thread |[\\w.]*(Error|Exception)\\b");

    /** A report may begin with several such lines. */
    private static final int HEADLINES = 3;

    private static final int LINES = 20;

    private final TreeMap<Long, String> report = new TreeMap<>();
    private final Deque<String> tail = new ArrayDeque<>();
    private long count;

    public synchronized void add(String line) {
        count++;
        boolean begins = REPORT.matcher(line).lookingAt();
        if (begins && report.size() >= HEADLINES) {
            report.clear();
        }
        if (report.isEmpty() ? begins : report.size() < LINES) {
            report.put(count, line);
        }
        tail.add(line);
        if (tail.size() > LINES) {
            tail.remove();
        }
    }

    public synchronized List<String> lines() {
        long firstOfTail = count - tail.size() + 1;
        long omitted = report.isEmpty() ? 0 : firstOfTail - report.lastKey() - 1;
        return Stream.of(
                        report.headMap(firstOfTail).values(),
                        omitted > 0 ? List.of("[" + omitted + " more lines]") : List.<String>of(),
                        tail)
                .flatMap(Collection::stream)
                .toList();
    }
}
