package dev.grapevine.ledger.query;

import dev.grapevine.ledger.document.Json;
import java.nio.charset.StandardCharsets;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * The argument of {@code $regex}. CouchDB runs PCRE on the UTF-8 bytes of pattern and value, unless the pattern begins with {@code (*UTF8)}.
 *
 * <p>RE2/J searches in linear time, with memory that does not depend on the text. Only a pattern that it cannot express goes to Java's
 * backtracking matcher. A search that is given up fails, and never counts as a mismatch.
 *
 * <p>In an index's {@code partial_filter_selector}, a pattern may take 64 steps for each character. If it needs more,
 * the document is indexed anyway, and each query tests the filter. A few patterns that PCRE refuses, such as {@code
 * [:alpha:]} outside a class, are answered.
 *
 * <p>The regex library Joni supports more of PCRE's syntax, but has no limit on its memory for backtracking: {@code ^([a-z]|\s)+$} on a document
 * of 7 MB would exhaust a heap of 256 MB. Nor does it check its timeout between starting positions.
 *
 * <p>A client chooses both the pattern and the text. RE2/J needs linear time and no memory for each character, and reads the text through a
 * {@code CharSequence}, where a query can count its work and stop. Patterns that need backtracking go to {@code java.util.regex}, which can be
 * counted likewise and whose memory the thread's stack bounds. {@code PcreTranslator} rewrites each pattern for these engines, because CouchDB's
 * PCRE works on bytes with Latin-1 tables.
 */
final class RegularExpression {
    /** PCRE limits a compiled pattern to 64 KiB. */
    private static final int MAX_LENGTH = 1 << 15;

    /** About what RE2/J needs for an instruction, together with the state of a search. */
    private static final long BYTES_OF_INSTRUCTION = 200;

    /** About what Java needs for each character of a translation. */
    private static final long BYTES_OF_CHARACTER = 12;

    /** RE2/J runs each instruction at most once for a character. So many of them count as one further step. */
    private static final int INSTRUCTIONS_OF_STEP = 8;

    private static final Pattern UNICODE = Pattern.compile("\\(\\*UTF8?\\)");

    /** Java starts a match between the halves of a surrogate pair unless the text of its pattern has such a pair. */
    private static final String WHOLE_CHARACTERS = "(?:" + Character.toString(0x10000) + "){0}";

    private final Predicate<CharSequence> search;
    private final int stepsOfRead;
    private final boolean onBytes;

    private RegularExpression(Translation pattern, boolean onBytes, Effort effort) {
        this.onBytes = onBytes;
        effort.allocate(BYTES_OF_CHARACTER * pattern.java().length());
        if (pattern.re2() == null) {
            Pattern backtracking = Pattern.compile(pattern.java() + (onBytes ? "" : WHOLE_CHARACTERS));
            search = text ->
                    backtracking.matcher(text).useTransparentBounds(true).find();
            stepsOfRead = 1;
        } else {
            effort.allocate(BYTES_OF_INSTRUCTION * (4 + pattern.instructions()));
            var linear = com.google.re2j.Pattern.compile(pattern.re2());
            search = text -> linear.matcher(text).find();
            stepsOfRead = 1 + pattern.instructions() / INSTRUCTIONS_OF_STEP;
        }
    }

    /** @throws QueryException if PCRE refuses the expression, or if it uses a feature of PCRE that both matchers lack */
    static RegularExpression compile(String source, Effort effort) {
        Matcher unicode = UNICODE.matcher(source);
        boolean onBytes = !unicode.lookingAt();
        try {
            PcreTranslator.require(source.length() <= MAX_LENGTH);
            String pattern = onBytes ? bytesOf(source) : source.substring(unicode.end());
            return new RegularExpression(PcreTranslator.translate(pattern, onBytes, effort), onBytes, effort);
        } catch (PatternSyntaxException e) {
            throw SelectorParser.badArgument(Operator.REGEX, new Json.Text(source));
        }
    }

    private static String bytesOf(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    /** @throws QueryException if the search is given up */
    boolean isFoundIn(String value, Effort effort) {
        String text = onBytes ? bytesOf(value) : value;
        effort.beginSearch(text.length());
        try {
            return search.test(new Counted(text, effort, stepsOfRead));
        } catch (StackOverflowError e) {
            throw new QueryException("a regular expression that needs backtracking repeats a group too often for a"
                    + " value of " + value.length() + " characters; use a character class or a possessive quantifier");
        }
    }

    /** A text that counts the matcher's steps. With transparent bounds, every lookahead asks for the length; see {@link Translation#TICK}. */
    private record Counted(String text, Effort effort, int steps) implements CharSequence {
        @Override
        public int length() {
            effort.search(steps);
            return text.length();
        }

        @Override
        public char charAt(int index) {
            effort.search(steps);
            return text.charAt(index);
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
