package dev.grapevine.ledger.query;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * Translates a PCRE 8 pattern for {@link Pattern}, which would read several constructs differently without complaint. Every literal is written as
 * a code point, so nothing reaches Java that has not been understood here.
 */
final class PcreTranslator {
    /** An empty lookahead. It costs a step, so that backtracking which reads no character ends too. */
    static final String TICK = "(?=)";

    private static final int MAX_NESTING = 250;
    private static final String WORD = "[" + PcreCharacters.WORD + "]";
    private static final Pattern COUNT = Pattern.compile("\\{(\\d{1,5})(?:,(\\d{0,5}))?}");
    private static final Pattern GROUP = Pattern.compile("\\?(?:[=!>]|<[=!])");
    private static final Pattern OPTIONS = Pattern.compile("\\?([imsxUJX]*)(?:-([imsxUJX]*))?([:)])");
    private static final Pattern NAMED_GROUP = Pattern.compile("\\?P?[<']([A-Za-z_]\\w*)[>']");
    private static final Pattern NAMED_REFERENCE =
            Pattern.compile("(?:\\(\\?P=|\\\\k[<'{]|\\\\g\\{)([A-Za-z_]\\w*)[)>'}]");
    private static final Pattern REFERENCE = Pattern.compile("\\\\(?:([1-9]\\d?)(?!\\d)|g(\\d{1,3})|g\\{(\\d{1,3})})");
    private static final Pattern COMMENT = Pattern.compile("\\(\\?#[^)]*\\)|\\\\E|\\\\K");
    private static final Pattern LAYOUT = Pattern.compile("\\s+|#[^\\n]*");

    private final PcreCharacters source;
    private final StringBuilder java = new StringBuilder();
    private final Map<String, Integer> names = new HashMap<>();
    /** For each open group, whether white space was ignored outside it. */
    private final Deque<Boolean> open = new ArrayDeque<>();

    private int groups;
    private boolean ignoresSpace;
    private boolean canRepeat;

    private PcreTranslator(String pattern) {
        this.source = new PcreCharacters(pattern);
    }

    /**
     * Translates a pattern.
     *
     * @throws PatternSyntaxException if PCRE refuses it
     * @throws QueryException if Java cannot express it
     */
    static String translate(String pattern) {
        PcreTranslator translator = new PcreTranslator(pattern);
        while (translator.source.hasNext()) {
            translator.next();
        }
        return translator.java.toString();
    }

    static void require(boolean condition) {
        if (!condition) {
            throw new PatternSyntaxException("PCRE refuses it", "", -1);
        }
    }

    static QueryException unsupported(String feature) {
        return new QueryException("a regular expression uses " + feature + ", which this peer does not support");
    }

    private void next() {
        if (source.take(COMMENT) != null || (ignoresSpace && source.take(LAYOUT) != null) || reference()) {
            return;
        }
        Matcher count = source.take(COUNT);
        if (count != null) {
            repeat(count.group());
            return;
        }
        int character = source.next();
        switch (character) {
            case '*', '+', '?' -> repeat(Character.toString(character));
            case '(' -> openGroup();
            case ')' -> {
                require(!open.isEmpty());
                ignoresSpace = open.pop();
                atom(TICK + ")");
            }
            case '|' -> assertion(TICK + "|");
            // In multi-line mode, Java's ^ does not match in an empty text.
            case '^' -> assertion(java.length() == 0 ? "^" : "(?>\\A|^)");
            case '$' -> assertion("$");
            case '.' -> atom(".");
            case '[' -> atom(source.characterClass());
            case '\\' -> escape();
            default -> atom(PcreCharacters.literal(character));
        }
    }

    private void atom(String text) {
        java.append(text);
        canRepeat = true;
    }

    private void assertion(String text) {
        java.append(text);
        canRepeat = false;
    }

    private void repeat(String quantifier) {
        require(canRepeat);
        assertion(quantifier + (source.take('?') ? "?" : source.take('+') ? "+" : ""));
    }

    private boolean reference() {
        Matcher named = source.take(NAMED_REFERENCE);
        Matcher numbered = named == null ? source.peek(REFERENCE) : null;
        int group;
        if (named != null) {
            group = names.getOrDefault(named.group(1), 0);
        } else if (numbered != null) {
            group = Integer.parseInt(numbered.group().replaceAll("\\D", ""));
            if (numbered.group(1) != null && group >= 10 && group > groups) {
                return false; // It is an octal number.
            }
            source.take(REFERENCE);
        } else {
            return false;
        }
        require(group > 0);
        if (group > groups) {
            throw unsupported("a reference to a later group");
        }
        atom("(?:" + TICK + "\\" + group + ")");
        return true;
    }

    private void openGroup() {
        Matcher options = source.take(OPTIONS);
        boolean outside = ignoresSpace;
        if (options != null) {
            setOptions(options.group(1), options.group(2), options.group(3));
            if (options.group(3).equals(")")) {
                return;
            }
        } else {
            assertion("(" + groupKind());
        }
        open.push(outside);
        require(open.size() <= MAX_NESTING);
    }

    private String groupKind() {
        Matcher special = source.take(GROUP);
        if (special != null) {
            return special.group();
        }
        Matcher named = source.take(NAMED_GROUP);
        if (named != null) {
            names.put(named.group(1), groups + 1);
        } else if (source.take('?') || source.take('*')) {
            require(source.hasNext());
            throw unsupported("recursion, a condition, a branch reset or a verb");
        }
        groups++;
        return "";
    }

    /** Only i, m and s go to Java. White space is removed here, and the other options do not decide whether there is a match. */
    private void setOptions(String on, @Nullable String off, String end) {
        String cleared = off == null ? "" : off;
        ignoresSpace = (ignoresSpace || on.contains("x")) && !cleared.contains("x");
        assertion("(?" + on.replaceAll("[^ims]", "") + "-" + cleared.replaceAll("[^ims]", "") + end);
    }

    private void escape() {
        if (source.take('b')) {
            assertion("(?>(?<=" + WORD + ")(?!" + WORD + ")|(?<!" + WORD + ")(?=" + WORD + "))");
        } else if (source.take('B')) {
            assertion("(?>(?<=" + WORD + ")(?=" + WORD + ")|(?<!" + WORD + ")(?!" + WORD + "))");
        } else if (source.take('A') || source.take('G')) {
            assertion("\\A");
        } else if (source.take('Z')) {
            assertion("\\Z");
        } else if (source.take('z')) {
            assertion("\\z");
        } else if (source.take('R')) {
            atom("(?>\\r\\n|\\v)");
        } else if (source.take('N')) {
            atom("[^\\n]");
        } else if (source.take('Q')) {
            source.quoted().codePoints().forEach(character -> atom(PcreCharacters.literal(character)));
        } else {
            String set = source.escapedSet();
            atom(set == null ? PcreCharacters.literal(source.escapedCharacter()) : set);
        }
    }
}
