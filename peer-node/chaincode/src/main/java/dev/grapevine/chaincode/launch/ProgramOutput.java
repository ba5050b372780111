package dev.grapevine.chaincode.launch;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/** Splits the output of a build or a chaincode into lines, and remembers the last lines, in bounded memory. Safe from any thread. */
public final class ProgramOutput extends OutputStream {
    /** The rest of a longer line is dropped. */
    private static final int MAX_LINE_BYTES = 4 << 10;

    private static final int TAIL_LINES = 20;
    private static final int TAIL_CHARACTERS = 2 * MAX_LINE_BYTES;

    private final Consumer<String> lines;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final Deque<String> tail = new ArrayDeque<>();
    private int tailLength;
    private boolean cut;

    /** @param lines takes each line that is not blank */
    public ProgramOutput(Consumer<String> lines) {
        this.lines = lines;
    }

    @Override
    public synchronized void write(int next) {
        if (next == '\n') {
            endLine();
        } else if (line.size() < MAX_LINE_BYTES) {
            line.write(next);
        } else {
            cut = true;
        }
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        for (int i = offset; i < offset + length; i++) {
            write(bytes[i]);
        }
    }

    private void endLine() {
        String text = line.toString(StandardCharsets.UTF_8).stripTrailing() + (cut ? "…" : "");
        line.reset();
        cut = false;
        if (!text.isEmpty()) {
            lines.accept(text);
            tail.add(text);
            tailLength += text.length();
            while (tail.size() > TAIL_LINES || tailLength > TAIL_CHARACTERS) {
                tailLength -= tail.remove().length();
            }
        }
    }

    /** Ends a last line that has no line break. */
    @Override
    public synchronized void close() {
        endLine();
    }

    public synchronized String tail() {
        return String.join("\n", tail);
    }

    /** The last lines as the end of an error message; empty if there has been no output. */
    public String forError() {
        String last = tail();
        return last.isEmpty() ? "" : "; its output ends with:\n" + last;
    }
}
