package dev.grapevine.ledger.query;

import static dev.grapevine.ledger.query.Translation.TICK;
import static dev.grapevine.ledger.query.Translation.UNBOUNDED;
import static dev.grapevine.ledger.query.Translation.VARIABLE;

import com.ibm.icu.text.UnicodeSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/** Parses a PCRE 8 pattern into a {@link Translation}. Both matchers would read several of its constructs differently without complaint. */
final class PcreTranslator {
    private static final int MAX_NESTING = 250;
    private static final int MAX_COUNT = 65_535;
    private static final String WORD = Translation.oneOf(PcreCharacters.WORD).java();
    private static final Pattern COUNT = Pattern.compile("\\{(\\d{1,9})(,(\\d{0,9}))?}");
    private static final Pattern BACKTRACKING_GROUP = Pattern.compile("\\?(?:[=!>]|<[=!])");
    private static final Pattern OPTIONS = Pattern.compile("\\?([imsxUJX]*)(?:-([imsxUJX]*))?([:)])");
    private static final Pattern NAMED_GROUP = Pattern.compile("\\?P?[<']([A-Za-z_]\\w*)[>']");
    private static final Pattern NAMED_REFERENCE =
            Pattern.compile("(?:\\(\\?P=|\\\\k[<'{]|\\\\g\\{)([A-Za-z_]\\w*)[)>'}]");
    private static final Pattern REFERENCE = Pattern.compile("\\\\(?:([1-9]\\d?)(?!\\d)|g(\\d{1,3})|g\\{(\\d{1,3})})");
    private static final Pattern START_OF_REFERENCE = Pattern.compile("\\\\[1-9gk]|\\(\\?P=");
    private static final Pattern COMMENT = Pattern.compile("\\(\\?#[^)]*\\)|\\\\E|\\\\K");
    private static final Pattern LAYOUT = Pattern.compile("\\s+|#[^\\n]*");
    private static final Pattern END_OF_SEQUENCE = Pattern.compile("[|)]|\\z");

    private final PcreCharacters source;
    private final Effort effort;
    /** Only a reference needs to know what a group has matched. */
    private final boolean captures;

    private final Map<String, Integer> names = new HashMap<>();
    private int groups;
    private int depth;
    /** The letters of the options that are set. */
    private String options = "";

    private PcreTranslator(String pattern, boolean onBytes, Effort effort) {
        this.source = new PcreCharacters(pattern, onBytes, effort);
        this.effort = effort;
        this.captures = START_OF_REFERENCE.matcher(pattern).find();
    }

    /**
     * Translates a pattern.
     *
     * @throws PatternSyntaxException if PCRE refuses it
     * @throws QueryException if neither matcher can express it
     */
    static Translation translate(String pattern, boolean onBytes, Effort effort) {
        PcreTranslator translator = new PcreTranslator(pattern, onBytes, effort);
        List<Translation> choices = translator.alternatives();
        require(!translator.source.hasNext());
        return choices.size() == 1 ? choices.get(0) : Translation.anyOf(choices);
    }

    static void require(boolean condition) {
        if (!condition) {
            throw new PatternSyntaxException("PCRE refuses it", "", -1);
        }
    }

    static QueryException unsupported(String feature) {
        return new QueryException("a regular expression uses " + feature + ", which this peer does not support");
    }

    private boolean isSet(char option) {
        return options.indexOf(option) >= 0;
    }

    private List<Translation> alternatives() {
        List<Translation> choices = new ArrayList<>();
        do {
            choices.add(sequence());
        } while (source.take('|'));
        return choices;
    }

    private Translation sequence() {
        List<Translation> parts = new ArrayList<>();
        boolean canRepeat = false;
        while (source.peek(END_OF_SEQUENCE) == null) {
            if (source.take(COMMENT) == null && (!isSet('x') || source.take(LAYOUT) == null)) {
                canRepeat = next(parts, canRepeat);
            }
        }
        if (depth > 0 || captures) {
            return Translation.sequence(parts);
        }
        // A search tries every position anyway. With a leading .* a backtracking search would take quadratic time.
        return Translation.sequence(
                parts.stream().dropWhile(Translation::optional).toList());
    }

    /** Adds the next part, or repeats the last one; returns whether a quantifier may follow. */
    private boolean next(List<Translation> parts, boolean canRepeat) {
        int[] count = count();
        if (count != null) {
            require(canRepeat);
            boolean lazy = source.take('?');
            String mode = !lazy && source.take('+') ? "+" : lazy != isSet('U') ? "?" : "";
            parts.add(parts.remove(parts.size() - 1).repeated(count[0], count[1], mode));
            return false;
        }
        Translation assertion = assertion();
        if (assertion != null) {
            effort.allocate(assertion.java().length());
            parts.add(assertion);
            return false;
        }
        if (source.take("\\Q")) {
            String quoted = source.quoted();
            quoted.codePoints().forEach(character -> parts.add(oneOf(source.literal(character, isSet('i')))));
            return canRepeat || !quoted.isEmpty();
        }
        Translation atom = reference();
        if (atom == null) {
            atom = source.take('(') ? group() : character();
        }
        return atom != null && parts.add(atom);
    }

    /** The bounds of a quantifier; null if none comes next. */
    private int @Nullable [] count() {
        Matcher count = source.take(COUNT);
        if (count == null) {
            return source.take('*')
                    ? new int[] {0, UNBOUNDED}
                    : source.take('+') ? new int[] {1, UNBOUNDED} : source.take('?') ? new int[] {0, 1} : null;
        }
        int min = Integer.parseInt(count.group(1));
        int max =
                count.group(2) == null ? min : count.group(3).isEmpty() ? UNBOUNDED : Integer.parseInt(count.group(3));
        require(min <= max && (max == UNBOUNDED ? min : max) <= MAX_COUNT);
        return new int[] {min, max};
    }

    /** RE2/J's word boundary knows no Latin-1 letters, and its start of a line also matches behind a final newline. */
    private @Nullable Translation assertion() {
        if (source.take("\\A") || source.take("\\G") || (!isSet('m') && source.take('^'))) {
            return Translation.assertion("\\A", "\\A");
        } else if (source.take("\\Z") || (!isSet('m') && source.take('$'))) {
            return Translation.END;
        } else if (source.take("\\z")) {
            return Translation.assertion("\\z", "\\z");
        } else if (source.take('^')) {
            return Translation.assertion("(?>\\A|(?<=\\n)(?!\\z))", null);
        } else if (source.take('$')) {
            return Translation.assertion("(?![^\\n])", "(?m:$)");
        } else if (source.take("\\b")) {
            return Translation.assertion("(?>(?<=W)(?!W)|(?<!W)(?=W))".replace("W", WORD), null);
        } else if (source.take("\\B")) {
            return Translation.assertion("(?>(?<=W)(?=W)|(?<!W)(?!W))".replace("W", WORD), null);
        } else if (source.take("[[:<:]]")) {
            return Translation.assertion("(?<!W)(?=W)".replace("W", WORD), null);
        } else if (source.take("[[:>:]]")) {
            return Translation.assertion("(?<=W)(?!W)".replace("W", WORD), null);
        }
        return null;
    }

    private Translation character() {
        if (source.take("\\R")) {
            return Translation.backtracking("(?>\\r\\n|\\v)", VARIABLE);
        }
        boolean dot = source.take('.');
        return oneOf(dot || source.take("\\N") ? source.any(dot && isSet('s')) : source.characters(isSet('i')));
    }

    private Translation oneOf(UnicodeSet characters) {
        Translation translation = Translation.oneOf(characters);
        effort.allocate(2L * translation.java().length());
        return translation;
    }

    private @Nullable Translation reference() {
        Matcher named = source.take(NAMED_REFERENCE);
        Matcher numbered = named == null ? source.peek(REFERENCE) : null;
        int group;
        if (named != null) {
            group = names.getOrDefault(named.group(1), 0);
        } else if (numbered != null) {
            group = Integer.parseInt(numbered.group().replaceAll("\\D", ""));
            if (numbered.group(1) != null && group >= 10 && group > groups) {
                return null; // It is an octal number.
            }
            source.take(REFERENCE);
        } else {
            return null;
        }
        require(group > 0);
        if (group > groups) {
            throw unsupported("a reference to a later group");
        }
        return Translation.backtracking((isSet('i') ? "(?iu:" : "(?:") + TICK + "\\" + group + ")", VARIABLE);
    }

    /** Parses a group from behind its parenthesis; returns null if it only sets options for what follows. */
    private @Nullable Translation group() {
        String outside = options;
        Matcher changes = source.take(OPTIONS);
        if (changes != null) {
            String cleared = Objects.requireNonNullElse(changes.group(2), "");
            options = (options + changes.group(1))
                    .chars()
                    .distinct()
                    .filter(option -> cleared.indexOf(option) < 0)
                    .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                    .toString();
            if (changes.group(3).equals(")")) {
                return null;
            }
        }
        String kind = changes == null ? groupKind() : "?:";
        require(++depth <= MAX_NESTING);
        int before = groups;
        List<Translation> choices = alternatives();
        require(source.take(')'));
        depth--;
        options = outside;
        require(!kind.startsWith("?<") || choices.stream().noneMatch(choice -> choice.length() == VARIABLE));
        if (captures && groups > before) {
            // When Java backtracks out of a repeated group without alternatives, it keeps what the inner groups have
            // captured.
            choices.add(Translation.backtracking("(?!)", choices.get(0).length()));
        }
        Translation inner = Translation.anyOf(choices);
        effort.compare(inner.java().length() / 64);
        if (kind.equals("?:")) {
            return inner;
        }
        boolean consumes = kind.isEmpty() || kind.equals("?>");
        return Translation.backtracking("(" + kind + inner.java() + ")", consumes ? inner.length() : 0);
    }

    /** What follows the opening parenthesis in Java's syntax. */
    private String groupKind() {
        Matcher special = source.take(BACKTRACKING_GROUP);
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
        return captures ? "" : "?:";
    }
}
