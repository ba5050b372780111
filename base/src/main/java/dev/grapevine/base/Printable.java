package dev.grapevine.base;

import dev.grapevine.base.files.DeniedAccess;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Text of others, fit to be shown: names of organisations, addresses, subjects of certificates, error messages. Without this a line break
 * in a name would begin a line of its own in the log, and an escape code would move the cursor of whoever reads it.
 */
public final class Printable {
    /** A longer text says nothing more to a person; the middle is left out. */
    public static final int MAX_LENGTH = 2_000;

    /** Characters that stay of the end, where a message tells its reason. */
    private static final int END = 500;

    /** This Unicode plane has only tags and variation selectors, which can hide a whole text behind one visible character. */
    private static final int SPECIAL_PURPOSE_PLANE = 14;

    private Printable() {}

    /** One line in which characters that cannot be seen stand as they are written in Java. */
    public static String of(String text) {
        if (text.length() <= MAX_LENGTH) {
            return escape(text, false);
        }
        String begin = text.substring(0, MAX_LENGTH - END);
        return escape(begin, false) + "…" + escape(text.substring(text.length() - END), false);
    }

    /** The same of a text of ours that others' text is in: its line breaks and tabs stay, and its length. */
    public static String lines(String text) {
        return escape(text, true);
    }

    /** The reason of a failure, in words. Of a file that is missing or closed to us, the platform says no more than the name. */
    public static String reason(Throwable failure) {
        if (failure instanceof NoSuchFileException missing) {
            return "there is no file " + missing.getFile();
        }
        if (failure instanceof AccessDeniedException closed) {
            return DeniedAccess.describe(Path.of(String.valueOf(closed.getFile())));
        }
        if (failure instanceof FileAlreadyExistsException taken) {
            return "the file " + taken.getFile() + " already exists";
        }
        return failure.getMessage() == null ? failure.toString() : failure.getMessage();
    }

    /**
     * The reason why a file could not be read or written, in words. The platform has its own for a folder in the place of the file, in the
     * language of the machine, and names the file where it is the folder that is missing.
     */
    public static String reason(Throwable failure, Path file) {
        if (Files.isDirectory(file)) {
            return "it is a directory, not a file";
        }
        Path folder = file.toAbsolutePath().getParent();
        return failure instanceof NoSuchFileException && folder != null && !Files.isDirectory(folder)
                ? "there is no directory " + folder
                : reason(failure);
    }

    private static String escape(String text, boolean keepsLines) {
        StringBuilder escaped = null;
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            boolean isPairEnd = i > 0 && Character.isSurrogatePair(text.charAt(i - 1), next);
            int codePoint = text.codePointAt(isPairEnd ? i - 1 : i);
            boolean seen = isVisible(codePoint) || (keepsLines && (next == '\n' || next == '\t'));
            if (!seen && escaped == null) {
                escaped = new StringBuilder(text.length() + 16).append(text, 0, i);
            }
            if (escaped != null) {
                escaped.append(seen ? String.valueOf(next) : escaped(next));
            }
        }
        return escaped == null ? text : escaped.toString();
    }

    /** Not what ends lines, controls a terminal, changes the direction of writing or takes no room. */
    private static boolean isVisible(int next) {
        if (next >>> Character.SIZE == SPECIAL_PURPOSE_PLANE) {
            return false;
        }
        return (next >= ' ' && next < 0x7f)
                || switch (Character.getType(next)) {
                    case Character.CONTROL,
                            Character.FORMAT,
                            Character.LINE_SEPARATOR,
                            Character.PARAGRAPH_SEPARATOR,
                            Character.SURROGATE,
                            Character.UNASSIGNED -> false;
                    default -> true;
                };
    }

    private static String escaped(char hidden) {
        return switch (hidden) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> String.format("\\u%04x", (int) hidden);
        };
    }
}
