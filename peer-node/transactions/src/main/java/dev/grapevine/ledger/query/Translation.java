package dev.grapevine.ledger.query;

import com.ibm.icu.text.UnicodeSet;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A part of a PCRE pattern in the syntax of both matchers. Characters are written as code points and no option is left, so neither matcher can
 * read it differently. The translation decides only whether a text has a match, and not where.
 *
 * @param re2 null if RE2/J cannot express the part, or if its program would be too large
 * @param instructions about the size of RE2/J's program, in which repetitions are written out
 * @param length the number of characters that every match has, or {@link #VARIABLE}
 * @param characters null unless the part is one character out of this set
 * @param endsText whether {@code re2} may consume the newline before which {@code $} matches, so that nothing may follow it
 * @param optional whether the part can match the empty text at any place, and can give back all that it has consumed
 */
record Translation(
        String java,
        @Nullable String re2,
        int instructions,
        long length,
        @Nullable UnicodeSet characters,
        boolean endsText,
        boolean optional) {
    /** An empty lookahead. It costs a step, so that backtracking which reads no character ends too. */
    static final String TICK = "(?=)";

    static final int VARIABLE = -1;

    /** The upper bound of a repetition that has none. */
    static final int UNBOUNDED = Integer.MAX_VALUE;

    /** {@code $} and {@code \Z}. */
    static final Translation END = new Translation("(?=\\n?\\z)", "\\n?\\z", 3, 0, null, true, false);

    /** RE2/J compiles and runs its program recursively. */
    private static final int MAX_INSTRUCTIONS = 2_500;

    private static final int MAX_RE2_COUNT = 1_000;

    /** No text has this code point. It keeps an empty set valid, and keeps RE2/J from treating a set as a letter without case. */
    private static final String NO_CHARACTER = "\\x{d800}";

    Translation {
        if (instructions > MAX_INSTRUCTIONS) {
            re2 = null;
            instructions = MAX_INSTRUCTIONS;
        }
    }

    /** A part that consumes nothing. */
    static Translation assertion(String java, @Nullable String re2) {
        return new Translation(java, re2, 1, 0, null, false, false);
    }

    /** A part that only a backtracking matcher can run. */
    static Translation backtracking(String java, long length) {
        return new Translation(java, null, 0, length, null, false, false);
    }

    static Translation oneOf(UnicodeSet characters) {
        StringBuilder ranges = new StringBuilder();
        for (UnicodeSet.EntryRange range : characters.ranges()) {
            ranges.append(literal(range.codepoint));
            if (range.codepointEnd > range.codepoint) {
                ranges.append('-').append(literal(range.codepointEnd));
            }
        }
        boolean single = characters.size() == 1;
        return new Translation(
                single ? ranges.toString() : "[" + (ranges.isEmpty() ? NO_CHARACTER : ranges) + "]",
                single ? ranges.toString() : "[" + ranges + NO_CHARACTER + "]",
                1,
                1,
                characters,
                false,
                false);
    }

    private static String literal(int character) {
        return "\\x{" + Integer.toHexString(character) + "}";
    }

    static Translation sequence(List<Translation> parts) {
        if (parts.size() == 1) {
            return parts.get(0);
        }
        boolean regular = parts.stream().limit(Math.max(0, parts.size() - 1)).noneMatch(Translation::endsText);
        return new Translation(
                join(parts, Translation::java, ""),
                regular && areRegular(parts) ? join(parts, Translation::re2, "") : null,
                parts.stream().mapToInt(Translation::instructions).sum(),
                parts.stream().anyMatch(part -> part.length == VARIABLE)
                        ? VARIABLE
                        : parts.stream().mapToLong(Translation::length).sum(),
                null,
                parts.stream().anyMatch(Translation::endsText),
                parts.stream().allMatch(Translation::optional));
    }

    /** A group of alternatives. Single characters are merged into one set, which Java can repeat without recursion. */
    static Translation anyOf(List<Translation> choices) {
        if (choices.stream().allMatch(choice -> choice.characters != null)) {
            UnicodeSet union = new UnicodeSet();
            choices.forEach(choice -> union.addAll(choice.characters));
            return oneOf(union);
        }
        long length = choices.get(0).length;
        return new Translation(
                "(?:" + join(choices, Translation::java, TICK + "|") + TICK + ")",
                areRegular(choices) ? "(?:" + join(choices, Translation::re2, "|") + ")" : null,
                choices.stream().mapToInt(choice -> choice.instructions + 1).sum(),
                choices.stream().allMatch(choice -> choice.length == length) ? length : VARIABLE,
                null,
                choices.stream().anyMatch(Translation::endsText),
                choices.stream().anyMatch(Translation::optional));
    }

    private static boolean areRegular(List<Translation> parts) {
        return parts.stream().allMatch(part -> part.re2 != null);
    }

    private static String join(List<Translation> parts, Function<Translation, @Nullable String> text, String between) {
        return parts.stream().map(text).collect(Collectors.joining(between));
    }

    /** @param mode empty, {@code ?} for a lazy repetition, or {@code +} for a possessive one */
    Translation repeated(int min, int max, String mode) {
        String count = "{" + min + "," + (max == UNBOUNDED ? "" : max) + "}";
        int copies = max == UNBOUNDED ? Math.max(1, min) : max;
        boolean possessive = mode.equals("+");
        boolean regular = re2 != null && !possessive && copies <= MAX_RE2_COUNT && (max <= 1 || !endsText);
        return new Translation(
                java + count + mode,
                regular ? "(?:" + re2 + ")" + count : null,
                instructions * copies + (max == UNBOUNDED ? 2 : max - min),
                // The cap keeps nested repetitions from overflowing.
                min == max && length != VARIABLE ? Math.min(length * min, Integer.MAX_VALUE) : VARIABLE,
                null,
                endsText,
                !possessive && (min == 0 || optional));
    }
}
