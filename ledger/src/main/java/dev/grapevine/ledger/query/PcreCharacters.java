package dev.grapevine.ledger.query;

import static dev.grapevine.ledger.query.PcreTranslator.require;
import static java.util.Map.entry;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A position in a PCRE pattern, and the translation of what stands for one character: escapes and classes. Erlang's PCRE has Latin-1 tables. */
final class PcreCharacters {
    private static final String UPPER = "A-Z\\xc0-\\xd6\\xd8-\\xde";
    private static final String LOWER = "a-z\\xaa\\xb5\\xba\\xdf-\\xf6\\xf8-\\xff";

    /** The members of {@code \w}. */
    static final String WORD = "0-9_" + UPPER + LOWER;

    private static final Map<String, String> POSIX_CLASSES = Map.ofEntries(
            entry("alpha", UPPER + LOWER),
            entry("upper", UPPER),
            entry("lower", LOWER),
            entry("digit", "0-9"),
            entry("xdigit", "0-9A-Fa-f"),
            entry("alnum", "0-9" + UPPER + LOWER),
            entry("word", WORD),
            entry("space", "\\s"),
            entry("blank", " \\t"),
            entry("ascii", "\\x00-\\x7f"),
            entry("cntrl", "\\x00-\\x1f\\x7f-\\x9f"),
            entry("graph", "\\x21-\\x7e\\xa1-\\xff"),
            entry("print", "\\x20-\\x7e\\xa0-\\xff"),
            entry("punct", "\\p{Punct}\\xa1-\\xa9\\xab-\\xb4\\xb6-\\xb9\\xbb-\\xbf\\xd7\\xf7"));

    private static final Pattern POSIX_CLASS = Pattern.compile("\\[:(\\^?)([a-z]+):]");
    private static final Pattern SAME_IN_JAVA = Pattern.compile("[dDsShHvV]");
    private static final Pattern PROPERTY = Pattern.compile("([pP])(?:([A-Z])|\\{(\\^?)(\\w+)})");
    private static final Pattern HEXADECIMAL = Pattern.compile("x(?:\\{(\\p{XDigit}{1,6})}|(\\p{XDigit}{0,2}))");
    private static final Pattern OCTAL = Pattern.compile("[0-7]{1,3}");
    private static final Pattern DASH_OF_RANGE = Pattern.compile("-(?!]|\\[:|\\\\[dDsSwWhHvVpP])");
    private static final Pattern QUOTED = Pattern.compile("(.*?)(?:\\\\E|\\z)", Pattern.DOTALL);

    private final String pattern;
    private int position;

    PcreCharacters(String pattern) {
        this.pattern = pattern;
    }

    static String literal(int character) {
        return "\\x{" + Integer.toHexString(character) + "}";
    }

    boolean hasNext() {
        return position < pattern.length();
    }

    int next() {
        require(hasNext());
        int character = pattern.codePointAt(position);
        position += Character.charCount(character);
        return character;
    }

    /** Consumes a character if it comes next. */
    boolean take(char expected) {
        boolean found = hasNext() && pattern.charAt(position) == expected;
        position += found ? 1 : 0;
        return found;
    }

    /** The match of a token if it comes next; null otherwise. */
    @Nullable
    Matcher peek(Pattern token) {
        Matcher matcher = token.matcher(pattern).region(position, pattern.length());
        return matcher.lookingAt() ? matcher : null;
    }

    /** As {@link #peek}, and consumes the token. */
    @Nullable
    Matcher take(Pattern token) {
        Matcher matcher = peek(token);
        position = matcher == null ? position : matcher.end();
        return matcher;
    }

    /** The text behind {@code \Q}. */
    String quoted() {
        Matcher text = take(QUOTED);
        return text == null ? "" : text.group(1);
    }

    /** Translates a class from behind its opening bracket. */
    String characterClass() {
        StringBuilder java = new StringBuilder(take('^') ? "[^" : "[");
        // A closing bracket in the first place is a member.
        do {
            java.append(member());
        } while (!take(']'));
        return java.append(']').toString();
    }

    private String member() {
        Matcher posix = take(POSIX_CLASS);
        if (posix != null) {
            require(POSIX_CLASSES.containsKey(posix.group(2)));
            return "[" + posix.group(1) + POSIX_CLASSES.get(posix.group(2)) + "]";
        }
        int start = position;
        if (take('\\')) {
            String set = take('Q')
                    ? String.join(
                            "",
                            quoted().codePoints()
                                    .mapToObj(PcreCharacters::literal)
                                    .toList())
                    : escapedSet();
            if (set != null) {
                return set;
            }
            position = start;
        }
        String first = literal(memberCharacter());
        return take(DASH_OF_RANGE) == null ? first : first + "-" + literal(memberCharacter());
    }

    private int memberCharacter() {
        return take('\\') ? escapedCharacter() : next();
    }

    /** Translates an escape that stands for a set of characters, from behind its backslash; null if it is another escape. */
    @Nullable
    String escapedSet() {
        Matcher same = take(SAME_IN_JAVA);
        if (same != null) {
            return "\\" + same.group();
        }
        Matcher property = take(PROPERTY);
        if (property != null) {
            boolean negated = property.group(1).equals("P") != "^".equals(property.group(3));
            return (negated ? "\\P{Is" : "\\p{Is") + property.group(property.group(2) == null ? 4 : 2) + "}";
        }
        return take('w') ? "[" + WORD + "]" : take('W') ? "[^" + WORD + "]" : null;
    }

    /** The character that an escape stands for, from behind its backslash. */
    int escapedCharacter() {
        Matcher hexadecimal = take(HEXADECIMAL);
        if (hexadecimal != null) {
            return Integer.parseInt("0" + hexadecimal.group(hexadecimal.group(1) == null ? 2 : 1), 16);
        }
        Matcher octal = take(OCTAL);
        if (octal != null) {
            return Integer.parseInt(octal.group(), 8);
        }
        int letter = next();
        require("lLuUpPkN".indexOf(letter) < 0);
        if ("CXgo".indexOf(letter) >= 0) {
            throw PcreTranslator.unsupported("\\" + Character.toString(letter));
        }
        int control = "abefnrt".indexOf(letter);
        return letter == 'c'
                ? Character.toUpperCase(next()) ^ 0x40
                : control < 0 ? letter : "\7\b\33\f\n\r\t".charAt(control);
    }
}
