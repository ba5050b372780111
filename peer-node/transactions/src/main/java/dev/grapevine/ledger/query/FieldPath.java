package dev.grapevine.ledger.query;

import dev.grapevine.ledger.document.Json;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The path to a field: names of members and positions in arrays, separated by dots. A backslash escapes a dot.
 *
 * @param text as the query has it; the planner compares paths by their text
 * @param parts empty if the text has an empty part, which CouchDB refuses only when it follows the path
 */
record FieldPath(String text, List<String> parts) {
    private static final int MAX_LENGTH = 1_024;
    private static final int BYTES_OF_PART = 56;
    private static final Pattern DOT = Pattern.compile("(?<!\\\\)\\.");

    static FieldPath of(String text) {
        requireShort(text);
        List<String> parts = Arrays.asList(DOT.split(text, -1));
        return new FieldPath(
                text,
                parts.contains("")
                        ? List.of()
                        : parts.stream().map(part -> part.replace("\\", "")).toList());
    }

    /** Parses a path of a query. Many operators can share one long path in the text, and each gets a copy. */
    static FieldPath of(String text, Effort effort) {
        FieldPath path = of(text);
        effort.allocate(2L * text.length() + (long) BYTES_OF_PART * path.parts.size());
        return path;
    }

    static void requireShort(String text) {
        if (text.length() > MAX_LENGTH) {
            throw new QueryException("the path of a field is longer than " + MAX_LENGTH + " characters");
        }
    }

    /** The value of the field; null if there is none. */
    @Nullable
    Json in(Json root) {
        if (parts.isEmpty()) {
            throw QueryException.badRequest("invalid_field_name", "Invalid field name: " + text);
        }
        Json value = root;
        for (int index = 0; value != null && index < parts.size(); index++) {
            value = step(value, parts.get(index));
        }
        return value;
    }

    /** Whether the path ends at an object that lacks the next name. A path that runs into a scalar or past an array's end is not missing but bad. */
    boolean isMissingIn(Json root) {
        Json value = root;
        for (String part : parts) {
            Json next = step(value, part);
            if (next == null) {
                return value instanceof Json.Members;
            }
            value = next;
        }
        return false;
    }

    private static @Nullable Json step(Json value, String part) {
        if (value instanceof Json.Members members) {
            return members.get(part);
        }
        if (value instanceof Json.Array array) {
            int position = position(part);
            return position >= 0 && position < array.elements().size()
                    ? array.elements().get(position)
                    : null;
        }
        return null;
    }

    /** The position in an array that a part names; negative if it names none. */
    static int position(String part) {
        int start = part.startsWith("+") || part.startsWith("-") ? 1 : 0;
        long position = start == part.length() ? -1 : 0;
        for (int index = start; index < part.length(); index++) {
            char digit = part.charAt(index);
            position = position * 10 + digit - '0';
            if (digit < '0' || digit > '9' || position > Integer.MAX_VALUE) {
                return -1;
            }
        }
        return (int) (part.startsWith("-") && position > 0 ? -1 : position);
    }
}
