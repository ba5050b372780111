package dev.grapevine.ledger.query;

import static dev.grapevine.ledger.query.PcreTranslator.require;
import static java.util.Map.entry;

import com.ibm.icu.text.UnicodeSet;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/** A position in a PCRE pattern, and the sets of characters for which its escapes and classes stand. Erlang's PCRE has Latin-1 tables. */
final class PcreCharacters {
    private static final UnicodeSet UPPER = ranges("AZ\300\326\330\336");
    private static final UnicodeSet LOWER = ranges("az\252\252\265\265\272\272\337\366\370\377");
    private static final UnicodeSet ALPHA = new UnicodeSet(UPPER).addAll(LOWER).freeze();
    private static final UnicodeSet DIGIT = ranges("09");
    private static final UnicodeSet ALNUM = new UnicodeSet(ALPHA).addAll(DIGIT).freeze();
    private static final UnicodeSet SPACE = ranges("\t\r  ");
    private static final UnicodeSet GRAPH = ranges("!~\240\377");

    /** The members of {@code \w}. */
    static final UnicodeSet WORD = new UnicodeSet(ALNUM).add('_').freeze();

    private static final Map<String, UnicodeSet> POSIX_CLASSES = Map.ofEntries(
            entry("alpha", ALPHA),
            entry("upper", UPPER),
            entry("lower", LOWER),
            entry("digit", DIGIT),
            entry("xdigit", ranges("09AFaf")),
            entry("alnum", ALNUM),
            entry("word", WORD),
            entry("space", SPACE),
            entry("blank", ranges("\t\t  ")),
            entry("ascii", ranges("\0\377")),
            entry("cntrl", ranges("\0\37\177\237")),
            entry("graph", GRAPH),
            entry("print", ranges(" ~\240\377")),
            entry("punct", new UnicodeSet(GRAPH).removeAll(ALNUM).freeze()));

    private static final Map<String, UnicodeSet> ESCAPED_SETS = Map.of(
            "d", DIGIT,
            "s", SPACE,
            "w", WORD,
            "h",
                    new UnicodeSet("[\\t\\x20\\xa0\\x{1680}\\x{180e}\\x{2000}-\\x{200a}\\x{202f}\\x{205f}\\x{3000}]")
                            .freeze(),
            "v", new UnicodeSet("[\\n-\\r\\x85\\x{2028}\\x{2029}]").freeze());

    private static final UnicodeSet BYTES = ranges("\0\377");
    private static final UnicodeSet CODE_POINTS = new UnicodeSet(
                    0, Character.MIN_SURROGATE - 1, Character.MAX_SURROGATE + 1, Character.MAX_CODE_POINT)
            .freeze();

    private static final Pattern POSIX_CLASS = Pattern.compile("\\[:(\\^?)([a-z]+):]");
    private static final Pattern ESCAPED_SET = Pattern.compile("[dDsSwWhHvV]");
    private static final Pattern PROPERTY = Pattern.compile("([pP])(?:([A-Z])|\\{(\\^?)(\\w+|L&)})");
    private static final Pattern HEXADECIMAL = Pattern.compile("x(?:\\{(\\p{XDigit}{1,6})}|(\\p{XDigit}{0,2}))");
    private static final Pattern OCTAL = Pattern.compile("[0-7]{1,3}");
    private static final Pattern DASH_OF_RANGE = Pattern.compile("-(?!(?:\\\\E)*]|\\[:|\\\\[dDsSwWhHvVpP])");
    private static final Pattern QUOTED = Pattern.compile("(.*?)(?:\\\\E|\\z)", Pattern.DOTALL);

    private final String pattern;
    /** The characters that a text can have. */
    private final UnicodeSet alphabet;

    private final Effort effort;
    private int position;
    /** Whether the position is in a quoted part of a class. */
    private boolean quotes;

    PcreCharacters(String pattern, boolean onBytes, Effort effort) {
        this.pattern = pattern;
        this.alphabet = onBytes ? BYTES : CODE_POINTS;
        this.effort = effort;
    }

    /** @param bounds the first and the last character of each range */
    private static UnicodeSet ranges(String bounds) {
        UnicodeSet set = new UnicodeSet();
        for (int index = 0; index < bounds.length(); index += 2) {
            set.add(bounds.charAt(index), bounds.charAt(index + 1));
        }
        return set.freeze();
    }

    boolean hasNext() {
        return position < pattern.length();
    }

    private int next() {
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

    boolean take(String expected) {
        boolean found = pattern.startsWith(expected, position);
        position += found ? expected.length() : 0;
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

    UnicodeSet any(boolean withNewline) {
        return withNewline ? alphabet : new UnicodeSet(alphabet).remove('\n');
    }

    UnicodeSet literal(int character, boolean ignoresCase) {
        return range(character, character, ignoresCase);
    }

    private UnicodeSet range(int first, int last, boolean ignoresCase) {
        require(first <= last && alphabet.contains(first) && alphabet.contains(last));
        UnicodeSet set = new UnicodeSet(first, last);
        if (ignoresCase) {
            effort.compare((last - first) / 16);
            set.closeOver(UnicodeSet.CASE).removeAllStrings();
        }
        return set.retainAll(alphabet);
    }

    /** Parses a literal, an escape or a class. */
    UnicodeSet characters(boolean ignoresCase) {
        if (!take('[')) {
            UnicodeSet escaped = escapedSet();
            return escaped == null ? literal(character(), ignoresCase) : escaped;
        }
        boolean negated = !isQuoted() && take('^');
        UnicodeSet members = new UnicodeSet();
        // A closing bracket in the first place is a member.
        do {
            addMember(members, ignoresCase);
        } while (isQuoted() || !take(']'));
        return within(members, negated);
    }

    /** Passes over the marks that begin and end a quotation in a class, and returns whether the next character is quoted. */
    private boolean isQuoted() {
        while (true) {
            if (take("\\E")) {
                quotes = false;
            } else if (!quotes && take("\\Q")) {
                quotes = true;
            } else {
                return quotes;
            }
        }
    }

    private UnicodeSet within(UnicodeSet set, boolean negated) {
        effort.compare(set.getRangeCount() / 16);
        return negated ? new UnicodeSet(alphabet).removeAll(set) : new UnicodeSet(alphabet).retainAll(set);
    }

    private void addMember(UnicodeSet members, boolean ignoresCase) {
        Matcher posix = isQuoted() ? null : take(POSIX_CLASS);
        if (posix != null) {
            UnicodeSet named = POSIX_CLASSES.get(posix.group(2));
            require(named != null);
            boolean hasCase = UPPER.equals(named) || LOWER.equals(named);
            members.addAll(within(
                    ignoresCase && hasCase ? ALPHA : Objects.requireNonNull(named),
                    !posix.group(1).isEmpty()));
        } else {
            UnicodeSet set = quotes ? null : escapedSet();
            if (set == null) {
                int first = character();
                boolean isRange = !isQuoted() && take(DASH_OF_RANGE) != null;
                set = range(first, isRange ? (isQuoted() ? next() : character()) : first, ignoresCase);
            }
            members.addAll(set);
        }
    }

    private int character() {
        return !quotes && take('\\') ? escapedCharacter() : next();
    }

    /** Parses an escape that stands for a set of characters; returns null if something else comes next. */
    private @Nullable UnicodeSet escapedSet() {
        if (!take('\\')) {
            return null;
        }
        Matcher letter = take(ESCAPED_SET);
        if (letter != null) {
            String name = letter.group().toLowerCase(Locale.ROOT);
            return within(Objects.requireNonNull(ESCAPED_SETS.get(name)), !name.equals(letter.group()));
        }
        Matcher property = take(PROPERTY);
        if (property != null) {
            boolean negated = property.group(1).equals("P") != "^".equals(property.group(3));
            return within(property(property.group(property.group(2) == null ? 4 : 2)), negated);
        }
        position--;
        return null;
    }

    /** A general category or a script. */
    private static UnicodeSet property(String name) {
        try {
            return name.equals("Any")
                    ? CODE_POINTS
                    : new UnicodeSet()
                            .applyPropertyAlias(
                                    name.length() <= 2 && !name.equals("Yi") ? "gc" : "sc", name.replace('&', 'C'));
        } catch (IllegalArgumentException e) {
            throw new PatternSyntaxException("PCRE has no such property", name, -1);
        }
    }

    /** The character that an escape stands for, from behind its backslash. */
    private int escapedCharacter() {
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
